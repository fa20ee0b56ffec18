// Ends the pods of one running node when its machine is short of memory or disk, when it shuts down, and when they
// write more than they may. Knows the node's health, which its conditions and the admission of pods depend on.
#pragma once
#include "kubelet-sim/kubelet/node/node_context.hpp"
#include "kubelet-sim/kubelet/node/node_health.hpp"
#include "kubelet-sim/kubelet/node/node_pods.hpp"

namespace kubeloop::kubelet_sim {

class Evictions {
 public:
  Evictions(NodeContext& context, NodePods& pods) : context_(context), pods_(pods) {}

  // Takes the newest annotations of the node. Begins to act when they say that the machine is in trouble.
  void on_node(const api::Node& node);
  // Takes a pod that is new on the node. Begins to measure scratch space if the pod has a limit for it.
  void on_new_pod(const api::Pod& pod);
  void set_network_plugin(bool is_there) {
    has_network_plugin_ = is_there;
    update_health();
  }
  const NodeHealth& health() const { return health_; }

 private:
  std::optional<Shortage> shortage() const;
  awaitable<void> relieve();
  awaitable<void> measure_scratch_space();
  awaitable<void> shut_down(Duration total);
  bool evict_one(const Shortage& shortage);
  void end_pods(bool are_critical, Duration grace);
  void update_health();

  NodeContext& context_;
  NodePods& pods_;
  MachineState machine_;
  NodeHealth health_;
  Instant memory_pressure_until_{}, disk_pressure_until_{};  // it lasts a while after the shortage
  bool is_relieving_ = false, is_measuring_ = false, has_network_plugin_ = true;
};

}  // namespace kubeloop::kubelet_sim
