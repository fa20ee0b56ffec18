// The programs on which the network of a kubeadm cluster depends: CoreDNS, kube-proxy and the network plugins. In a
// plain cluster they are servers like any other.
#pragma once
#include <optional>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// The exit code, if the line starts one of them and nothing more is to be done.
std::optional<int> run_network_addon(Shell& shell, const Words& line);

// Both need the network of a cluster.
int run_coredns(Shell& shell, const Words& line);
int run_kube_proxy(Shell& shell, const Words& line);

}  // namespace kubeloop::kubelet_sim
