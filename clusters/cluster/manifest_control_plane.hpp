// The control plane of a VirtualCluster that is driven by manifests: what `kubeloop up --kubeadm` keeps in the
// cluster's directory and in processes, all in memory. While it exists, the cryptography of its thread is seeded
// (libs/base/crypto/seeded_randomness.hpp), so its keys, certificates and tokens are real and repeatable.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/api/kubeconfig.hpp"

namespace kubeloop::kubelet_sim {
class KubeletSim;
struct Options;
}  // namespace kubeloop::kubelet_sim
namespace kubeloop::scheduler {
class Scheduler;
}

namespace kubeloop::simulator {

struct ManifestControlPlaneOptions {
  std::vector<apiserver::Change> objects;  // of a kubeadm cluster, as a scenario has left them; none: a new cluster
  Duration latency{};                      // between a component and the API server, in one direction
  std::function<void(const std::string&)> on_defect;  // gets the exception that has ended a daemon
};

// The toolbox implements it (KubeadmSupport::make_control_plane).
class ManifestControlPlane {
 public:
  virtual ~ManifestControlPlane() = default;

  // Makes these nodes a kubeadm cluster whose static pods start their daemons here.
  virtual void add_to(kubelet_sim::Options& machines) const = 0;
  // Waits for the three daemons and the running kubelets, and adds kubeadm's objects. 504 names what is missing.
  virtual awaitable<Result<void>> wait_until_serving(const kubelet_sim::KubeletSim& kubelets) = 0;
  // Call it after the kubelets have stopped.
  virtual awaitable<void> stop() = 0;

  // The kubeconfig of `kubeloop up`: the group system:masters, with a certificate that no node has. Its server is the
  // address that nodes use.
  virtual const api::KubeConfig& admin_kubeconfig() const = 0;
  // A client outside the nodes, with these credentials. 400 when they are unusable. A request fails with 503 while no
  // API server runs, when the server's certificate is not trusted, and when `config` names another server.
  virtual Result<std::unique_ptr<http::CuttableTransport>> connect(const api::KubeConfig& config) const = 0;
  // The same with the credentials that `kubeloop up` gives to "admin" or "kubelet-sim".
  virtual std::unique_ptr<http::CuttableTransport> connect_as(const std::string& name) const = 0;

  // `program` is "apiserver", "scheduler" or "controller-manager".
  virtual bool runs(const std::string& program) const = 0;
  virtual scheduler::Scheduler* scheduler() const = 0;  // null while there is none
  // As in VirtualCluster.
  virtual std::uint64_t flow_events() const = 0;
  virtual std::string history_hash() const = 0;
};

}  // namespace kubeloop::simulator
