// The manifests of the control plane, as kubeadm v1.35 writes them. Pure.
#pragma once
#include <array>

#include "features/toolbox/kubeadm/configuration.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

inline constexpr const char* kManifestFolder = "/etc/kubernetes/manifests";
inline constexpr std::array<const char*, 4> kComponents = {"etcd", "kube-apiserver", "kube-controller-manager",
                                                           "kube-scheduler"};

std::string manifest_path(std::string_view component);

// `other_members` is "NAME=URL,..." for an etcd that joins a cluster.
std::string manifest_text(std::string_view component, const Configuration& configuration,
                          const std::string& other_members = "");

}  // namespace kubeloop::kubelet_sim::kubeadm
