// The kubelet's CPU manager: reserved CPUs, and the state file in which the static policy gives whole CPUs to the
// containers of Guaranteed pods. Errors are in the words of the kubelet; "" means that there is none.
#pragma once
#include "features/toolbox/console/kubelet_settings.hpp"

namespace kubeloop::kubelet_sim {

class Machine;
struct NodeProfile;

inline constexpr const char* kCpuStateFile = "/var/lib/kubelet/cpu_manager_state";

// The number of the machine's CPUs, including reserved ones.
int cpu_count(const NodeProfile& node);

// Sets `cpu_policy` and `reserved_cpus`, and corrects `reserved`, which must have been read.
std::string read_cpu_settings(const KubeletFlags& flags, int cpus, KubeletSetup& setup);

// Checks the state file against the policy, and writes it for the pods that the node has now.
std::string sync_cpu_manager_state(Machine& machine);

}  // namespace kubeloop::kubelet_sim
