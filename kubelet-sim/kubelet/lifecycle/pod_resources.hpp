// The resources of a pod as a whole in its status. Pure. Follows the kubelet's convertToAPIPodLevelResourcesStatus
// (v1.36), but does not round the cpu request to a weight of the cgroup.
#pragma once
#include "kubelet-sim/kubelet/lifecycle/lifecycle.hpp"

namespace kubeloop::kubelet_sim {

// The pod with the resources that the node has granted it, instead of those that its spec asks for.
api::Pod with_granted_resources(api::Pod pod, const PodState& state);

// Sets `allocatedResources` to what the node has granted, and `resources` to what is in force. `status` must have its
// phase.
void set_pod_resources(api::PodStatus& status, const PodState& state, const Observation& observed);

}  // namespace kubeloop::kubelet_sim
