// What the programs of a kubeadm cluster share across its nodes. The Kernel of a plain cluster has none.
#pragma once
#include <memory>
#include <vector>

#include "kubelet-sim/control-plane/daemon_host.hpp"
#include "kubelet-sim/kubeadm/install.hpp"

namespace kubeloop::kubelet_sim {

struct RunningEtcd;

struct ControlPlane {
  kubeadm::ClusterPlan plan;
  std::shared_ptr<DaemonHost> host;  // null in virtual time
  std::vector<std::weak_ptr<const RunningEtcd>> etcd_members;
};

}  // namespace kubeloop::kubelet_sim
