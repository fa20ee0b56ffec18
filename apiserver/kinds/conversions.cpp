// Lists the kinds that are stored in another version than the one in which they are served, and converts Events between
// events.k8s.io/v1 and core/v1.
#include "apiserver/kinds/conversions.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace kubeloop::apiserver {
namespace {

// The name in events.k8s.io/v1, the name in core/v1.
constexpr std::array<std::pair<const char*, const char*>, 7> kEventFieldNames{{
    {"regarding", "involvedObject"},
    {"note", "message"},
    {"reportingController", "reportingComponent"},
    {"deprecatedSource", "source"},
    {"deprecatedFirstTimestamp", "firstTimestamp"},
    {"deprecatedLastTimestamp", "lastTimestamp"},
    {"deprecatedCount", "count"},
}};

void rename(nlohmann::json& object, const char* from, const char* to) {
  auto it = object.find(from);
  if (it == object.end()) return;
  auto value = std::move(*it);
  object.erase(it);
  object[to] = std::move(value);
}

}  // namespace

void event_to_core(nlohmann::json& event) {
  for (auto [newer, core] : kEventFieldNames) rename(event, newer, core);
  event["apiVersion"] = "v1";
  // core/v1 writes these even when they are empty.
  for (const char* always : {"reportingComponent", "reportingInstance"}) {
    if (!event.contains(always)) event[always] = "";
  }
  if (!event.contains("involvedObject")) event["involvedObject"] = nlohmann::json::object();
}

void event_from_core(nlohmann::json& event) {
  for (auto [newer, core] : kEventFieldNames) rename(event, core, newer);
  event["apiVersion"] = "events.k8s.io/v1";
  for (const char* optional : {"reportingController", "reportingInstance"}) {
    auto it = event.find(optional);
    if (it != event.end() && *it == "") event.erase(it);
  }
  if (!event.contains("eventTime")) event["eventTime"] = nullptr;
}

namespace {

// regarding.name -> involvedObject.name
std::string core_event_field(std::string_view field) {
  constexpr std::string_view kRegarding = "regarding.";
  if (field.starts_with(kRegarding)) return "involvedObject." + std::string(field.substr(kRegarding.size()));
  if (field == "reportingController") return "reportingComponent";
  return std::string(field);
}

std::string same_field(std::string_view field) {
  return std::string(field);
}

constexpr std::array kConversions{
    Conversion{"autoscaling", "v1", "horizontalpodautoscalers", "autoscaling", "v2", autoscaler_to_v2,
               autoscaler_from_v2, same_field},
    Conversion{"events.k8s.io", "v1", "events", "", "v1", event_to_core, event_from_core, core_event_field},
};

}  // namespace

const Conversion* find_conversion(const api::KindInfo& kind) {
  auto it = std::ranges::find_if(kConversions, [&](const Conversion& one) {
    return kind.plural == one.plural && kind.group == one.group && kind.version == one.version;
  });
  return it == kConversions.end() ? nullptr : &*it;
}

}  // namespace kubeloop::apiserver
