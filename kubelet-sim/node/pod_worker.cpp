// Runs the state machine of one pod turn by turn, carries out its actions, and retries what the API server refused.
#include "kubelet-sim/node/pod_worker.hpp"

#include <nlohmann/json.hpp>

#include "kubelet-sim/lifecycle/lifecycle.hpp"
#include "kubelet-sim/lifecycle/pod_status.hpp"
#include "kubelet-sim/metrics/usage.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/time.hpp"
#include "libs/base/planted.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The limit for consecutive turns without waiting. No pod needs that many, so reaching it is a bug, which must not
// block the process.
constexpr int kMaxTurnsAtOnce = 1000;

api::ObjectReference reference_to(const api::Pod& pod, const std::string& field_path) {
  api::ObjectReference about;
  about.kind = "Pod";
  about.apiVersion = "v1";
  about.namespace_ = pod.metadata.namespace_;
  about.name = pod.metadata.name;
  about.uid = pod.metadata.uid;
  about.resourceVersion = pod.metadata.resourceVersion;
  about.fieldPath = field_path;
  return about;
}

// People wait for each restart of the control plane, so its pods are looked at more often than a kubelet would.
const Timings& manifest_timings() {
  static const Timings kQuick{.relist = 50ms, .status_retry = 1s, .volume_mount = 10ms, .pod_cleanup = 10ms};
  return kQuick;
}

awaitable<void> post_note(client::ApiClient client, std::string note, client::Cause cause) {
  co_await client.raw("POST", "/kubeloop/v1/flow", "application/json", std::move(note), cause);
}

}  // namespace

PodWorker::PodWorker(NodeContext& context, PodPtr pod, std::optional<Rejection> rejection)
    : context_(context),
      env_(context.env.child(pod->metadata.namespace_ + "/" + pod->metadata.name)),
      pod_(std::move(pod)),
      revision_(pod_->metadata.revision()),
      rejection_(std::move(rejection)),
      state_(context.env.rng.fork(pod_->metadata.uid)) {}

void PodWorker::update(PodPtr pod, std::uint64_t revision) {
  if (pod->metadata.annotations != pod_->metadata.annotations) plan_oom_kills(context_.runtime, *pod, env_.clock.now());
  pod_ = std::move(pod);
  revision_ = revision;
  changed_.notify();
}

void PodWorker::mark_deleted(std::uint64_t revision) {
  is_gone_ = true;
  revision_ = revision;
  changed_.notify();
}

void PodWorker::evict(Eviction eviction) {
  if (!eviction_) eviction_ = std::move(eviction);
  changed_.notify();
}

bool PodWorker::wants_resize() const {
  return std::ranges::any_of(state_.granted, [&](const auto& granted) {
    const auto* container = find_container(*pod_, granted.first);
    return container && container->resources != granted.second;
  });
}

void PodWorker::set_resize_refusal(std::optional<Rejection> refusal) {
  resize_refusal_ = std::move(refusal);
  state_.is_sync_requested = true;
  changed_.notify();
}

bool PodWorker::uses_node_resources() const {
  return !rejection_ && !pod_->is_terminal() && !is_terminal_phase(state_.published.phase);
}

Observation PodWorker::observe(const api::Pod& pod) const {
  Observation observed;
  observed.pod = &pod;
  observed.is_gone = is_gone_;
  observed.runtime = &context_.runtime;
  observed.pod_runtime = &context_.runtime.pod(context_.profile.name, pod);
  observed.objects = &context_.objects;
  observed.node_files = context_.runtime.files_of_node(context_.profile.name);
  observed.node = context_.profile.name;
  observed.host_ip = context_.profile.address;
  observed.rejection = rejection_;
  observed.eviction = eviction_;
  observed.resize_refusal = resize_refusal_;
  observed.timings = context_.runs_manifests() && is_mirror(pod) ? &manifest_timings() : &context_.timings;
  observed.relist_origin = context_.relist_origin;
  observed.now = env_.clock.now();
  observed.wall = env_.clock.wall();
  return observed;
}

awaitable<void> PodWorker::run(std::shared_ptr<PodWorker> self, std::function<void()> on_finished) {
  plan_oom_kills(self->context_.runtime, *self->pod_, self->env_.clock.now());  // for containers that it takes over
  int turns_at_once = 0;
  for (;;) {
    PodPtr pod = self->pod_;
    Observation observed = self->observe(*pod);
    // Our own writes come back as changes, which do not cause the work in progress.
    bool has_cause = self->state_.is_working && self->cause_ != 0;
    std::uint64_t changed_at = std::exchange(self->revision_, 0);
    if (changed_at != 0 && !has_cause) self->cause_ = changed_at;
    client::Cause cause(self->cause_);
    Turn turn = step(self->state_, observed);
    for (auto& action : turn.actions) co_await self->perform(pod, std::move(action), cause);
    if (turn.is_finished) {
      on_finished();
      co_return;
    }
    Instant now = self->env_.clock.now();
    if (turn.wake_at && *turn.wake_at <= now) {
      turns_at_once = now == observed.now ? turns_at_once + 1 : 0;
      if (turns_at_once < kMaxTurnsAtOnce) continue;
      self->env_.log.error("pod {}: its state machine never waits", pod->metadata.uid);
      turn.wake_at = now + self->context_.timings.resync;
    }
    turns_at_once = 0;
    if (!self->state_.is_working) self->cause_ = 0;
    if (turn.wake_at) {
      Instant at = *turn.wake_at;
      co_await self->changed_.wait_until(self->env_, at);
    } else {
      co_await self->changed_.wait();
    }
  }
}

awaitable<void> PodWorker::perform(PodPtr pod, Action action, client::Cause cause) {
  if (auto* draft = std::get_if<EventDraft>(&action)) {
    record_event(draft->type, draft->reason, draft->message, draft->field_path, cause);
  } else if (auto* op = std::get_if<RuntimeOp>(&action)) {
    context_.runtime.apply(context_.profile.name, *pod, *op, env_.clock.now(), env_.clock.wall());
    if (std::holds_alternative<StartContainer>(*op) || std::holds_alternative<ResizeContainer>(*op)) {
      plan_oom_kills(context_.runtime, *pod_, env_.clock.now());
    }
  } else if (auto* steps = std::get_if<ReportSteps>(&action)) {
    post_steps(*steps, cause);
  } else if (auto* patch = std::get_if<PatchStatus>(&action)) {
    co_await env_.faults.reach("before-status-patch");
    co_await write_status(pod, std::move(patch->status), cause);
  } else {
    co_await env_.faults.reach("before-pod-delete");
    co_await remove(pod, cause);
  }
}

awaitable<void> PodWorker::write_status(PodPtr pod, api::PodStatus status, client::Cause cause) {
  if (is_mirror(*pod) && pod->metadata.resourceVersion.empty()) {  // it has no mirror yet
    record_status_written(state_, status, 0);
    co_return;
  }
  std::string body = status_patch(pod->metadata.uid, state_.published, status);
  auto answer = co_await context_.client.patch(api::kPods, pod->metadata.namespace_, pod->metadata.name,
                                               client::PatchType::kStrategicMerge, std::move(body), cause, "status");
  if (answer) {
    auto view = api::decode_view<api::Pod>(*answer);
    record_status_written(state_, status, view ? view->metadata.revision() : 0);
    co_return;
  }
  // 404: the pod is gone, as the watch will report. A 409 may mean a new pod with the same name, or not: retry until
  // the watch decides.
  bool is_settled = answer.error().code == 404;
  if (is_settled || is_planted("kubelet-gives-up-on-status")) {
    record_status_written(state_, status, 0);
    co_return;
  }
  env_.log.warning("status of pod {}/{}: {}", pod->metadata.namespace_, pod->metadata.name, answer.error().message);
  record_status_failure(state_, env_.clock.now(), context_.timings);
}

// Adds what was done to the hub's flow log, in the background and as best effort.
void PodWorker::post_steps(const ReportSteps& report, client::Cause cause) {
  nlohmann::ordered_json note = nlohmann::ordered_json::object();
  note["pod"] = pod_->metadata.namespace_ + "/" + pod_->metadata.name;
  for (const auto& step : report.steps) {
    nlohmann::ordered_json one = nlohmann::ordered_json::object();
    one["at"] = api::format_micro_time(step.at);
    one["step"] = step.text;
    if (const auto& wait = step.back_off) {
      one["back_off"] = {
          {"container", wait->container}, {"delay_us", wait->delay / 1us}, {"left_us", wait->left / 1us}};
    }
    note["steps"].push_back(std::move(one));
  }
  context_.tasks.spawn("steps", post_note(context_.client, note.dump(), cause));
}

awaitable<void> PodWorker::remove(PodPtr pod, client::Cause cause) {
  client::DeleteOptions options(pod->metadata.uid);
  options.grace_seconds = 0;
  auto answer =
      co_await context_.client.remove(api::kPods, pod->metadata.namespace_, pod->metadata.name, options.json(), cause);
  if (answer || client::is_gone(answer.error())) co_return;
  env_.log.warning("delete of pod {}/{}: {}", pod->metadata.namespace_, pod->metadata.name, answer.error().message);
  record_delete_failure(state_, env_.clock.now(), context_.timings);
}

void PodWorker::record_event(std::string type, std::string reason, std::string message, const std::string& field_path,
                             client::Cause cause) {
  if (type == "Warning" && is_mirror(*pod_) && context_.journal) {
    context_.journal(rejection_ ? "Pod admission denied" : "Error syncing pod, skipping",
                     pod_->metadata.namespace_ + "/" + pod_->metadata.name + ": " + reason + ": " + message);
  }
  context_.events.event(reference_to(*pod_, field_path), std::move(type), std::move(reason), std::move(message), cause);
}

}  // namespace kubeloop::kubelet_sim
