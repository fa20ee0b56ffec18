// The statuses of a pod's containers, from its spec, the simulated runtime and the remembered state. Pure functions.
// Follows the kubelet's convertToAPIContainerStatuses (v1.35).
#pragma once
#include <string>
#include <vector>

#include "kubelet-sim/kubelet/lifecycle/lifecycle.hpp"

namespace kubeloop::kubelet_sim {

enum class ContainerKind { kInit, kRegular, kEphemeral };

api::ContainerStatus container_status(const PodState& state, const Observation& observed,
                                      const api::Container& container, ContainerKind kind);

// The current result of a probe for this container instance: the last one measured, else the one last reported for the
// same instance, else the initial one (readiness fails, liveness succeeds, startup is unknown).
ProbeResult probe_result(const PodState& state, const ContainerRecord& record, const std::string& container,
                         ProbeKind kind);
// Whether the container is running and its startup probe, if any, has succeeded.
bool is_started(const PodState& state, const Observation& observed, const api::Container& container);

// Whether a container that ended with `exit_code` is started again: by its own rules and policy, else by the pod's.
bool is_restarted(const api::PodSpec& spec, const api::Container& container, std::int64_t exit_code);

// Whether a container has ended by a rule with the action RestartAllContainers, and has not been removed yet.
bool must_restart_all(const Observation& observed);
// The condition that says so.
inline constexpr const char* kAllContainersRestarting = "AllContainersRestarting";

// Whether it is an init container that keeps running beside the regular ones.
bool is_sidecar(const api::Container& container);
const api::ContainerStatus* find_status(const std::vector<api::ContainerStatus>& statuses, const std::string& name);

}  // namespace kubeloop::kubelet_sim
