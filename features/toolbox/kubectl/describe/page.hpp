// The text that `kubectl describe` builds for one object, and the small language of its layouts.
//
// A layout is text with placeholders. "{spec.type}" is that field of the object, and "{}" the object itself.
// "{spec.replicas|0}" has a text for a field that is absent or empty, and "{status.startTime:date}" one of the formats
// in page.cpp. A line that begins with "?" is left out if the field of its first placeholder is absent or empty. Tabs
// end the cells of columns, which are aligned at the end (tab_writer.hpp).
#pragma once
#include "features/toolbox/kubectl/api_session.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {

// The response to a GET of this path and query. Throws a Refusal if that fails.
using Lookup = std::function<Json(const std::string& target)>;

// The lines that most descriptions begin with.
inline constexpr std::string_view kNameLines = "Name:\t{metadata.name}\n?Namespace:\t{metadata.namespace}\n";
inline constexpr std::string_view kLabelLines =
    "Labels:\t{metadata.labels:labels|<none>}\nAnnotations:\t{metadata.annotations:annotations|<none>}\n";
inline constexpr std::string_view kCreationLine = "CreationTimestamp:\t{metadata.creationTimestamp:date}\n";

class Page {
 public:
  Page(WallTime now, Lookup lookup) : now_(now), lookup_(std::move(lookup)) {}

  // Gives up (flags.hpp) if the page gets too large.
  void add_text(std::string_view text);
  void add(std::string_view layout, const Json& object) { add_text(filled(layout, object)); }
  void add_name_and_labels(const Json& object);
  // `row` for each element of `list`, after `head`. Nothing for an empty list.
  void add_table(std::string_view head, std::string_view row, const Json& list);
  // The title, and beside it the values below each other, or "<none>".
  void add_column(std::string_view title, const Words& values);
  // A line "NAME:\tVALUE" for each member of `map`, after `head`. Nothing for an empty map.
  void add_map(std::string_view head, std::string_view indent, const Json& map);
  // "Controlled By:", if the object has a controller.
  void add_controller(const Json& object);

  std::string filled(std::string_view layout, const Json& object) const;
  Words filled_for_each(std::string_view layout, const Json& list) const;

  // These throw the Refusal of the lookup. `query` is a selector such as "labelSelector=a=b", not yet encoded.
  Json get(const std::string& path) const { return lookup_(path); }
  Json list(const std::string& path, std::string_view query = "") const;

  WallTime now() const { return now_; }
  const std::string& text() const { return text_; }

 private:
  WallTime now_;
  Lookup lookup_;
  std::string text_;
};

std::string joined(const Words& words, std::string_view separator);
// The elements of a list as Go prints them; of a map, its "KEY=VALUE".
Words element_texts(const Json& values);
// A copy of the list, ordered by what the layout makes of each element.
Json sorted_by(const Page& page, std::string_view layout, const Json& list);
// The first element whose `field` has this text; null if there is none.
const Json& element_with(const Json& list, std::string_view field, const std::string& text);
// The reference to the controller of the object; null if it has none.
const Json& controller_reference(const Json& object);
// "/api/v1/namespaces/NAMESPACE/pods", with the namespace of `object`.
std::string collection_beside(const Json& object, std::string_view prefix, std::string_view plural);
// "host:80", or "[::1]:80".
std::string host_and_port(const std::string& host, const std::string& port);

}  // namespace kubeloop::kubelet_sim::kubectl::describe
