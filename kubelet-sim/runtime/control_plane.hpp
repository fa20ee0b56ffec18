// What the programs of a kubeadm cluster share across its nodes. The Kernel of a plain cluster has none.
#pragma once
#include <memory>
#include <optional>
#include <vector>

#include "kubelet-sim/runtime/daemon_host.hpp"
#include "kubelet-sim/runtime/web_server.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/kubernetes_release.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

namespace kubeadm {

inline constexpr const char* kControlPlaneName = "controlplane";

// What all nodes of one cluster agree on. A scenario in virtual time has no keys, only placeholders.
struct ClusterPlan {
  std::string address = "172.18.0.1";  // of the first node, where the kubeconfigs find the API server
  crypto::Credential ca;               // that of the cluster's folder, so that the user's kubeconfig works
  std::string token_key;               // PEM; signs the tokens of service accounts
  KubernetesRelease release;           // with which a new node is installed

  bool has_keys() const { return !ca.key_pem.empty(); }
};

}  // namespace kubeadm

struct RunningEtcd;

inline constexpr std::int64_t kApiServerPort = 6443;

// The files of --tls-cert-file and --client-ca-file, as the API server has read them.
struct ApiServerTrust {
  std::string serving_certificate, client_cas;
};
// `keys` are the private keys that lie beside the client CAs. Returns why kubelet-sim cannot connect, or "".
using FollowTrust = std::function<std::string(const ApiServerTrust& trust, const std::vector<std::string>& keys)>;

// The texts that a component has read at its start, by their path in its container.
using LoadedFiles = std::map<std::string, std::string>;

struct ControlPlane {
  kubeadm::ClusterPlan plan;
  std::shared_ptr<DaemonHost> host;  // null for a scenario in virtual time
  std::vector<std::weak_ptr<const RunningEtcd>> etcd_members;
  WebHandler api_server;  // passes a request to the hub
  // The network of the node with that address; null if there is none.
  std::function<std::shared_ptr<NetworkNamespace>(const std::string& address)> node_network;
  // By node: clusterDNS and clusterDomain of its kubelet, if they are not the usual ones.
  std::map<std::string, std::pair<std::vector<std::string>, std::string>> own_dns;
  std::map<std::pair<std::string, std::string>, LoadedFiles> loaded_files;  // by node and program
  // Each scheduler that runs in an ordinary pod keeps a copy, so that they can be counted.
  std::shared_ptr<const bool> pod_schedulers = std::make_shared<bool>();
  std::optional<ApiServerTrust> trust;  // nothing until an API server starts, or if certificates are placeholders
  WaitList trust_changed;
  FollowTrust follow_trust;  // null for a scenario in virtual time
  bool is_serving = false;   // a hub answers at the cluster's port
  Signal began_serving;
};

}  // namespace kubeloop::kubelet_sim
