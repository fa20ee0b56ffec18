// Puts into a new cluster, real or virtual, what `kubeadm init` and a network plugin would.
#pragma once
#include <string>

#include "features/toolbox/kubeadm/install.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {

// Objects that exist stay as they are.
awaitable<Result<void>> create_kubeadm_objects(client::ApiClient client, kubelet_sim::kubeadm::ClusterPlan plan);
// For objects that were made in virtual time: puts the real certificate into the ConfigMap cluster-info.
awaitable<Result<void>> renew_cluster_info(client::ApiClient client, kubelet_sim::kubeadm::ClusterPlan plan);
// The add-on that is not ready yet; "" if all are.
awaitable<std::string> find_missing_addon(client::ApiClient client);
// KubeadmSupport::complete_cluster.
awaitable<std::string> complete_kubeadm_cluster(client::ApiClient client, KubernetesRelease release);

}  // namespace kubeloop::simulator
