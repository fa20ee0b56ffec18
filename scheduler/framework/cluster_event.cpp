// Compares two versions of a node or pod and returns what changed that could make another pod schedulable. Also
// describes such an event in words.
#include "scheduler/framework/cluster_event.hpp"

#include <algorithm>
#include <map>

#include "libs/api/device_rules.hpp"

namespace kubeloop::scheduler {
namespace {

std::map<std::string, std::string> condition_states(const std::vector<api::Condition>& conditions) {
  std::map<std::string, std::string> states;
  for (const auto& condition : conditions) states[condition.type] = condition.status;
  return states;
}

// Whether the amount of any resource has decreased.
bool has_any_decrease(const ResourceAmounts& before, const ResourceAmounts& after) {
  if (after.milli_cpu < before.milli_cpu || after.memory < before.memory) return true;
  if (after.ephemeral_storage < before.ephemeral_storage) return true;
  return std::any_of(before.scalars.begin(), before.scalars.end(),
                     [&](const auto& entry) { return after.scalar(entry.first) < entry.second; });
}

bool is_same(const api::Toleration& a, const api::Toleration& b) {
  return a.key == b.key && a.operator_ == b.operator_ && a.value == b.value && a.effect == b.effect &&
         a.tolerationSeconds == b.tolerationSeconds;
}

bool have_tolerations_changed(const api::Pod& before, const api::Pod& after) {
  return !std::equal(before.spec.tolerations.begin(), before.spec.tolerations.end(), after.spec.tolerations.begin(),
                     after.spec.tolerations.end(), is_same);
}

constexpr std::pair<std::uint32_t, const char*> kChangedParts[] = {
    {action::kUpdateNodeAllocatable, "allocatable"},
    {action::kUpdateNodeLabel | action::kUpdatePodLabel, "labels"},
    {action::kUpdateNodeTaint, "taints"},
    {action::kUpdateNodeFeatures, "declared features"},
    {action::kUpdatePodScaleDown, "requests"},
    {action::kUpdatePodToleration, "tolerations"},
    {action::kUpdatePodGatesEliminated, "scheduling gates"},
    {action::kUpdatePodTerminating, "terminating"},
    {action::kUpdatePodClaims, "resource claims"},
    {action::kFreedDevices, "released"},
};

}  // namespace

ClusterEvent departure_of(PodInfoPtr pod, std::uint64_t revision) {
  return {.source = EventSource::kAssignedPod,
          .actions = action::kDelete,
          .pod_before = std::move(pod),
          .revision = revision};
}

std::string event_text(const ClusterEvent& event) {
  std::string object = std::string(event.kind) + " " + event.key;
  const auto& node = event.node_after ? event.node_after : event.node_before;
  const auto& pod = event.pod_after ? event.pod_after : event.pod_before;
  if (node) object = "Node " + node->metadata.name;
  if (pod) object = "Pod " + pod->key;
  if (event.actions == action::kAdd) return object + (pod ? " was bound" : " was added");
  if ((event.actions & action::kDelete) != 0) return object + (pod ? " left its node" : " was deleted");
  std::string parts;
  for (const auto& [actions, part] : kChangedParts) {
    if ((event.actions & actions) != 0) parts.append(parts.empty() ? "" : ", ").append(part);
  }
  return object + (parts.empty() ? " changed" : " changed (" + parts + ")");
}

std::uint32_t node_actions(const api::Node& before, const api::Node& after) {
  std::uint32_t actions = 0;
  bool is_uncordoned = before.spec.unschedulable && !after.spec.unschedulable;
  if (before.status.allocatable != after.status.allocatable) actions |= action::kUpdateNodeAllocatable;
  if (before.metadata.labels != after.metadata.labels) actions |= action::kUpdateNodeLabel;
  if (is_uncordoned || before.spec.taints != after.spec.taints) actions |= action::kUpdateNodeTaint;
  if (!before.spec.unschedulable && after.spec.unschedulable) actions |= action::kUpdateOther;
  if (condition_states(before.status.conditions) != condition_states(after.status.conditions)) {
    actions |= action::kUpdateNodeCondition;
  }
  if (before.metadata.annotations != after.metadata.annotations) actions |= action::kUpdateNodeAnnotation;
  if (before.status.declaredFeatures != after.status.declaredFeatures) actions |= action::kUpdateNodeFeatures;
  return actions;
}

std::uint32_t pod_actions(const PodInfo& before, const PodInfo& after) {
  std::uint32_t actions = 0;
  const auto& old_pod = *before.pod;
  const auto& pod = *after.pod;
  if (old_pod.metadata.labels != pod.metadata.labels) actions |= action::kUpdatePodLabel;
  if (has_any_decrease(before.requests.real, after.requests.real)) actions |= action::kUpdatePodScaleDown;
  if (!old_pod.spec.schedulingGates.empty() && pod.spec.schedulingGates.empty()) {
    actions |= action::kUpdatePodGatesEliminated;
  }
  if (have_tolerations_changed(old_pod, pod)) actions |= action::kUpdatePodToleration;
  if (before.is_terminating() != after.is_terminating()) actions |= action::kUpdatePodTerminating;
  if (api::device_claim_keys(old_pod) != api::device_claim_keys(pod)) actions |= action::kUpdatePodClaims;
  return actions == 0 ? action::kUpdateOther : actions;
}

}  // namespace kubeloop::scheduler
