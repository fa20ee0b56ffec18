// What `kubeloop up --kubeadm` finds done: the files that `kubeadm init` and `kubeadm join` leave on the nodes, and the
// objects that they leave in the cluster.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

// `files` are those of a plain node. The manifests do not depend on the keys or the time.
Result<void> install_node(FileSystem& files, const NodeProfile& node, const ClusterPlan& plan, WallTime now);

// In the order in which they can be created: kubeadm's ConfigMaps and roles, kube-proxy, CoreDNS, the network plugin.
std::vector<nlohmann::json> cluster_objects(const ClusterPlan& plan);

}  // namespace kubeloop::kubelet_sim::kubeadm
