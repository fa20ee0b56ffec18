// Checks the values in kubeadm's configuration, once their types are known to be right. Both functions give up at the
// first mistake, in kubeadm's words.
#pragma once
#include "features/toolbox/kubeadm/configuration.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

// A ClusterConfiguration with its defaults.
void validate_cluster_values(const Json& cluster);
// An InitConfiguration or a JoinConfiguration as it is written.
void validate_node_values(const std::string& kind, const Json& document);

}  // namespace kubeloop::kubelet_sim::kubeadm
