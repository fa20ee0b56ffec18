// What the programs of a kubeadm cluster share across its nodes. The Kernel of a plain cluster has none.
#pragma once
#include <memory>
#include <vector>

#include "kubelet-sim/programs/kubeadm/install.hpp"
#include "kubelet-sim/runtime/daemon_host.hpp"
#include "kubelet-sim/runtime/web_server.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

struct RunningEtcd;

inline constexpr std::int64_t kApiServerPort = 6443;

struct ControlPlane {
  kubeadm::ClusterPlan plan;
  std::shared_ptr<DaemonHost> host;  // null in virtual time
  std::vector<std::weak_ptr<const RunningEtcd>> etcd_members;
  WebHandler api_server;  // passes a request to the hub
  // The network of the node with that address; null if there is none.
  std::function<std::shared_ptr<NetworkNamespace>(const std::string& address)> node_network;
  // By node: clusterDNS and clusterDomain of its kubelet, if they are not the usual ones.
  std::map<std::string, std::pair<std::vector<std::string>, std::string>> own_dns;
  bool is_serving = false;  // a hub answers at the cluster's port
  Signal began_serving;
};

}  // namespace kubeloop::kubelet_sim
