// The programs with which people set up and upgrade a node: openssl on every node, and kubeadm, apt and dpkg on those
// of a kubeadm cluster.
#pragma once
#include "features/toolbox/console/programs.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

// Adds them to /usr/bin, and takes out the programs of packages that were removed. To be called after all others.
void add_setup_programs(File& folder, Machine& machine);
bool is_setup_program(std::string_view name);

NodeProgram run_kubeadm, run_apt, run_apt_mark, run_dpkg, run_openssl;

}  // namespace kubeloop::kubelet_sim::kubeadm
