// Fills layouts, and has the formats of their placeholders.
#include "features/toolbox/kubectl/describe/page.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/go_format.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/api/time.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

constexpr std::size_t kMaxDescriptionBytes = 16 << 20;

std::string annotation_lines(const Json& annotations) {
  constexpr std::size_t kMaxWidth = 140, kMaxValueWidth = kMaxWidth - 2;
  Words lines;
  for (const auto& [key, annotation] : annotations.items()) {
    if (key == api::kLastApplied) continue;
    std::string value = go_text(annotation);
    if (value.ends_with('\n')) value.pop_back();
    if (key.size() + value.size() <= kMaxValueWidth && !value.contains('\n')) {
      lines.push_back(concatenated({key, ": ", value}));
      continue;
    }
    lines.push_back(key + ":");
    for (const auto line : split(value, '\n'))
      lines.push_back(concatenated({"  ", line.substr(0, kMaxValueWidth), line.size() > kMaxValueWidth ? "..." : ""}));
  }
  return joined(lines, "\n\t");
}

std::string selector_of(const Json& selector) {
  api::SelectorSpec spec;
  for (const auto& [key, value] : json_at(selector, "matchLabels").items()) spec.matchLabels[key] = go_text(value);
  for (const Json& one : json_at(selector, "matchExpressions"))
    spec.matchExpressions.push_back(
        {text_at(one, "key"), text_at(one, "operator"), element_texts(json_at(one, "values"))});
  return api::selector_text(spec);
}

std::string access_modes(const Json& modes) {
  constexpr std::pair<const char*, const char*> kShortNames[] = {
      {"ReadWriteOnce", "RWO"}, {"ReadOnlyMany", "ROX"}, {"ReadWriteMany", "RWX"}, {"ReadWriteOncePod", "RWOP"}};
  Words found;
  for (const auto& [mode, short_name] : kShortNames) {
    if (std::ranges::count(element_texts(modes), mode) > 0) found.emplace_back(short_name);
  }
  return joined(found, ",");
}

// An absent time is Go's zero time.
std::string formatted_time(const Json& value, std::string_view format, WallTime now) {
  const auto time = api::parse_time(go_text(value));
  if (format == "age") return time ? api::human_duration(now - *time) : "<unknown>";
  if (format == "time") return time ? format_date(*time, "%F %T +0000 UTC") : "0001-01-01 00:00:00 +0000 UTC";
  return time ? format_date(*time, "%a, %d %b %Y %T +0000") : "Mon, 01 Jan 0001 00:00:00 +0000";
}

std::string formatted_value(const Json& value, std::string_view format, WallTime now) {
  if (format == "date" || format == "time" || format == "age") return formatted_time(value, format, now);
  if (value.is_null()) return "";
  if (format.empty()) return go_text(value);
  if (format == "commas") return joined(element_texts(value), ",");
  if (format == "list") return joined(element_texts(value), ", ");
  if (format == "labels") return joined(element_texts(value), "\n\t");
  if (format == "annotations") return annotation_lines(value);
  if (format == "selector") return selector_of(value);
  if (format == "modes") return access_modes(value);
  if (format == "quoted") return api::go_quoted(go_text(value));
  if (format == "lower") return to_lower(go_text(value));
  must_hold(format == "Bool", "a layout names only formats that exist");
  return value == true ? "True" : "False";
}

// Takes the text up to `separator`, and that.
std::string_view take_until(std::string_view& rest, char separator) {
  const auto taken = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(taken.size() + 1, rest.size()));
  return taken;
}

std::string filled_line(std::string_view line, const Json& object, WallTime now) {
  bool is_optional = line.starts_with('?');
  line.remove_prefix(is_optional ? 1 : 0);
  std::string out(take_until(line, '{'));
  while (!line.empty()) {
    auto otherwise = take_until(line, '}');
    auto format = take_until(otherwise, '|');
    const auto path = take_until(format, ':');
    const Json& value = path.empty() ? object : json_at(object, path);
    const std::string text = formatted_value(value, format, now);
    if (std::exchange(is_optional, false) && (value.empty() || value == "")) return "";
    out.append(text.empty() ? otherwise : std::string_view(text)).append(take_until(line, '{'));
  }
  return out;
}

}  // namespace

void Page::add_text(std::string_view text) {
  if (text_.size() + text.size() > kMaxDescriptionBytes) give_up("kubeloop: the description is too large");
  text_ += text;
}

void Page::add_name_and_labels(const Json& object) {
  add(kNameLines, object);
  add(kLabelLines, object);
}

void Page::add_table(std::string_view head, std::string_view row, const Json& list) {
  if (!list.empty()) add_text(head);
  for (const Json& element : list) add(row, element);
}

void Page::add_column(std::string_view title, const Words& values) {
  add_text(fmt::format("{}:\t{}\n", title, values.empty() ? "<none>" : joined(values, "\n\t")));
}

void Page::add_map(std::string_view head, std::string_view indent, const Json& map) {
  if (!map.empty()) add_text(head);
  for (const auto& [key, value] : map.items()) add_text(fmt::format("{}{}:\t{}\n", indent, key, go_text(value)));
}

void Page::add_controller(const Json& object) {
  add("?Controlled By:\t{kind}/{name}\n", controller_reference(object));
}

std::string Page::filled(std::string_view layout, const Json& object) const {
  std::string out;
  while (!layout.empty()) {
    const auto line = layout.substr(0, std::min(layout.find('\n'), layout.size()) + 1);
    layout.remove_prefix(line.size());
    out += filled_line(line, object, now_);
  }
  return out;
}

Words Page::filled_for_each(std::string_view layout, const Json& list) const {
  Words texts;
  for (const Json& element : list) texts.push_back(filled(layout, element));
  return texts;
}

Json Page::list(const std::string& path, std::string_view query) const {
  const auto name = take_until(query, '=');
  return json_at(lookup_(name.empty() ? path : concatenated({path, "?", name, "=", http::url_encode(query)})), "items");
}

std::string joined(const Words& words, std::string_view separator) {
  return fmt::format("{}", fmt::join(words, separator));
}

Words element_texts(const Json& values) {
  Words texts;
  for (const auto& [key, value] : values.items())
    texts.push_back(values.is_object() ? key + "=" + go_text(value) : go_text(value));
  return texts;
}

Json sorted_by(const Page& page, std::string_view layout, const Json& list) {
  std::multimap<std::string, const Json*> by_key;
  for (const Json& element : list) by_key.emplace(page.filled(layout, element), &element);
  Json sorted = Json::array();
  for (const auto& [key, element] : by_key) sorted.push_back(*element);
  return sorted;
}

const Json& element_with(const Json& list, std::string_view field, const std::string& text) {
  static const Json kAbsent;
  for (const Json& element : list) {
    if (go_text(json_at(element, field)) == text) return element;
  }
  return kAbsent;
}

const Json& controller_reference(const Json& object) {
  return element_with(json_at(object, "metadata.ownerReferences"), "controller", "true");
}

std::string collection_beside(const Json& object, std::string_view prefix, std::string_view plural) {
  const std::string namespace_ = http::url_encode(text_at(object, "metadata.namespace"));
  return concatenated({prefix, before_any("/namespaces/", namespace_), namespace_, "/", plural});
}

std::string host_and_port(const std::string& host, const std::string& port) {
  return (host.contains(':') ? "[" + host + "]" : host) + ":" + port;
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
