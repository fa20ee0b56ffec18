// Builds the changes to the conditions and taints of nodes, and to the condition of their pods.
#include "controller-manager/controllers/node-lifecycle/node_writer.hpp"

#include "controller-manager/framework/object_writes.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::controller_manager {

using nlohmann::json;

Effects write_unknown(const api::Node& node, WallTime now) {
  json conditions, order;
  for (const auto& condition : node.status.conditions) order.push_back({{"type", condition.type}});
  for (const auto& change : unknown_conditions(node)) {
    conditions.push_back({{"type", change.type},
                          {"status", "Unknown"},
                          {"reason", change.reason},
                          {"message", change.message},
                          {"lastTransitionTime", api::format_time(now)}});
    if (api::find_condition(node.status.conditions, change.type)) continue;
    conditions.back()["lastHeartbeatTime"] = node.metadata.creationTimestamp;
    order.push_back({{"type", change.type}});
  }
  if (conditions.is_null()) return {};
  std::ranges::sort(conditions.get_ref<json::array_t&>(), {}, [&](const json& one) {
    return std::find(order.begin(), order.end(), json{{"type", one["type"]}}) - order.begin();
  });
  const auto change = document_of({{"status.conditions", conditions}, {"status.$setElementOrder/conditions", order}});
  return Effects().add(Write::update(api::kNodes, node.metadata, change, "status").strategic());
}

Effects write_taints(const api::Node& node, const TaintChange& change, WallTime now) {
  if (change.is_empty()) return {};
  json list = json::array();
  for (const auto& taint : changed_taints(node, change, now)) {
    json entry = json::object();
    entry["key"] = taint.key;
    entry["effect"] = taint.effect;
    if (!taint.value.empty()) entry["value"] = taint.value;
    if (!taint.timeAdded.empty()) entry["timeAdded"] = taint.timeAdded;
    list.push_back(std::move(entry));
  }
  return Effects().patch(api::kNodes, node.metadata, {{"spec.taints", list}});
}

void mark_not_ready(const api::Pod& pod, WallTime now, Effects& effects) {
  const auto* ready = api::find_condition(pod.status.conditions, "Ready");
  if (!ready || ready->status == "False") return;
  effects.writes.push_back(set_pod_status(pod, WantedCondition{"Ready", "False", "", ""}, "", now));
  effects.warning(reference_to(pod), "NodeNotReady", "Node is not ready");
}

}  // namespace kubeloop::controller_manager
