// Gives a kubeadm cluster the daemons of its control plane, and the first files of each node.
#pragma once
#include <string>

#include "features/toolbox/console/machine.hpp"
#include "kubelet-sim/kubeadm_options.hpp"

namespace kubeloop::kubelet_sim {

// The options for the cluster in that folder. `programs` is the folder of the daemons.
Result<KubeadmOptions> local_kubeadm_options(const std::string& folder, const std::string& programs, int api_port,
                                             int kubelet_port, bool is_lab);

// Gives the node the files of one that kubeadm has just set up.
void install_kubeadm_node(Machine& machine, const Env& env);
// Gives it the images of the add-ons and of its static pods.
void add_kubeadm_images(Machine& machine);

}  // namespace kubeloop::kubelet_sim
