// Starts a cluster as kubeadm makes it. Only kubelet-sim is started here: its static pods start the other daemons.
#pragma once
#include <set>

#include "clusters/launcher/cluster_up.hpp"

namespace kubeloop::simulator {

// KubeadmSupport describes both.
Result<void> check_kubeadm_options(const UpOptions& options, const ClusterRecord& record);
awaitable<Result<void>> start_kubeadm_cluster(ClusterStart start, ClusterRecord& record,
                                              std::set<std::string>& started);

}  // namespace kubeloop::simulator
