// Starts a cluster as kubeadm makes it. Only kubelet-sim is started here: its static pods start the other daemons.
#pragma once
#include <set>

#include "clusters/launcher/cluster_up.hpp"

namespace kubeloop::simulator {

// 400 for an option that does not go with such a cluster.
Result<void> check_kubeadm_options(const UpOptions& options, const ClusterRecord& record);

// Where to look when one of its daemons does not run, which `kubeloop up` cannot start.
std::string kubeadm_advice(const ClusterRecord& record);

// `started` gets the daemons that are to be stopped after an error. A cluster that existed before keeps running,
// because its nodes are where it is mended.
awaitable<Result<void>> start_kubeadm_cluster(ClusterStart start, ClusterRecord& record,
                                              std::set<std::string>& started);

}  // namespace kubeloop::simulator
