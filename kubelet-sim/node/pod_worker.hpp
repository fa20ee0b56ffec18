// The worker of one pod: passes observations to the state machine (lifecycle/lifecycle.hpp) and carries out its
// actions: events, status writes, runtime operations and the final deletion. One coroutine, owned by the node's
// TaskGroup; it ends when the pod is gone and cleaned up.
#pragma once
#include <functional>
#include <memory>
#include <optional>

#include "kubelet-sim/lifecycle/lifecycle.hpp"
#include "kubelet-sim/node/node_context.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

class PodWorker {
 public:
  using PodPtr = std::shared_ptr<const api::Pod>;

  // `context` must outlive the worker's coroutine. `rejection`: why the node refuses the pod, if it does.
  PodWorker(NodeContext& context, PodPtr pod, std::optional<Rejection> rejection);

  // Reports that the pod changed at `revision`.
  void update(PodPtr pod, std::uint64_t revision);
  // Reports that the pod object was deleted: its containers are stopped.
  void mark_deleted(std::uint64_t revision);

  // Calls `on_finished` at the very end.
  static awaitable<void> run(std::shared_ptr<PodWorker> self, std::function<void()> on_finished);

  // The node ends the pod. Only the first reason counts.
  void evict(Eviction eviction);
  // Something has changed in the pod's containers.
  void look_again() { changed_.notify(); }
  // Whether its spec asks for other resources than it was granted.
  bool wants_resize() const;
  // Says whether the node can give the resources that the spec asks for now.
  void set_resize_refusal(std::optional<Rejection> refusal);

  // Records an event about the pod.
  void record_event(std::string type, std::string reason, std::string message, const std::string& field_path = "",
                    client::Cause cause = client::Cause());

  const PodPtr& pod() const { return pod_; }
  bool is_evicted() const { return eviction_.has_value(); }
  bool is_deleted() const { return is_gone_; }
  // Whether its requests count against the node's resources: it is admitted and has not ended.
  bool uses_node_resources() const;

 private:
  Observation observe(const api::Pod& pod) const;
  awaitable<void> perform(PodPtr pod, Action action, client::Cause cause);
  awaitable<void> write_status(PodPtr pod, api::PodStatus status, client::Cause cause);
  awaitable<void> remove(PodPtr pod, client::Cause cause);
  void post_steps(const ReportSteps& report, client::Cause cause);

  NodeContext& context_;
  Env env_;
  PodPtr pod_;
  bool is_gone_ = false;
  std::uint64_t revision_ = 0;  // of the newest change that the worker has not taken yet; 0: none
  std::uint64_t cause_ = 0;     // of the change that caused the work in progress; 0: a timer did
  std::optional<Rejection> rejection_, resize_refusal_;
  std::optional<Eviction> eviction_;
  PodState state_;
  Signal changed_;
};

}  // namespace kubeloop::kubelet_sim
