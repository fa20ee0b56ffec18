// The objects that Kustomize works on, how they are identified and read, and the limits of one build.
// While it builds, a plain scalar that JSON would spell differently (1.0, 0644, a date, an empty value) is a binary
// value that holds its text, because Kustomize makes annotations and replacements from that text.
// All functions give up (flags.hpp) on an error.
#pragma once
#include <set>

#include "features/toolbox/kubectl/api_session.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {

inline constexpr std::size_t kMaxNesting = 20;                  // of bases and components
inline constexpr std::size_t kMaxFiles = 2000;                  // a file counts each time that it is read
inline constexpr std::size_t kMaxBuildBytes = 16U << 20;        // of the files, and of all values made from them
inline constexpr std::size_t kMaxBuildComparisons = 2'000'000;  // of objects, fields and list elements

// As a pattern, its empty parts match everything.
struct ResourceId {
  std::string group;
  std::string version;
  std::string kind;
  std::string name;
  std::string namespace_;

  bool is_cluster_scoped() const;           // Kustomize knows this only of the kinds of Kubernetes 1.21
  std::string effective_namespace() const;  // "default" if it has none
  bool has_type(const ResourceId& pattern) const;
  bool matches(const ResourceId& pattern) const;
  std::string key() const;   // equal for the IDs of the same object
  std::string text() const;  // "Deployment.v1.apps/web.[noNs]"
};

// Of an object, or of a selector, which has the parts as its members.
ResourceId id_of(const Json& object);
ResourceId pattern_of(const Json& selector);

struct Resource {
  Json object;
  std::vector<ResourceId> earlier_ids;  // the oldest first; patches and references may still use them
  Words prefixes;
  Words suffixes;
  Words variables;                                       // the names of the `vars` that refer to it
  std::set<std::pair<std::string, std::string>> quoted;  // the keys and values of strings that stand in quotes
  bool is_generated = false;
  bool needs_hash = false;

  ResourceId id() const { return id_of(object); }
  ResourceId original_id() const { return earlier_ids.empty() ? id() : earlier_ids.front(); }
  bool has_any_id(const std::function<bool(const ResourceId&)>& test) const;
  // By the members labelSelector and annotationSelector.
  bool has_metadata(const Json& selector) const;
};
using Resources = std::vector<Resource>;

// One run of Kustomize: its access to files, and what it has used of its limits.
class Build {
 public:
  Build(Shell& s, bool may_read_outside) : shell(s), may_read_outside_(may_read_outside) {}

  // The absolute path without links, for a path from the present kustomization. Gives up if nothing is there.
  std::string resolve(const std::string& path) const;
  std::string read(const std::string& path);
  // The objects in a text, with the items of Lists in their place.
  Resources parse_resources(std::string_view text, const std::string& name);
  // These count towards the limits. `depth` is that of the place where the value goes.
  void count_bytes(std::size_t bytes);
  void count_value(const Json& value, std::size_t depth = 0);
  void count_comparisons(std::size_t count);
  void set_text(Json& field, std::string text);
  void remember_id(Resource& resource);
  // The resources whose present ID, or one from before a renaming, passes the test.
  std::vector<Resource*> find(Resources& resources, const std::function<bool(const ResourceId&)>& test);
  // A test for a regular expression in the syntax of Go.
  std::function<bool(std::string_view)> compile(const std::string& expression);

  Shell& shell;
  Words directories;  // of the kustomizations that are being built, the innermost last

 private:
  bool may_read_outside_;
  std::size_t files_ = 0;
  std::size_t bytes_ = 0;
  std::size_t comparisons_ = 0;
};

// Whether `word` is in a list that spaces separate.
bool is_in_list(std::string_view word, std::string_view list);
// Null, however it is spelled.
bool is_nothing(const Json& value);
// A scalar as it was written, without quotes; "" for a list or a map.
std::string scalar_text(const Json& value);
// Turns the binary values into what they mean.
void resolve_spellings(Json& value);
// Makes strings of the values of metadata.labels or metadata.annotations, and removes the map if it is empty.
void normalize_metadata(Json& object, const std::string& map);

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
