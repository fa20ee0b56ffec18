// The process of a node's kubelet, as `ps` and `ss` show it: it has the kubelet's ports and its serving certificate.
#pragma once
#include "features/toolbox/console/machine.hpp"

namespace kubeloop::kubelet_sim {

// The body of that process, with the settings that `machine` has read.
int run_kubelet_process(Machine& machine, Process& self);

}  // namespace kubeloop::kubelet_sim
