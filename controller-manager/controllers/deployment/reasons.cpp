// Collects the values that decide a rollout.
#include "controller-manager/controllers/deployment/reasons.hpp"

namespace kubeloop::controller_manager {

api::Reason deployment_size_reason(const api::Deployment& deployment) {
  return api::Reason("deployment-size").with("wants", wanted_replicas(deployment));
}

api::Reason growth_reason(const api::Deployment& deployment, const SetStates& sets) {
  const std::int64_t size = sets.current ? sets.current->replicas : 0;
  if (sets.total() == size || size > wanted_replicas(deployment)) return deployment_size_reason(deployment);
  const std::int64_t surge = rollout_limits(deployment).surge;
  return api::Reason("surge")
      .with("total", sets.total())
      .with("maxSurge", surge)
      .with("most", wanted_replicas(deployment) + surge);
}

api::Reason availability_reason(const api::Deployment& deployment, std::int64_t available) {
  const std::int64_t unavailable = rollout_limits(deployment).unavailable;
  return api::Reason("availability")
      .with("available", available)
      .with("maxUnavailable", unavailable)
      .with("required", wanted_replicas(deployment) - unavailable);
}

api::Reason rollout_wait(const api::Deployment& deployment, const SetStates& sets) {
  if (deployment.spec.paused) return api::Reason("waits-paused");
  if (!is_rolling_update(deployment)) {
    std::int64_t left = 0;
    for (const auto& set : sets.old) left += set.pods_not_ended;
    return left > 0 ? api::Reason("waits-recreate") : api::Reason();
  }
  if (!sets.current || sets.total() == sets.current->replicas) return {};
  const std::int64_t missing = sets.current->replicas - sets.current->status.availableReplicas;
  if (missing <= 0) return {};
  std::int64_t available = 0;
  for (const auto* set : sets.all()) available += set->status.availableReplicas;
  api::Reason reason("waits-rollout");
  reason.with("missing", missing)
      .with("set", sets.current->name)
      .with("down", availability_reason(deployment, available));
  if (sets.current->replicas < wanted_replicas(deployment)) reason.with("up", growth_reason(deployment, sets));
  return reason;
}

}  // namespace kubeloop::controller_manager
