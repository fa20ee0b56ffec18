// The add-ons of a kubeadm cluster as objects: kube-proxy, CoreDNS and a network plugin. Their manifests are in
// features/toolbox/addons/manifests/.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "features/toolbox/addon_manifests.hpp"
#include "features/toolbox/kubeadm/install.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

// In the order in which they can be created. `name` must be "kube-proxy", "coredns" or "network". `version` is that of
// Kubernetes, "v1.35.0" or "1.35.0".
std::vector<nlohmann::json> addon_objects(std::string_view name, const ClusterPlan& plan, std::string_view version);

// The images of all three, as their pods name them.
std::vector<std::string> addon_images(std::string_view version);

// Writes /root/network-plugin.yaml, which is to be applied after a `kubeadm init`.
void add_network_plugin_files(FileSystem& files);

}  // namespace kubeloop::kubelet_sim::kubeadm
