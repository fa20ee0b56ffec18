// Computes how the sizes of a Deployment's ReplicaSets change: one step of a rollout from the old template to the
// current one, or rescaling all sets when spec.replicas changes. Pure: the functions modify `replicas` in the
// SetStates. Source: rolling.go, recreate.go and sync.go in Kubernetes' deployment controller, and deployment_util.
#pragma once

#include "controller-manager/controllers/deployment/set_state.hpp"

namespace kubeloop::controller_manager {

// The size that the current set should have now: as large as maxSurge allows, at most the wanted size. Source:
// NewRSNewReplicas.
std::int64_t current_set_size(const api::Deployment& deployment, const SetStates& sets);

// Changes the set's size and its size annotations; does nothing if it already has that size.
void scale_set(SetState& set, std::int64_t size, const api::Deployment& deployment, const api::Reason& reason);

enum class RolloutStep {
  kNone,  // nothing to scale
  kScaled,
  kOutdated,  // an old set's status reports more available pods than its spec allows: wait for its update
};
// One step of a rolling update: resizes the current set; if it already has its size, scales down old sets, unhealthy
// replicas first, while enough pods stay available.
RolloutStep roll_one_step(const api::Deployment& deployment, SetStates& sets);

// The first step of Recreate: scales all old sets to 0. Returns whether any of them had replicas.
bool scale_down_old_sets(const api::Deployment& deployment, SetStates& sets);
// Whether any pod of an old set has not ended yet.
bool are_old_pods_running(const SetStates& sets);

// Old sets to delete: those beyond revisionHistoryLimit that have no pods, lowest revisions first.
std::vector<const SetState*> sets_to_remove(const api::Deployment& deployment, const SetStates& sets);

// Whether spec.replicas has changed: a set with replicas was last scaled for another size of the deployment. Source:
// isScalingEvent.
bool is_scaling_event(const api::Deployment& deployment, const SetStates& sets);

// Rescales all sets for a new spec.replicas. A single set with replicas (or the latest) gets the wanted size. With
// several, the old ones are scaled to 0 if the current one is complete; otherwise each gets its share of the wanted
// size plus surge, and the largest gets the remainder. Source: scale and GetReplicaSetProportion.
void scale_sets(const api::Deployment& deployment, SetStates& sets);

}  // namespace kubeloop::controller_manager
