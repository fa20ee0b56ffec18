// The loop that controllers share: takes an object from the work queue, plans what to write, and writes it.
#include "controller-manager/plan_controller.hpp"

#include "controller-manager/object_writes.hpp"

namespace kubeloop::controller_manager {

bool has_kubelet(const api::Node& node) {
  return node.metadata.annotations.contains("volumes.kubernetes.io/controller-managed-attach-detach");
}

PlanController::PlanController(ControllerContext context, Setup setup)
    : context_(std::move(context)),
      informers_(context_.informers),
      queue_(context_.env.child("queue"), setup.retry),
      events_(context_.env.child("events"), context_.tasks, context_.client, setup.event_source, ""),
      setup_(setup) {
  if (!setup.is_add_on) return;
  informers_.nodes.add_handler([this](const auto&, const auto& after, std::uint64_t) {
    if (after && has_kubelet(*after)) kubelet_seen_.notify();
  });
  prerequisites_.push_back([this] { return kubelet_seen_.wait(); });
}

std::vector<std::pair<std::string, const client::WorkQueue*>> PlanController::queues() const {
  return {{setup_.queue, &queue_}};
}

awaitable<void> PlanController::run() {
  for (const auto& wait : prerequisites_) co_await wait();
  co_await run_workers(context_, queue_, *this, setup_.workers);
}

Effects PlanController::plan(const std::string&) {
  return {};
}

awaitable<Result<Effects>> PlanController::ask_and_plan(std::string key, client::Cause) {
  co_return plan(key);
}

awaitable<Result<client::ReconcileResult>> PlanController::reconcile(std::string key, client::Cause cause) {
  auto effects = co_await ask_and_plan(key, cause);
  if (!effects) co_return failure(std::move(effects.error()));
  client::ReconcileResult result;
  result.requeue_after = effects->again_after;
  if (effects->absent && !effects->writes.empty()) {
    auto confirmed = co_await confirm(*effects->absent, cause);
    if (!confirmed) co_return failure(std::move(confirmed.error()));
  }
  for (const auto& write : effects->writes) {
    const char* type = write.method == "PATCH" ? "application/merge-patch+json" : "application/json";
    auto answer = co_await context_.client.raw(write.method, write.path, type, write.body, cause);
    if (answer) continue;
    const Status& refusal = answer.error();
    if (refusal.code == 404 || is_namespace_terminating(refusal)) co_return result;
    if (auto event = effects->on_refusal; event && refusal.code != 409) {
      event->message += refusal.message;
      record(key, {*event}, cause);
    }
    co_return failure(refusal);
  }
  if (!effects->writes.empty()) last_events_.erase(key);
  record(key, effects->events, cause);
  co_return result;
}

awaitable<Result<void>> PlanController::confirm(Effects::Absent absent, client::Cause cause) {
  auto live = view_of_answer<api::AnyObject>(co_await context_.client.raw("GET", absent.path, "", "", cause));
  if (!live && live.error().code != 404) co_return failure(std::move(live.error()));
  if (live && (absent.uid.empty() || absent.uid == live->metadata.uid))
    co_return failure(409, "Conflict", "the informer has not seen " + absent.path + " yet");
  co_return Result<void>();
}

// Kubernetes repeats its events at every sync. We record them once, so that nothing is written while nothing changes.
void PlanController::record(const std::string& key, const std::vector<Effects::Event>& events, client::Cause cause) {
  std::string text;
  for (const auto& event : events) text += event.about.uid + event.message;
  if (events.empty()) {
    last_events_.erase(key);
  } else if (std::exchange(last_events_[key], text) != text) {
    for (const auto& event : events) events_.event(event.about, event.type, event.reason, event.message, cause);
  }
}

}  // namespace kubeloop::controller_manager
