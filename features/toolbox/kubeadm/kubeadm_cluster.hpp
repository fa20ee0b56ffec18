// What kubelet-sim has in addition when its cluster is made as kubeadm does it: the control plane, and the first
// files of each node.
#pragma once
#include <optional>
#include <string>

#include "features/toolbox/console/machine.hpp"
#include "kubelet-sim/patient_transport.hpp"

namespace kubeloop::kubelet_sim {

struct KubeadmOptions {
  kubeadm::ClusterPlan plan;
  std::shared_ptr<DaemonHost> host;  // null: the static pods of the control plane only stand for it
  FollowTrust follow_trust;          // may be null
};

// The options for the cluster in that folder. `programs` is the folder of the daemons.
Result<KubeadmOptions> local_kubeadm_options(const std::string& folder, const std::string& programs, int api_port,
                                             int kubelet_port, bool is_lab);

class KubeadmCluster {
 public:
  KubeadmCluster(const Env& env, http::Transport& hub, KubeadmOptions options);

  // Gives the node the files of one that kubeadm has just set up.
  void install(Machine& machine);
  // Gives it the images of the add-ons and of its static pods.
  static void add_images(Machine& machine);

  ControlPlane plane;
  PatientTransport transport;

 private:
  const Env& env_;
};

}  // namespace kubeloop::kubelet_sim
