// Binds a pod in the background: reserves its room, waits for its volumes and devices, and posts the binding.
#include <fmt/core.h>

#include <utility>

#include "libs/base/planted.hpp"
#include "scheduler/extenders/extender_round.hpp"
#include "scheduler/run_plugins.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::scheduler {

// A pod that has been assigned a node but whose binding the hub has not answered yet.
struct Scheduler::Binding {
  QueuedPtr queued;
  std::string node;
  CycleState state;
  Reservation reservation;
  client::Cause cause;
};

void Scheduler::assume_and_bind(QueuedPtr queued, Verdict verdict, client::Cause cause) {
  auto binding = std::make_shared<Binding>();
  binding->queued = std::move(queued);
  binding->node = std::move(verdict.node);
  binding->state = std::move(verdict.state);
  binding->cause = cause;
  const auto& pod = binding->queued->pod;
  binding->reservation = cache_.assume(pod, binding->node);
  queue_.note_placed(pod, binding->node, env_.clock.now());

  auto status = run_reserve_and_permit(*binding->queued->profile, binding->state, *pod, binding->node);
  if (status.is_success()) {
    cache_.assume_plans(pod->uid(), binding->state);
    queue_.done(pod->uid());
    spawn_write("bind", bind(std::move(binding)));
    return;
  }
  run_unreserve(*binding->queued->profile, binding->state, *pod, binding->node);
  binding->reservation.release();
  FailureStatus failure;
  failure.reason = status.is_rejected() ? kReasonUnschedulable : kReasonSchedulerError;
  failure.message = status.is_rejected() ? late_rejection_message(status) : status.message();
  failure.is_nomination_cleared = true;
  Diagnosis diagnosis;
  diagnosis.add_rejector(status);
  binding->queued->unschedulable_plugins = std::move(diagnosis.unschedulable_plugins);
  binding->queued->pending_plugins = std::move(diagnosis.pending_plugins);
  fail_attempt(binding->queued, std::move(failure), cause);
}

awaitable<Result<void>> Scheduler::prepare_binding(std::shared_ptr<Binding> binding, const PreBindPlugin* plugin) {
  const PodInfo& pod = *binding->queued->pod;
  for (auto& write : plugin->pre_bind(binding->state, pod, binding->node)) {
    auto done = co_await send(std::move(write), binding->cause);
    if (!done) co_return std::unexpected(done.error());
  }
  const Instant written = env_.clock.now();
  bool is_announced = false;
  while (true) {
    cache_.set_time(env_.clock.wall());
    const auto status =
        plugin->progress(binding->state, cache_.snapshot(&queue_.nominator()), env_.clock.now() - written);
    if (status.is_success()) co_return Result<void>();
    if (status.code != PluginStatus::Code::kPending) co_return failure(500, "InternalError", status.message());
    if (!status.reasons.empty() && !std::exchange(is_announced, true)) {
      events_.write(PodEvent(*pod.pod, "Normal", "BindingConditionsPending", "Scheduling", status.message()),
                    binding->cause);
    }
    // Pods that wait for minutes must not use up the limit of writes.
    ++idle_bindings_;
    wake_.notify();
    co_await sleep_for(env_, plugin->poll_period(status));
    --idle_bindings_;
    if (!present_version(pod)) co_return failure(404, "NotFound", "pod does not exist any more");
  }
}

awaitable<void> Scheduler::bind(std::shared_ptr<Binding> binding) {
  const PodInfo& pod = *binding->queued->pod;
  const Profile& profile = *binding->queued->profile;
  for (const auto& entry : profile.pre_bind) {
    auto prepared = co_await prepare_binding(binding, entry.point);
    if (prepared) continue;
    auto error = prepared.error();
    error.message() = fmt::format("running PreBind plugin \"{}\": {}", entry.plugin->name(), error.message());
    fail_binding(*binding, error);
    co_return;
  }
  co_await env_.faults.reach("before-bind");
  auto bound = co_await send_binding(binding);
  co_await env_.faults.reach("after-bind");
  bool is_bound = bound.has_value();
  if (!is_bound && bound.error().code() >= 500) is_bound = co_await is_bound_after_all(binding);
  if (!is_bound) co_return fail_binding(*binding, bound.error());
  binding->reservation.commit();
  const Instant now = env_.clock.now();
  metrics_.count_attempt(profile.scheduler_name, "scheduled", now - binding->queued->attempt_began);
  metrics_.count_scheduled_pod(binding->queued->attempts, now - *binding->queued->first_attempt_began);
  PodEvent event(*pod.pod, "Normal", "Scheduled", "Binding",
                 fmt::format("Successfully assigned {} to {}", pod.key, binding->node));
  events_.write(event, binding->cause);
  env_.log.info("{} goes to {}", pod.key, binding->node);
}

awaitable<Result<void>> Scheduler::send_binding(std::shared_ptr<Binding> binding) {
  const PodInfo& pod = *binding->queued->pod;
  if (const auto* binder = ExtenderRound(options_.extenders, pod).binder()) {
    // The LeaderFence guards only requests to the hub.
    if (!is_leading()) co_return failure(503, "ServiceUnavailable", "the scheduler has lost its lease");
    ExtenderCall call(*binder, ExtenderCall::Verb::kBind, pod.pod);
    call.nodes.push_back(binding->node);
    auto answer = co_await extenders_.send(std::move(call));
    if (answer) co_return Result<void>();
    if (!binder->ignorable) co_return failure(answer.error());
  }
  for (const auto& entry : binding->queued->profile->bind) {
    auto write = entry.point->bind(pod, binding->node);
    if (!write) continue;
    auto answer = co_await send(std::move(*write), binding->cause);
    if (answer) co_return Result<void>();
    answer.error().message() =
        fmt::format("running Bind plugin \"{}\": {}", entry.plugin->name(), answer.error().message());
    co_return failure(answer.error());
  }
  co_return failure(500, "InternalError", "no Bind plugin binds this pod");
}

// Perhaps only the answer to the binding was lost. Until that is known, the pod's room must not go to another pod.
awaitable<bool> Scheduler::is_bound_after_all(std::shared_ptr<Binding> binding) {
  constexpr int kMaxTries = 10;
  const auto& meta = binding->queued->pod->pod->metadata;
  for (int tries = 0; tries < kMaxTries; ++tries) {
    const auto answer = co_await client_.get(api::kPods, meta.namespace_, meta.name, binding->cause);
    const auto pod = answer ? api::decode_view<api::Pod>(*answer) : std::unexpected(answer.error());
    if (pod) co_return pod->metadata.uid == meta.uid && pod->spec.nodeName == binding->node;
    if (pod.error().code() == 404) break;
    co_await sleep_for(env_, std::chrono::seconds(1));
  }
  co_return false;
}

void Scheduler::fail_binding(Binding& binding, const Status& error) {
  auto queued = binding.queued;
  env_.log.warning("{} was not bound to {}: {}", queued->pod->key, binding.node, error.message());
  run_unreserve(*queued->profile, binding.state, *queued->pod, binding.node);
  for (const auto& entry : queued->profile->pre_bind) {
    for (auto& write : entry.point->undo(binding.state, *queued->pod)) {
      spawn_write("undo", send_and_forget(std::move(write), binding.cause));
    }
  }
  if (is_planted("scheduler-keeps-room-of-failed-binding")) binding.reservation.commit();
  binding.reservation.release();
  queue_.move_all(departure_of(queued->pod, 0), env_.clock.now());
  FailureStatus failure;
  failure.reason = kReasonSchedulerError;
  failure.message = error.message();
  failure.is_nomination_cleared = true;
  fail_attempt(queued, std::move(failure), binding.cause);
}

}  // namespace kubeloop::scheduler
