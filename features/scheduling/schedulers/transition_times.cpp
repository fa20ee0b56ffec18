// Finds the conditions in an object, a merge patch or a JSON patch, and replaces their real times.
#include "features/scheduling/schedulers/transition_times.hpp"

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

// `value` lies at `place` in the object. Returns whether a time was replaced.
bool replace_transition_times(nlohmann::json& value, std::vector<std::string_view> place, WallTime now) {
  constexpr std::string_view kPath[] = {"status", "conditions", "ANY INDEX", "lastTransitionTime"};
  constexpr std::size_t kIndex = 2;
  if (place.size() > std::size(kPath)) return false;
  for (std::size_t i = 0; i < place.size(); ++i) {
    if (i != kIndex && place[i] != kPath[i]) return false;
  }
  if (place.size() == std::size(kPath)) {
    const std::string text = value.is_string() ? value.get<std::string>() : "";
    const bool is_real = text.starts_with("20") && api::parse_time(text);
    if (is_real) value = api::format_time(now);
    return is_real;
  }
  if (!value.is_structured()) return false;
  bool is_changed = false;
  for (const auto& entry : value.items()) {
    place.push_back(entry.key());
    is_changed = replace_transition_times(entry.value(), place, now) || is_changed;
    place.pop_back();
  }
  return is_changed;
}

}  // namespace

std::string with_simulated_transition_times(std::string body, WallTime now) {
  auto document = api::parse_json(body);
  if (!document) return body;
  bool is_changed = document->is_object() && replace_transition_times(*document, {}, now);
  if (document->is_array()) {
    for (nlohmann::json& operation : *document) {
      const std::string_view path = api::text_at(operation, "path");
      if (!path.starts_with('/') || !operation.contains("value")) continue;
      is_changed = replace_transition_times(operation["value"], split(path.substr(1), '/'), now) || is_changed;
    }
  }
  return is_changed ? document->dump() : body;
}

}  // namespace kubeloop::simulator
