// Builds a pod's status from its spec, its containers and the remembered state. A final phase never changes, and is
// published only when no container runs any more.
#include "kubelet-sim/kubelet/lifecycle/pod_status.hpp"

#include <algorithm>

#include "kubelet-sim/kubelet/lifecycle/pod_resources.hpp"
#include "libs/api/node_rules.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kDisruptionTarget = "DisruptionTarget";

bool was_initialized(const api::Pod& pod, const api::PodStatus& status) {
  if (pod.spec.initContainers.empty()) return true;
  bool has_run = std::ranges::any_of(status.containerStatuses,
                                     [](const auto& one) { return !one.state.waiting || one.lastState.terminated; });
  return has_run || std::ranges::all_of(status.initContainerStatuses,
                                        [](const auto& one) { return one.ready || one.started.value_or(false); });
}

void set_addresses(api::PodStatus& status, const PodState& state, const Observation& observed) {
  auto one = [](const std::string& ip) {
    api::PodIP entry;
    entry.ip = ip;
    return std::vector<api::PodIP>(1, entry);
  };
  status.hostIP = observed.host_ip;
  status.hostIPs = one(observed.host_ip);
  const auto& sandbox = observed.pod_runtime->sandbox;
  bool has_sandbox = sandbox && sandbox->ready_at <= observed.now;
  status.podIP = has_sandbox ? sandbox->ip : state.published->podIP;
  if (observed.pod->spec.hostNetwork) status.podIP = observed.host_ip;
  if (!status.podIP.empty()) status.podIPs = one(status.podIP);
}

void set_phase(api::PodStatus& status, const PodState& state, const Observation& observed, bool is_terminal) {
  status.phase = pod_phase(observed.pod->spec, status.initContainerStatuses, status.containerStatuses, is_terminal);
  if (is_terminal_phase(state.published->phase)) {
    // A final phase never changes, and keeps its reason.
    status.phase = state.published->phase;
    status.reason = state.published->reason;
    status.message = state.published->message;
  } else if (state.has_passed_deadline) {
    status.phase = "Failed";
    status.reason = "DeadlineExceeded";
    status.message = "Pod was active on the node longer than the specified deadline";
  } else if (status.phase == "Pending" && state.published->phase == "Running" &&
             !api::may_restart_all(observed.pod->spec)) {
    status.phase = "Running";  // a kubelet that has died had started containers that this one does not know
  }
}

// Says that the node ends the pod. The other conditions do not follow from that, but from the containers.
void add_disruption(api::PodStatus& status, const PodState& state, const Observation& observed) {
  if (observed.eviction && !state.has_passed_deadline && status.phase != "Succeeded") {
    status.phase = "Failed";
    status.reason = observed.eviction->reason;
    status.message = observed.eviction->message;
  }
  const auto* before = api::find_condition(state.generated->conditions, kDisruptionTarget);
  if (!before && (!observed.eviction || observed.eviction->condition_message.empty())) return;
  api::Condition target;
  if (before) {
    target = *before;
  } else {
    target.type = kDisruptionTarget;
    target.status = "True";
    target.reason = "TerminationByKubelet";
    target.message = observed.eviction->condition_message;
    target.lastTransitionTime = api::format_time(observed.wall);
    target.observedGeneration = observed.pod->metadata.generation;
  }
  status.conditions.insert(status.conditions.begin(), std::move(target));
}

// Reports a container that never ran or cannot be found as failed.
void mark_lost(api::ContainerStatus& status) {
  if (status.state.terminated) return;
  api::ContainerStateTerminated lost;
  lost.exitCode = 137;
  lost.reason = "ContainerStatusUnknown";
  lost.message = "The container could not be located when the pod was terminated";
  status.state = api::ContainerState();
  status.state.terminated = std::move(lost);
}

}  // namespace

bool is_terminal_phase(const std::string& phase) {
  return phase == "Succeeded" || phase == "Failed";
}

api::PodStatus make_status(const PodState& state, const Observation& observed, bool is_terminal) {
  const api::Pod& pod = *observed.pod;
  api::PodStatus status;
  status.startTime = state.start_time;
  status.observedGeneration = pod.metadata.generation;
  set_addresses(status, state, observed);
  for (const auto& container : pod.spec.initContainers) {
    status.initContainerStatuses.push_back(container_status(state, observed, container, ContainerKind::kInit));
  }
  for (const auto& container : pod.spec.containers) {
    status.containerStatuses.push_back(container_status(state, observed, container, ContainerKind::kRegular));
  }
  for (const auto& container : pod.spec.ephemeralContainers) {
    status.ephemeralContainerStatuses.push_back(
        container_status(state, observed, container, ContainerKind::kEphemeral));
  }
  std::ranges::sort(status.containerStatuses, {}, &api::ContainerStatus::name);
  std::ranges::sort(status.ephemeralContainerStatuses, {}, &api::ContainerStatus::name);
  set_phase(status, state, observed, is_terminal);
  bool is_sandbox_ready = observed.pod_runtime->sandbox && observed.pod_runtime->sandbox->is_ready(observed.now);
  ConditionInput input{pod, status, is_sandbox_ready, state.published->conditions, api::format_time(observed.wall)};
  input.is_restarting_all = must_restart_all(observed);
  status.conditions = pod_conditions(input);
  if (state.resize) status.conditions.insert(status.conditions.begin(), *state.resize);
  add_disruption(status, state, observed);
  if (observed.features->reports_pod_resources) set_pod_resources(status, state, observed);
  return status;
}

StatusPtr published_status(const PodState& state, bool may_run) {
  if (!is_terminal_phase(state.generated->phase)) return state.generated;
  api::PodStatus status = *state.generated;
  const auto& before = *state.published;
  if (may_run && !is_terminal_phase(before.phase)) {
    status.phase = before.phase.empty() ? "Pending" : before.phase;
    // A container that runs was published as such before.
    status.reason = before.reason;
    status.message = before.message;
    std::erase_if(status.conditions, [](const auto& one) { return one.type == kDisruptionTarget; });
    return std::make_shared<const api::PodStatus>(std::move(status));
  }
  for (auto& condition : status.conditions) {
    if ((condition.type != "Ready" && condition.type != "ContainersReady") || condition.status != "True") continue;
    condition.status = "False";
    condition.reason = status.phase == "Succeeded" ? "PodCompleted" : "PodFailed";
  }
  return std::make_shared<const api::PodStatus>(std::move(status));
}

api::PodStatus final_status(api::PodStatus status, const api::Pod& pod) {
  if (was_initialized(pod, status)) {
    for (auto& one : status.containerStatuses) mark_lost(one);
  }
  if (!is_terminal_phase(status.phase)) status.phase = "Failed";
  return status;
}

api::PodStatus rejected_status(const PodState& state, const Observation& observed) {
  api::PodStatus status = *state.published;
  status.phase = "Failed";
  status.reason = state.rejection->reason;
  status.message = "Pod was rejected: " + state.rejection->message;
  status.startTime = state.start_time;
  status.observedGeneration = observed.pod->metadata.generation;
  return status;
}

}  // namespace kubeloop::kubelet_sim
