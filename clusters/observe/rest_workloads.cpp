// Checker "workload-status": at rest, the status of workloads agrees with their pods.
#include <fmt/core.h>

#include <algorithm>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"

namespace kubeloop::simulator {
namespace {

struct PodCounts {
  std::int64_t active = 0, ready = 0, terminating = 0;
};

PodCounts count_pods(const RestState& state, const std::string& owner_uid) {
  PodCounts out;
  auto it = state.pods_of.find(owner_uid);
  if (it == state.pods_of.end()) return out;
  for (const auto* pod : it->second) {
    if (is_active(*pod)) {
      ++out.active;
      if (is_ready(*pod)) ++out.ready;
    } else if (!pod->is_terminal()) {
      ++out.terminating;
    }
  }
  return out;
}

std::string title(std::string_view resource, const api::ObjectMeta& metadata) {
  return fmt::format("{}/{}/{}", resource, metadata.namespace_, metadata.name);
}

bool job_has_ended(const api::Job& job) {
  return std::ranges::any_of(job.status.conditions, [](const api::Condition& condition) {
    return (condition.type == "Complete" || condition.type == "Failed") && condition.status == "True";
  });
}

class RestWorkloads final : public Checker {
 public:
  std::string_view name() const override { return "workload-status"; }
  std::string_view rule() const override {
    return "at rest, the status of a workload has the correct numbers of pods and the latest "
           "observedGeneration; a Job has no uncounted pods";
  }
  void check_rest(const RestState& state) override;

 private:
  void check_replica_set(const RestState& state, const api::ReplicaSet& set, std::string_view resource);
  void check_deployment(const RestState& state, const api::Deployment& deployment);
  void check_stateful_set(const RestState& state, const api::StatefulSet& set);
  void check_daemon_set(const RestState& state, const api::DaemonSet& set);
  void check_job(const RestState& state, const api::Job& job);
  // Reports a violation when the status has another value for `what` than was counted.
  void compare(const RestState& state, const std::string& object, std::string_view what, std::int64_t reported,
               std::int64_t counted);
};

void RestWorkloads::compare(const RestState& state, const std::string& object, std::string_view what,
                            std::int64_t reported, std::int64_t counted) {
  if (reported == counted) return;
  report_violation(fmt::format("{} says {} is {}, it is {}", object, what, reported, counted), 0, state.at);
}

void RestWorkloads::check_rest(const RestState& state) {
  for (const auto& set : state.replica_sets) check_replica_set(state, set, "replicasets.apps");
  for (const auto& one : state.replication_controllers)
    check_replica_set(state, one.as_replica_set(), "replicationcontrollers");
  for (const auto& set : state.stateful_sets) check_stateful_set(state, set);
  for (const auto& set : state.daemon_sets) check_daemon_set(state, set);
  for (const auto& deployment : state.deployments) check_deployment(state, deployment);
  for (const auto& job : state.jobs) check_job(state, job);
}

void RestWorkloads::check_replica_set(const RestState& state, const api::ReplicaSet& set, std::string_view resource) {
  if (!set.metadata.deletionTimestamp.empty()) return;
  auto object = title(resource, set.metadata);
  auto counts = count_pods(state, set.metadata.uid);
  compare(state, object, "observedGeneration", set.status.observedGeneration, set.metadata.generation);
  compare(state, object, "replicas", set.status.replicas, counts.active);
  compare(state, object, "readyReplicas", set.status.readyReplicas, counts.ready);
  if (set.spec.minReadySeconds == 0) {
    compare(state, object, "availableReplicas", set.status.availableReplicas, counts.ready);
  }
}

// A Deployment's counts are the sums over its ReplicaSets (source: deployment/sync.go, calculateStatus).
void RestWorkloads::check_deployment(const RestState& state, const api::Deployment& deployment) {
  if (!deployment.metadata.deletionTimestamp.empty()) return;
  auto object = title("deployments.apps", deployment.metadata);
  std::int64_t replicas = 0, ready = 0, available = 0;
  for (const auto& set : state.replica_sets) {
    const auto* owner = api::controller_of(set.metadata);
    if (!owner || owner->uid != deployment.metadata.uid) continue;
    replicas += set.status.replicas;
    ready += set.status.readyReplicas;
    available += set.status.availableReplicas;
  }
  const auto& status = deployment.status;
  compare(state, object, "observedGeneration", status.observedGeneration, deployment.metadata.generation);
  compare(state, object, "replicas", status.replicas, replicas);
  compare(state, object, "readyReplicas", status.readyReplicas, ready);
  compare(state, object, "availableReplicas", status.availableReplicas, available);
}

void RestWorkloads::check_stateful_set(const RestState& state, const api::StatefulSet& set) {
  auto object = title("statefulsets.apps", set.metadata);
  auto counts = count_pods(state, set.metadata.uid);
  compare(state, object, "observedGeneration", set.status.observedGeneration, set.metadata.generation);
  // Unlike a ReplicaSet, it also counts the pods that are being deleted.
  if (counts.terminating == 0) compare(state, object, "readyReplicas", set.status.readyReplicas, counts.ready);
}

void RestWorkloads::check_daemon_set(const RestState& state, const api::DaemonSet& set) {
  if (!set.metadata.deletionTimestamp.empty()) return;
  auto object = title("daemonsets.apps", set.metadata);
  auto counts = count_pods(state, set.metadata.uid);
  const auto& status = set.status;
  compare(state, object, "observedGeneration", status.observedGeneration, set.metadata.generation);
  // It counts nodes, and a node may have two pods until a rollout has ended.
  if (counts.terminating > 0 || status.numberMisscheduled > 0 ||
      status.updatedNumberScheduled < status.currentNumberScheduled)
    return;
  compare(state, object, "numberReady", status.numberReady, counts.ready);
}

void RestWorkloads::check_job(const RestState& state, const api::Job& job) {
  bool is_managed_here = job.spec.managedBy.empty() || job.spec.managedBy == "kubernetes.io/job-controller";
  if (!is_managed_here || !job.metadata.deletionTimestamp.empty()) return;
  auto object = title("jobs.batch", job.metadata);
  auto counts = count_pods(state, job.metadata.uid);
  bool has_ended = job_has_ended(job);
  compare(state, object, "active", job.status.active, has_ended ? 0 : counts.active);
  if (!has_ended && job.status.ready) compare(state, object, "ready", *job.status.ready, counts.ready);
  const auto& uncounted = job.status.uncountedTerminatedPods;
  auto left = static_cast<std::int64_t>(uncounted.succeeded.size() + uncounted.failed.size());
  compare(state, object, "the number of its uncounted pods", left, 0);
}

}  // namespace

std::unique_ptr<Checker> make_rest_workloads() {
  return std::make_unique<RestWorkloads>();
}

}  // namespace kubeloop::simulator
