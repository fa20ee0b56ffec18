// A Deployment's ReplicaSets as the planning functions see and change them (SetState), with their revision and size
// annotations and the limits of a rolling update. Plain data and pure functions. The difference between a SetState
// before and after planning is what the reconciler writes.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/reason.hpp"
#include "libs/api/views/workload.hpp"

namespace kubeloop::controller_manager {

struct SetState {
  std::string name, uid;
  std::string created;    // creationTimestamp; "" if it has not been created yet
  std::string template_;  // canonical_template() of its template
  std::int64_t generation = 0;
  std::int64_t replicas = 0;  // spec.replicas
  std::int64_t min_ready_seconds = 0;
  std::int64_t pods_not_ended = 0;  // including terminating pods
  bool is_deleting = false;
  api::StringMap annotations;
  api::ReplicaSetStatus status;
  api::Reason reason;  // of a planned change of `replicas`
};

// The ReplicaSets of one deployment.
struct SetStates {
  std::vector<SetState> old;        // oldest first
  std::optional<SetState> current;  // the one with the deployment's current template

  // The current set comes last, as in Kubernetes.
  std::vector<SetState*> all() {
    std::vector<SetState*> result;
    for (auto& set : old) result.push_back(&set);
    if (current) result.push_back(&*current);
    return result;
  }
  std::vector<const SetState*> all() const {
    std::vector<const SetState*> result;
    for (const auto& set : old) result.push_back(&set);
    if (current) result.push_back(&*current);
    return result;
  }
  // The sum of spec.replicas.
  std::int64_t total() const {
    std::int64_t sum = 0;
    for (const auto* set : all()) sum += set->replicas;
    return sum;
  }
};

// Orders by creation time, then by name.
inline bool is_older(const SetState& a, const SetState& b) {
  // A set that has yet to be created is the youngest.
  if (a.created.empty() != b.created.empty()) return !a.created.empty();
  return a.created != b.created ? a.created < b.created : a.name < b.name;
}

// spec.replicas, or its default of 1.
inline std::int64_t wanted_replicas(const api::Deployment& deployment) {
  return deployment.spec.replicas.value_or(1);
}

// By how many pods a rolling update may exceed the wanted number, and how many may be unavailable.
struct RolloutLimits {
  std::int64_t surge = 0;
  std::int64_t unavailable = 0;
};

// Resolves maxSurge (rounded up) and maxUnavailable (rounded down); if both are 0, one pod may be unavailable. Both are
// 0 for strategies other than RollingUpdate; a malformed value counts as 0. Source: ResolveFenceposts, MaxSurge and
// MaxUnavailable in Kubernetes' deployment_util.
RolloutLimits rollout_limits(const api::Deployment& deployment);

// Any strategy other than Recreate is a rolling update.
bool is_rolling_update(const api::Deployment& deployment);

inline constexpr const char* kRevision = "deployment.kubernetes.io/revision";
inline constexpr const char* kRevisionHistory = "deployment.kubernetes.io/revision-history";
inline constexpr const char* kDesiredReplicas = "deployment.kubernetes.io/desired-replicas";
inline constexpr const char* kMaxReplicas = "deployment.kubernetes.io/max-replicas";

// The annotation's value as an integer; no value if it is missing or malformed.
std::optional<std::int64_t> number_in(const api::StringMap& annotations, const char* key);

// The highest revision of the sets; 0 if none has one.
std::int64_t highest_revision(const std::vector<SetState>& sets);

// Copies the deployment's annotations to its current set, except kubectl's and those that the controller itself writes,
// and raises the set's revision to `revision`; the previous revision is appended to its history. Source:
// SetNewReplicaSetAnnotations in Kubernetes' deployment_util.
void set_revision_annotations(SetState& set, const api::Deployment& deployment, std::int64_t revision);

// Records for which size of the deployment the set was scaled. Source: SetReplicasAnnotations in Kubernetes'
// deployment_util.
void set_size_annotations(SetState& set, const api::Deployment& deployment);

}  // namespace kubeloop::controller_manager
