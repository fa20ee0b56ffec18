// A NodePool is a custom object, which nobody has validated: any of its fields may have any type.
#include "features/scheduling/whatif/karpenter_pools.hpp"

#include <algorithm>
#include <utility>

#include "features/scheduling/whatif/node_templates.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/node_rules.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scheduler/autoscaling/node_registration.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

std::vector<api::NodeSelectorRequirement> requirements_of(const json& node_pool) {
  std::vector<api::NodeSelectorRequirement> requirements;
  for (const Part& one : Part(node_pool)["spec"]["template"]["spec"]["requirements"].items()) {
    auto& requirement = requirements.emplace_back(one["key"].text(), one["operator"].text());
    for (const Part& value : one["values"].items()) requirement.values.push_back(value.shown());
    // Karpenter's own operators, which a node selector lacks.
    const bool is_lower = requirement.operator_ == "Gte";
    if ((!is_lower && requirement.operator_ != "Lte") || requirement.values.size() != 1) continue;
    const std::optional<std::int64_t> bound = parse_number<std::int32_t>(requirement.values.front());
    if (bound) requirement = {requirement.key, is_lower ? "Gt" : "Lt", {std::to_string(*bound + (is_lower ? -1 : 1))}};
  }
  return requirements;
}

std::vector<std::string> required_values(const json& node_pool, const std::string& key) {
  for (const auto& one : requirements_of(node_pool)) {
    if (one.key == key && one.operator_ == "In") return one.values;
  }
  return {};
}

// For a pool that has no node.
json node_from_node_pool(const json& node_pool) {
  const Part model = Part(node_pool)["spec"]["template"];
  json node = {{"apiVersion", "v1"}, {"kind", "Node"}, {"status", json::object()}};
  json& labels = node["metadata"]["labels"];
  labels = {{"kubernetes.io/os", "linux"}, {"kubernetes.io/arch", "amd64"}};
  for (const auto& one : requirements_of(node_pool)) {
    if (one.operator_ == "In" && !one.values.empty()) labels[one.key] = one.values.front();
  }
  for (const Part& label : model["metadata"]["labels"].items()) labels[label.key()] = label.shown();
  labels[kKarpenterPoolLabel] = Part(node_pool).name();
  for (const Part& taint : model["spec"]["taints"].items()) {
    node["spec"]["taints"].push_back(
        {{"key", taint["key"].text()}, {"value", taint["value"].text()}, {"effect", taint["effect"].text()}});
  }
  let_everything_run(node);
  return node;
}

// A node of the dump may have been starting.
void drop_startup_taints(json& node, const json& node_pool) {
  if (!Part(node)["spec"]["taints"]) return;
  const Part startup = Part(node_pool)["spec"]["template"]["spec"]["startupTaints"];
  std::erase_if(node["spec"]["taints"].get_ref<json::array_t&>(), [&startup](const json& taint) {
    return static_cast<bool>(startup.find("key", api::text_at(taint, "key")));
  });
}

// Whether the pool may only launch machine types of which it has a node.
bool has_only_known_types(const scheduler::ScalingPool& pool, const json& node_pool) {
  const auto types = required_values(node_pool, "node.kubernetes.io/instance-type");
  return !types.empty() && std::ranges::all_of(types, [&pool](const std::string& type) {
    return std::ranges::any_of(pool.templates, [&type](const json& node) { return machine_type_of(node)[0] == type; });
  });
}

}  // namespace

std::map<std::string, const json*> karpenter_pools_in(const Dump& dump, const WhatIfQuestion& question) {
  std::map<std::string, const json*> pools;
  for (const auto* objects : {&dump.objects, &question.manifests}) {
    for (const json& object : *objects) {
      if (is_karpenter_pool(object)) pools[Part(object).name()] = &object;
    }
  }
  return pools;
}

std::vector<std::string> required_zones(const json& node_pool) {
  return required_values(node_pool, kNodeZoneLabel);
}

void describe_karpenter_pool(scheduler::ScalingPool& pool, const json& node_pool, const std::set<std::string>& zones) {
  scheduler::KarpenterPool& karpenter = pool.karpenter.emplace();
  karpenter.requirements = requirements_of(node_pool);
  for (const Part& limit : Part(node_pool)["spec"]["limits"].items()) {
    if (api::parse_quantity(limit.shown())) karpenter.limits[limit.key()] = limit.shown();
  }
  for (json& node : pool.templates) drop_startup_taints(node, node_pool);
  if (const Part replicas = Part(node_pool)["spec"]["replicas"]) {  // a static pool never grows for a pod
    pool.min = pool.max = static_cast<int>(std::clamp<std::int64_t>(replicas.number(), 0, kMaxAddedNodes));
    return;
  }
  std::vector<json> models = pool.templates;
  if (!has_only_known_types(pool, node_pool)) {
    models = {pool.templates.empty() ? node_from_node_pool(node_pool) : pool.templates.front()};
    for (const char* size : {"allocatable", "capacity"}) models.front()["status"].erase(size);
    models.front().erase(scheduler::kCompanions);
  }
  std::vector<std::string> possible = required_zones(node_pool);
  if (possible.empty()) possible.assign(zones.begin(), zones.end());
  for (const std::string& zone : possible) {
    api::Node there;
    there.metadata.labels[kNodeZoneLabel] = zone;
    const auto forbids = [&there](const api::NodeSelectorRequirement& one) {
      return one.key == kNodeZoneLabel && !api::matches_term({.matchExpressions = {one}}, there);
    };
    if (std::ranges::any_of(karpenter.requirements, forbids)) continue;
    for (json blank : models) {
      move_to_zone(blank, zone);
      karpenter.blanks.push_back(std::move(blank));
    }
  }
}

}  // namespace kubeloop::simulator
