// Implements the helpers of the printers: reading members of an object, and formatting ages, containers and selectors.
#include "apiserver/kinds/printers/cells.hpp"

#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver::cells {

using nlohmann::json;

std::string text(const json& object, Path path) {
  const json& value = api::nested(object, path);
  return value.is_string() ? value.get<std::string>() : std::string();
}

std::int64_t number(const json& object, Path path) {
  const json& value = api::nested(object, path);
  return value.is_number_integer() ? value.get<std::int64_t>() : 0;
}

bool flag(const json& object, Path path) {
  const json& value = api::nested(object, path);
  return value.is_boolean() && value.get<bool>();
}

std::int64_t size(const json& object, Path path) {
  const json& value = api::nested(object, path);
  return value.is_structured() ? static_cast<std::int64_t>(value.size()) : 0;
}

std::string text_or(const json& object, Path path, std::string_view other) {
  std::string value = text(object, path);
  return value.empty() ? std::string(other) : value;
}

std::string since(std::string_view timestamp, WallTime now) {
  auto time = api::parse_time(timestamp);
  return time ? api::human_duration(now - *time) : kUnknown;
}

std::string age(const json& object, WallTime now) {
  return since(text(object, {"metadata", "creationTimestamp"}), now);
}

std::string name(const json& object) {
  return text(object, {"metadata", "name"});
}

const json& condition(const json& object, std::string_view type) {
  return api::condition_of(object, type);
}

bool is_true(const json& object, std::string_view type) {
  return api::has_true_condition(object, type);
}

void add_containers(const nlohmann::json& workload, nlohmann::json& row) {
  std::string names, images;
  for (const auto& container : api::nested(workload, {"spec", "template", "spec", "containers"})) {
    const char* comma = names.empty() && images.empty() ? "" : ",";
    names += comma + text(container, {"name"});
    images += comma + text(container, {"image"});
  }
  row.push_back(names);
  row.push_back(images);
}

std::string labels(const nlohmann::json& object, Path path) {
  auto out = api::selector_text(read_selector_spec(api::nested(object, path)));
  return out.empty() ? kNone : out;
}

std::string selector(const nlohmann::json& workload, const char* none) {
  auto spec = read_selector_spec(api::nested(workload, {"spec", "selector"}));
  if (!api::to_label_selector(spec)) return "<error>";
  auto out = api::selector_text(spec);
  return out.empty() ? none : out;
}

}  // namespace kubeloop::apiserver::cells
