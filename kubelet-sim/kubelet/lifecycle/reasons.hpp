// Why a container has ended, and why it starts again. Pure.
#pragma once
#include "kubelet-sim/runtime/pod_runtime.hpp"
#include "libs/api/reason.hpp"

namespace kubeloop::kubelet_sim {

// Whether the pod gets a Secret as a variable or a file. Its output is then kept out of reasons.
bool may_print_secrets(const api::Pod& pod);

api::Reason exit_reason(const api::Pod& pod, const ContainerRecord& record);
// `record` is the instance that has ended.
api::Reason restart_reason(const api::Pod& pod, const api::Container& container, const ContainerRecord& record);

}  // namespace kubeloop::kubelet_sim
