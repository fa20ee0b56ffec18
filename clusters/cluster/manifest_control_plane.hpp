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

class SimLoop;

class ManifestControlPlane {
 public:
  struct Options {
    std::vector<apiserver::Change> objects;  // of a kubeadm cluster, as a scenario has left them; none: a new cluster
    Duration latency{};                      // between a component and the API server, in one direction
    std::function<void(const std::string&)> on_defect;  // gets the exception that has ended a daemon
  };
  // `kubelets` is the API server's way to them. It and `loop` must outlive this, and this the kubelets.
  ManifestControlPlane(SimLoop& loop, const Env& env, http::Transport& kubelets, Options options);
  ~ManifestControlPlane();

  // Makes these nodes a kubeadm cluster whose static pods start their daemons here.
  void add_to(kubelet_sim::Options& machines) const;
  // Waits for the three daemons and the running kubelets, and adds kubeadm's objects. 504 names what is missing.
  awaitable<Result<void>> wait_until_serving(const kubelet_sim::KubeletSim& kubelets);
  // Call it after the kubelets have stopped.
  awaitable<void> stop();

  // The kubeconfig of `kubeloop up`: the group system:masters, with a certificate that no node has. Its server is the
  // address that nodes use.
  const api::KubeConfig& admin_kubeconfig() const;
  // A client outside the nodes, with these credentials. 400 when they are unusable. A request fails with 503 while no
  // API server runs, when the server's certificate is not trusted, and when `config` names another server.
  Result<std::unique_ptr<http::CuttableTransport>> connect(const api::KubeConfig& config) const;
  // The same with the credentials that `kubeloop up` gives to "admin" or "kubelet-sim".
  std::unique_ptr<http::CuttableTransport> connect_as(const std::string& name) const;

  // `program` is "apiserver", "scheduler" or "controller-manager".
  bool runs(const std::string& program) const;
  scheduler::Scheduler* scheduler() const;  // null while there is none
  // As in VirtualCluster.
  std::uint64_t flow_events() const;
  std::string history_hash() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kubeloop::simulator
