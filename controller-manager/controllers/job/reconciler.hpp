// The job controller: runs pods until enough have succeeded or too many have failed. Each ended pod is counted exactly
// once, even across restarts: its finalizer is removed only when its uid is in the job's status. Pod changes are
// batched for one second. Source: Kubernetes' job controller.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>

#include "controller-manager/controller.hpp"
#include "controller-manager/controllers/job/plan.hpp"
#include "controller-manager/controllers/job/tracking.hpp"
#include "controller-manager/expectations.hpp"
#include "libs/client/event_recorder.hpp"
#include "libs/client/work_queue.hpp"

namespace kubeloop::controller_manager {

class Jobs final : public Controller, private client::Reconciler {
 public:
  explicit Jobs(ControllerContext context);

  awaitable<void> run() override;
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const override;

 private:
  using PodPtr = OwnedPods::Ptr;
  using SyncResult = Result<client::ReconcileResult>;

  // Removes the finalizer of pods that no job will count.
  struct OrphanReconciler final : client::Reconciler {
    explicit OrphanReconciler(Jobs& j) : jobs(j) {}
    awaitable<SyncResult> reconcile(std::string name, client::Cause cause) override {
      return jobs.reconcile_orphan(std::move(name), cause);
    }
    Jobs& jobs;
  };
  // The combined results of the pod writes of one sync.
  struct Outcome : ChangeOutcome {
    std::optional<Status> first_failure;
    bool is_refused = false;  // a creation failed: start no further batch
  };

  void on_job_change(const JobPtr& before, const JobPtr& after, client::Cause cause);
  void on_pod_change(const PodPtr& before, const PodPtr& after, client::Cause cause);
  void on_orphan_change(const PodPtr& before, const PodPtr& after, client::Cause cause);
  void forget(const api::Job& job);
  // The job that controls the pod, or null.
  JobPtr job_of(const api::Pod& pod) const;

  awaitable<SyncResult> reconcile(std::string name, client::Cause cause) override;
  awaitable<SyncResult> reconcile_orphan(std::string name, client::Cause cause);
  // Asks the hub for the job's pods, so that the next sync waits until the informer shows them all.
  awaitable<Result<void>> find_unconfirmed_pods(JobPtr job);
  // Adopts and releases pods according to the selector; returns the job's pods.
  awaitable<Result<JobPods>> claim(JobPtr job, client::Cause cause);
  awaitable<Result<void>> adopt_pods(JobPtr job, std::set<std::string> keys, client::Cause cause);
  awaitable<Result<void>> release_pod(PodPtr pod, std::string job_uid, client::Cause cause);

  awaitable<void> apply_pod_changes(std::shared_ptr<const Assessment> assessment, PodChanges changes,
                                    std::shared_ptr<Outcome> outcome, client::Cause cause);
  awaitable<void> create_pod(std::shared_ptr<const Assessment> assessment, std::optional<std::int64_t> index,
                             std::shared_ptr<Outcome> outcome, client::Cause cause);
  awaitable<void> delete_pod(JobPtr job, PodPtr pod, bool must_untrack, std::shared_ptr<Outcome> outcome,
                             client::Cause cause);
  // Writes the status twice and removes finalizers in between; see tracking.hpp.
  awaitable<Result<void>> track(std::shared_ptr<const Assessment> assessment, Tracking tracking, PodBackoff backoff,
                                client::Cause cause);
  awaitable<Result<std::string>> write_status(JobPtr job, api::JobStatus status, std::string resource_version,
                                              client::Cause cause);
  // Removes the pod's finalizer. Succeeds if the pod is gone.
  awaitable<Result<void>> untrack_pod(PodPtr pod, client::Cause cause);
  awaitable<void> untrack_one(PodPtr pod, std::set<std::string>* tracked, std::optional<Status>* first_failure,
                              client::Cause cause);
  void record_suspension_event(const api::Job& job, const Tracking& tracking, client::Cause cause);
  void record_end_event(const api::Job& job, const Tracking& tracking, client::Cause cause);

  ControllerContext context_;
  client::EventRecorder events_;
  client::WorkQueue queue_;    // of jobs
  client::WorkQueue orphans_;  // of pods
  OrphanReconciler orphan_reconciler_;
  OwnWrites job_writes_, pod_writes_;                       // by the job's uid
  std::map<std::string, PodBackoff> backoffs_;              // by the job's uid
  std::map<std::string, std::set<std::string>> adoptable_;  // by the job's uid: keys of pods that it may adopt
  std::set<std::string> unconfirmed_;  // uids of jobs for which a pod may have been created in spite of an error
  std::set<std::string> untracked_;    // uids of pods whose finalizer was removed but is still shown by the informer
};

}  // namespace kubeloop::controller_manager
