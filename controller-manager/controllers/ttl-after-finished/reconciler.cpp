// Computes when a finished Job expires, waits until then, reads the Job again and deletes it.
#include "controller-manager/controllers/ttl-after-finished/reconciler.hpp"

#include "controller-manager/object_writes.hpp"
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

TtlAfterFinished::TtlAfterFinished(ControllerContext context)
    : context_(std::move(context)), queue_(context_.env.child("queue")) {
  context_.informers.jobs.add_handler([this](const auto&, const auto& after, std::uint64_t revision) {
    if (after && expiry_of(*after)) queue_.add(client::key_of(*after), revision);
  });
}

std::vector<std::pair<std::string, const client::WorkQueue*>> TtlAfterFinished::queues() const {
  return {{"ttl_jobs_to_delete", &queue_}};
}

awaitable<void> TtlAfterFinished::run() {
  co_await context_.informers.jobs.wait_until_synced();
  co_await run_workers(context_, queue_, *this, context_.options.concurrent_ttl_after_finished_syncs);
}

awaitable<Result<client::ReconcileResult>> TtlAfterFinished::reconcile(std::string name, client::Cause cause) {
  auto job = context_.informers.jobs.find(name);
  auto expiry = job ? expiry_of(*job) : std::nullopt;
  if (!expiry) co_return client::ReconcileResult();
  client::ReconcileResult later;
  WallTime now = context_.env.clock.wall();
  if (*expiry > now) {
    later.requeue_after = *expiry - now;
    co_return later;
  }
  // The TTL may have been raised in the meantime: check the live object.
  const auto& metadata = job->metadata;
  auto text = co_await context_.client.get(api::kJobs, metadata.namespace_, metadata.name, cause);
  if (!text && text.error().code == 404) co_return client::ReconcileResult();
  if (!text) co_return failure(std::move(text.error()));
  auto live = api::decode_view<api::Job>(*text);
  if (!live) co_return failure(std::move(live.error()));
  auto live_expiry = expiry_of(*live);
  if (!live_expiry || live->metadata.uid != metadata.uid) co_return client::ReconcileResult();
  if (*live_expiry > now) {
    later.requeue_after = *live_expiry - now;
    co_return later;
  }
  client::DeleteOptions options;
  options.propagation_policy = "Foreground";
  auto removed = co_await remove_object(context_.client, api::kJobs, metadata, cause, options);
  if (!removed) co_return failure(std::move(removed.error()));
  co_return client::ReconcileResult();
}

}  // namespace kubeloop::controller_manager
