// Chooses the release of Kubernetes for a new cluster, and upgrades or downgrades one that has data. A kubeadm cluster
// is only checked here: kubeadm changes it, on its nodes. The caller must hold the lock of the cluster's directory.
#pragma once
#include "clusters/launcher/cluster_up.hpp"

namespace kubeloop::simulator {

// A new cluster begins with the release of the data that it finds, if that is newer than the one in `options`.
KubernetesRelease first_release(const UpOptions& options, const std::string& data_dir);

// Whether change_release() has work to do. If so, the cluster's etcd must run before it is called.
bool needs_release_change(const ClusterStart& change, const ClusterRecord& record);

// Stops the daemons except etcd, and records the release of the options. 409 if that would lose data, and then the
// release stays. Both arguments must outlive the call.
awaitable<Result<void>> change_release(const ClusterStart& change, ClusterRecord& record);

// 409 if a kubeadm cluster, running or not, would lose data with that release. It cannot see encrypted objects; the
// API server checks those when it starts.
Result<void> check_kubeadm_release(const ClusterRecord& record, KubernetesRelease release);

}  // namespace kubeloop::simulator
