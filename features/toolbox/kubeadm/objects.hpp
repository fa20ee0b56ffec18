// The ConfigMaps, roles and bindings that `kubeadm init` leaves in a cluster. Pure.
#pragma once
#include "features/toolbox/kubeadm/configuration.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

// Gives admin.conf its rights.
Json admins_binding();
// kubeadm-config and kubelet-config, each with the role that lets nodes read it.
std::vector<Json> kubeadm_config_objects(const Configuration& configuration);
std::vector<Json> kubelet_config_objects(const Configuration& configuration);
// cluster-info, and the rights that a node needs to join with a token.
std::vector<Json> bootstrap_objects(const Configuration& configuration, const std::string& ca_pem);
// A role in kube-system that lets joining nodes get one object, and its binding.
std::vector<Json> rights_of_joining_nodes(const std::string& role, const std::string& resource,
                                          const std::string& name);

}  // namespace kubeloop::kubelet_sim::kubeadm
