// Computes when a finished Job expires, and deletes it then.
#include "controller-manager/controllers/ttl-after-finished/reconciler.hpp"

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::controller_manager {

std::optional<WallTime> expiry_of(const api::Job& job) {
  if (!job.spec.ttlSecondsAfterFinished || !job.metadata.deletionTimestamp.empty()) return std::nullopt;
  for (const auto& condition : job.status.conditions) {
    bool is_end = condition.type == "Complete" || condition.type == "Failed";
    if (!is_end || condition.status != "True") continue;
    auto finished = api::parse_time(condition.lastTransitionTime);
    if (!finished) return std::nullopt;
    return *finished + std::chrono::seconds(*job.spec.ttlSecondsAfterFinished);
  }
  return std::nullopt;
}

std::unique_ptr<Controller> make_ttl_after_finished(const ControllerContext& context) {
  const PlanController::Setup setup{"ttl_jobs_to_delete", "", context.options.concurrent_ttl_after_finished_syncs};
  return plan_each(context, setup, context.informers.jobs, [](const api::Job& job, WallTime now) -> Effects {
    const auto expiry = expiry_of(job);
    if (!expiry) return {};
    // The deletion is for this revision only, so it fails if the TTL has been raised meanwhile.
    return Effects()
        .remove_after(*expiry - now, api::kJobs, job.metadata, {{"propagationPolicy", "Foreground"}})
        .because(Reason("ttl-passed").with("seconds", *job.spec.ttlSecondsAfterFinished));
  });
}

}  // namespace kubeloop::controller_manager
