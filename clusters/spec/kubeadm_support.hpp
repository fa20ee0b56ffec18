// What the toolbox does for clusters that are made as kubeadm does it. A build without it has no such clusters.
#pragma once
#include <memory>
#include <set>
#include <string>

#include "libs/base/kubernetes_release.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {

class ManifestControlPlane;
class SimLoop;
struct ClusterRecord;
struct ClusterStart;
struct ManifestControlPlaneOptions;
struct UpOptions;

// All members are null in a build without the toolbox, and the last two in the playground.
struct KubeadmSupport {
  // Creates the objects that `kubeadm init` and a network plugin would, unless the cluster has them. Returns what is
  // not ready yet; "" if all is.
  awaitable<std::string> (*complete_cluster)(client::ApiClient client, KubernetesRelease release) = nullptr;
  // `kubelets` is the API server's way to them. It and `loop` must outlive the result, and that the kubelets.
  std::unique_ptr<ManifestControlPlane> (*make_control_plane)(SimLoop& loop, const Env& env, http::Transport& kubelets,
                                                              ManifestControlPlaneOptions options) = nullptr;
  // 400 for an option of `kubeloop up` that does not go with such a cluster.
  Result<void> (*check_options)(const UpOptions& options, const ClusterRecord& record) = nullptr;
  // Starts kubelet-sim, whose static pods start the other daemons. `started` gets the daemons that are to be stopped
  // after an error. A cluster that existed before keeps running, because its nodes are where it is mended.
  awaitable<Result<void>> (*start_cluster)(ClusterStart start, ClusterRecord& record,
                                           std::set<std::string>& started) = nullptr;
};

inline KubeadmSupport& kubeadm_support() {
  static KubeadmSupport support;
  return support;
}

// KubeadmSupport::check_options, or 501 if this build cannot start such a cluster.
inline Result<void> check_kubeadm_start(const UpOptions& options, const ClusterRecord& record) {
  if (!kubeadm_support().check_options) return missing_feature("a cluster with --kubeadm", "toolbox");
  return kubeadm_support().check_options(options, record);
}

}  // namespace kubeloop::simulator
