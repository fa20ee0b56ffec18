// What kubelet-sim needs in addition when its cluster is made as kubeadm does it. Its nodes need the toolbox.
#pragma once
#include <memory>

#include "kubelet-sim/runtime/control_plane.hpp"

namespace kubeloop::kubelet_sim {

struct KubeadmOptions {
  kubeadm::ClusterPlan plan;
  std::shared_ptr<DaemonHost> host;  // null: the static pods of the control plane only stand for it
  FollowTrust follow_trust;          // may be null
};

}  // namespace kubeloop::kubelet_sim
