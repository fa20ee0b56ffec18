// The ReplicaSet controller: keeps the wanted number of pods, adopts matching pods without a controller, and releases
// its pods that no longer match. Expectations prevent it from creating too many pods when its watch is late. A second
// instance does the same for ReplicationControllers. Source: Kubernetes' replica_set controller.
#pragma once
#include <map>
#include <set>
#include <string>

#include "controller-manager/controller.hpp"
#include "controller-manager/controllers/replicaset/pod_tally.hpp"
#include "controller-manager/expectations.hpp"
#include "libs/client/event_recorder.hpp"
#include "libs/client/work_queue.hpp"

namespace kubeloop::controller_manager {

class ReplicaSets : public Controller, private client::Reconciler {
 public:
  explicit ReplicaSets(ControllerContext context, api::Resource kind = api::kReplicaSets);

  awaitable<void> run() override;
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const override;

 private:
  using SetPtr = client::Informer<api::ReplicaSet>::Ptr;
  using PodPtr = OwnedPods::Ptr;

  // The combined results of the pod writes of one sync.
  struct Outcome {
    std::int64_t failures = 0;
    std::optional<Status> first_failure;
  };
  struct Known {
    std::string key;
    PodTally tally;
  };

  bool has_replica_sets() const { return kind_.kind == api::kReplicaSets.kind; }
  SetPtr find_set(const std::string& key) const;
  void on_set_change(const SetPtr& before, const SetPtr& after, client::Cause cause);
  void on_pod_change(const PodPtr& before, const PodPtr& after, client::Cause cause);
  void on_owned_pod_change(const api::OwnerReference& owner, const PodPtr& before, const PodPtr& after,
                           client::Cause cause);
  void on_orphan_change(const PodPtr& before, const PodPtr& after, client::Cause cause);
  void forget(const api::ReplicaSet& set);
  // The set's tally, created if necessary. Null if the selector is invalid.
  PodTally* tally_of(const api::ReplicaSet& set);

  awaitable<Result<client::ReconcileResult>> reconcile(std::string name, client::Cause cause) override;
  // Adopts and releases the pods that the tally lists.
  awaitable<Result<void>> claim(SetPtr set, client::Cause cause);
  // Creates or deletes pods, within the limit for one sync.
  awaitable<Result<void>> manage_replicas(SetPtr set, std::int64_t active, client::Cause cause);
  awaitable<Result<void>> create_pods(SetPtr set, std::int64_t count, client::Cause cause);
  awaitable<void> create_pod(SetPtr set, std::shared_ptr<const std::string> body, std::shared_ptr<Outcome> outcome,
                             client::Cause cause);
  awaitable<Result<void>> delete_pods(SetPtr set, std::size_t count, client::Cause cause);
  awaitable<void> delete_pod(SetPtr set, PodPtr pod, std::shared_ptr<Outcome> outcome, client::Cause cause);
  std::map<std::string, std::int64_t> neighbours_of(const api::ReplicaSet& set) const;
  awaitable<Result<void>> write_status(SetPtr set, ReplicaCounts counts, std::optional<Status> error,
                                       client::Cause cause);
  client::ReconcileResult plan_requeue(const std::string& uid) const;

  ControllerContext context_;
  api::Resource kind_;
  std::map<std::string, SetPtr> sets_;  // by "namespace/name"
  client::EventRecorder events_;
  client::WorkQueue queue_;
  Expectations expectations_;                                  // by uid
  OwnWrites status_writes_;                                    // by uid
  std::map<std::string, Known> known_;                         // by uid
  std::map<std::string, std::set<std::string>> by_namespace_;  // uids of the entries of known_
};

struct ReplicationControllers final : ReplicaSets {
  explicit ReplicationControllers(ControllerContext context)
      : ReplicaSets(std::move(context), api::kReplicationControllers) {}
};

}  // namespace kubeloop::controller_manager
