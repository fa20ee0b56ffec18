// What kubelet-sim has in addition when its cluster is made as kubeadm does it: the control plane, the first files of
// each node, and the copies of all files on the host.
#pragma once
#include <optional>
#include <string>

#include "kubelet-sim/programs/console/machine.hpp"
#include "kubelet-sim/programs/control-plane/patient_transport.hpp"
#include "kubelet-sim/programs/control-plane/saved_disks.hpp"

namespace kubeloop::kubelet_sim {

struct KubeadmOptions {
  kubeadm::ClusterPlan plan;
  std::shared_ptr<DaemonHost> host;  // null: the static pods of the control plane only stand for it
  std::string disks_folder;          // "": files are not kept
};

// The options for the cluster in that folder. `programs` is the folder of the daemons.
Result<KubeadmOptions> local_kubeadm_options(const std::string& folder, const std::string& programs, int api_port,
                                             int kubelet_port);

class KubeadmCluster {
 public:
  KubeadmCluster(const Env& env, http::Transport& hub, KubeadmOptions options);

  // Gives the node the files that it had, or else those of a node that kubeadm has just set up.
  void install(Machine& machine);
  // Gives the volumes of claims the files that they had. From then on they are saved too.
  void restore_claims(Runtime& runtime, const ReferencedObjects& objects);
  // `runtime` must outlive the coroutine.
  awaitable<void> keep_saving(Runtime* runtime);
  // Returns the number of bytes written.
  std::size_t save(Runtime& runtime);

  ControlPlane plane;
  PatientTransport transport;

 private:
  bool restore(const std::string& name, File& root);

  const Env& env_;
  std::optional<SavedDisks> disks_;
  std::vector<std::string> nodes_;
  std::set<std::string> damaged_;  // files that are left as they are
  bool has_claims_ = false;
};

}  // namespace kubeloop::kubelet_sim
