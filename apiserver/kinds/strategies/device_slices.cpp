// Functions that the schema's rules call (see rule_functions.hpp) for a ResourceSlice: how much it may have, and from
// which nodes its devices can be used. Source: pkg/apis/resource/validation.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// The fields of a slice's spec or of a device that select nodes, as errors name them.
std::vector<std::string> node_selections(const Json& owner) {
  std::vector<std::string> names;
  if (!text_at(owner, "nodeName").empty()) names.emplace_back("`nodeName`");
  if (owner.contains("nodeSelector")) names.emplace_back("`nodeSelector`");
  if (member(owner, "allNodes") == true) names.emplace_back("`allNodes`");
  if (member(owner, "perDeviceNodeSelection") == true) names.emplace_back("`perDeviceNodeSelection`");
  return names;
}

std::string in_braces(const std::vector<std::string>& names) {
  return fmt::format("{{{}}}", fmt::join(names, ", "));
}

bool selects_nodes_per_device(const api::FieldValue& at) {
  return member(member(at.object(), "spec"), "perDeviceNodeSelection") == true;
}

}  // namespace

void check_driver_capitals(const api::FieldValue& driver, api::Findings& findings) {
  const std::string& name = text_at(*driver.up->value, driver.name);
  if (name == to_lower(name)) return;
  findings.warnings.push_back(fmt::format("{}: driver names should be lowercase; {} contains uppercase characters",
                                          driver.path(), api::go_quoted(name)));
}

// Called for a field of the spec.
void check_slice_nodes(const api::FieldValue& at, api::Findings& findings) {
  const api::FieldValue& spec = *at.up;
  const auto names = node_selections(*spec.value);
  const std::string why = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";
  if (names.empty()) findings.errors.push_back(api::field::required(spec.path(), why));
  if (names.size() > 1) {
    findings.errors.push_back(
        api::field::invalid(spec.path(), in_braces(names), why + ", but multiple fields are set"));
  }
  if (spec.value->contains("sharedCounters") && spec.value->contains("devices")) {
    findings.errors.push_back(
        api::field::invalid(spec.path(), "", "only one of `sharedCounters` or `devices` is allowed"));
  }
}

// Taints and counters halve the number of devices that a slice may have.
void check_device_count(const api::FieldValue& devices, api::Findings& findings) {
  constexpr std::int64_t kMost = 64;
  const auto is_larger = [](const Json& one) { return one.contains("taints") || one.contains("consumesCounters"); };
  const std::int64_t count = std::ssize(*devices.value);
  if (count <= kMost || std::none_of(devices.value->begin(), devices.value->end(), is_larger)) return;
  findings.errors.push_back(api::field::too_many(devices.path(), count, kMost));
}

void check_attribute_count(const api::FieldValue& attributes, api::Findings& findings) {
  constexpr std::size_t kMostWithCapacities = 32;
  constexpr std::size_t kMostValues = 48;
  const api::FieldValue& device = *attributes.up;
  const auto limit = [&](std::size_t count, std::size_t most, std::string_view what) {
    if (count <= most) return;
    findings.errors.push_back(api::field::invalid(
        device.path(), count, fmt::format("the total number of {} must not exceed {}", what, most)));
  };
  const std::size_t count = attributes.value->size();
  limit(count + member(*device.value, "capacity").size(), kMostWithCapacities, "attributes and capacities");
  limit(count, kMostValues, "attribute values");
}

void check_counter_names(const api::FieldValue& counters, api::Findings& findings) {
  for (const auto& entry : counters.value->items()) {
    add_errors(findings.errors, counters.path(), entry.key(), api::check_dns1123_label(entry.key()));
  }
}

// This and the next are called for a field of the device.
void check_per_device_selection(const api::FieldValue& at, api::Findings& findings) {
  const Json& device = *at.up->value;
  const bool selects = device.contains("nodeName") || device.contains("nodeSelector") || device.contains("allNodes");
  if (!selects || selects_nodes_per_device(at)) return;
  findings.errors.push_back(api::field::invalid(at.up->path(), nullptr,
                                                "`nodeName`, `nodeSelector` and `allNodes` can only be set if "
                                                "`perDeviceNodeSelection` is set to true in the ResourceSlice spec"));
}

void check_device_nodes(const api::FieldValue& at, api::Findings& findings) {
  if (!selects_nodes_per_device(at)) return;
  const api::FieldValue& device = *at.up;
  auto& errors = findings.errors;
  if (const std::string& node = text_at(*device.value, "nodeName"); !node.empty()) {
    add_errors(errors, device.path("nodeName"), node, api::check_dns1123_subdomain(node));
  } else if (device.value->contains("nodeName")) {
    errors.push_back(api::field::invalid(device.path("nodeName"), "", "must not be empty"));
  }
  if (member(*device.value, "allNodes") == false) {
    errors.push_back(api::field::invalid(device.path("allNodes"), false, "must be either unset or set to true"));
  }
  constexpr std::string_view kWhy =
      "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to "
      "true in the ResourceSlice spec";
  const auto names = node_selections(*device.value);
  if (names.empty()) errors.push_back(api::field::required(device.path(), kWhy));
  if (names.size() > 1) errors.push_back(api::field::invalid(device.path(), in_braces(names), kWhy));
}

// Called for a field of a device, or of its entry in an allocation.
void check_binding_conditions(const api::FieldValue& at, api::Findings& findings) {
  const api::FieldValue needed(*at.up, "bindingConditions");
  const api::FieldValue failures(*at.up, "bindingFailureConditions");
  auto& errors = findings.errors;
  std::set<Json> seen_needed;
  std::set<Json> seen_failures;
  for (std::size_t i = 0; i < needed.value->size() && errors.size() < api::field::kEnoughErrors; ++i) {
    const Json& name = (*needed.value)[i];
    if (!seen_needed.insert(name).second) errors.push_back(api::field::duplicate(indexed(needed.path(), i), name));
  }
  for (std::size_t i = 0; i < failures.value->size() && errors.size() < api::field::kEnoughErrors; ++i) {
    const Json& name = (*failures.value)[i];
    const std::string path = indexed(failures.path(), i);
    if (!seen_failures.insert(name).second) errors.push_back(api::field::duplicate(path, name));
    if (!seen_needed.contains(name)) continue;
    errors.push_back(
        api::field::invalid(path, name, "bindingFailureConditions must not overlap with bindingConditions"));
  }
  if (needed.value->empty() == failures.value->empty()) return;
  const api::FieldValue& missing = needed.value->empty() ? needed : failures;
  const api::FieldValue& given = needed.value->empty() ? failures : needed;
  errors.push_back(
      api::field::invalid(missing.path(), nullptr, fmt::format("{} are required to use {}", missing.name, given.name)));
}

// For the lists of resource.k8s.io whose items have a key. The errors name the item, not its key.
void check_unique_items(const api::FieldValue& list, api::Findings& findings) {
  std::string_view key = "name";
  if (list.name == "consumesCounters") key = "counterSet";
  if (list.name == "reservedFor") key = "uid";
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < list.value->size(); ++i) {
    const std::string& value = text_at((*list.value)[i], key);
    if (!seen.insert(value).second) findings.errors.push_back(api::field::duplicate(indexed(list.path(), i), value));
  }
}

}  // namespace kubeloop::apiserver
