// What `kubeloop up --kubeadm` finds done: the files that `kubeadm init` and `kubeadm join` leave on the nodes, and the
// objects that they leave in the cluster.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

inline constexpr const char* kControlPlaneName = "controlplane";

// What all nodes of one cluster agree on. Virtual time has no keys, and there certificates are placeholders.
struct ClusterPlan {
  std::string address = "172.18.0.1";  // of the first node, where the kubeconfigs find the API server
  crypto::Credential ca;               // that of the cluster's folder, so that the user's kubeconfig works
  std::string token_key;               // PEM; signs the tokens of service accounts

  bool has_keys() const { return !ca.key_pem.empty(); }
};

// `files` are those of a plain node. The manifests do not depend on the keys or the time.
Result<void> install_node(FileSystem& files, const NodeProfile& node, const ClusterPlan& plan, WallTime now);

// In the order in which they can be created: kubeadm's ConfigMaps and roles, kube-proxy, CoreDNS, the network plugin.
std::vector<nlohmann::json> cluster_objects(const ClusterPlan& plan);

// Of a package that apt has installed on the node: "1.35.0-1.1"; "" if there is none.
std::string installed_version(FileSystem& files, std::string_view package);

}  // namespace kubeloop::kubelet_sim::kubeadm
