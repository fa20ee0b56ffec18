// Runs the state machine of one pod turn by turn, carries out its actions, and retries what the API server refused.
#include "kubelet-sim/kubelet/node/pod_worker.hpp"

#include "kubelet-sim/kubelet/lifecycle/lifecycle.hpp"
#include "kubelet-sim/kubelet/lifecycle/pod_resources.hpp"
#include "kubelet-sim/kubelet/lifecycle/pod_status.hpp"
#include "kubelet-sim/kubelet/node/pod_timer.hpp"
#include "kubelet-sim/runtime/container_usage.hpp"
#include "kubelet-sim/runtime/env_files.hpp"
#include "libs/api/codec/json_writer.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/kubelet_steps.hpp"
#include "libs/api/time.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/planted.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The limit for consecutive turns without waiting. No pod needs that many, so reaching it is a bug, which must not
// block the process.
constexpr int kMaxTurnsAtOnce = 1000;
constexpr Duration kReadRetry = 1s;

// All that is read of the answer to a write.
struct WrittenMetadata {
  std::string resourceVersion;
};
BOOST_DESCRIBE_STRUCT(WrittenMetadata, (), (resourceVersion))
struct WrittenPod {
  WrittenMetadata metadata;
};
BOOST_DESCRIBE_STRUCT(WrittenPod, (), (metadata))

// 0 if the answer cannot be read.
std::uint64_t written_revision(const std::string& answer) {
  const auto view = api::decode_view<WrittenPod>(answer);
  return view ? std::strtoull(view->metadata.resourceVersion.c_str(), nullptr, 10) : 0;
}

bool is_write(const Action& action) {
  return std::holds_alternative<PatchStatus>(action) || std::holds_alternative<DeletePod>(action);
}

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

// Such a volume may get a warning.
bool is_rare_volume(const api::Volume& volume) {
  return !is_projected(volume) && !volume.emptyDir && !volume.hostPath && !volume.nfs &&
         !volume.persistentVolumeClaim && !volume.ephemeral;
}

// After a restart of kubelet-sim, containers run again before their pod's SpecExtras have been read.
void complete_adopted_containers(NodeContext& context, const api::Pod& pod, const PodRuntime& known) {
  for (const auto& [name, records] : known.containers) {
    const api::Container* spec = find_container(pod, name);
    if (!spec || records.empty() || !records.back().inside->files) continue;
    Container& inside = *records.back().inside;
    inside.credentials = credentials_of(pod, *spec, inside.credentials.user, known.extras.get(), &context.objects);
  }
}

awaitable<void> post_note(NodeContext* context, std::string note, client::Cause cause) {
  WriteSlot slot(context->write_slots);
  if (!slot.is_granted()) {
    note.shrink_to_fit();
    co_await slot.wait();
  }
  std::ignore = co_await context->client.raw("POST", "/kubeloop/v1/flow", "application/json", std::move(note), cause);
}

}  // namespace

PodWorker::PodWorker(NodeContext& context, PodPtr pod, std::optional<Rejection> rejection, OnFinished on_finished)
    : context_(context),
      on_finished_(std::move(on_finished)),
      pod_(std::move(pod)),
      revision_(pod_->metadata.revision()),
      state_(context.env.rng.fork(pod_->metadata.uid)) {
  if (rejection) rejection_ = std::move(*rejection);
}

void PodWorker::look_again() {
  has_news_ = true;
  if (changed_) changed_->notify();
  if (std::exchange(has_coroutine_, true)) return;
  context_.tasks.spawn(concatenated({"pod ", pod_->metadata.namespace_, "/", pod_->metadata.name}),
                       run(shared_from_this()));
}

Log PodWorker::log() const {
  return context_.env.log.child(pod_->metadata.namespace_ + "/" + pod_->metadata.name);
}

void PodWorker::update(PodPtr pod, std::uint64_t revision) {
  if (is_ahead_of_watch_ && pod->metadata.revision() < pod_->metadata.revision()) return;
  is_ahead_of_watch_ = false;
  if (pod->metadata.annotations != pod_->metadata.annotations) plan_oom_kills(context_.runtime, *pod, now());
  pod_ = std::move(pod);
  share_statuses(state_, pod_);  // or they would keep the version before
  revision_ = revision;
  look_again();
}

void PodWorker::mark_deleted(std::uint64_t revision) {
  is_gone_ = true;
  revision_ = revision;
  look_again();
}

void PodWorker::evict(Eviction eviction) {
  if (!eviction_) eviction_ = std::move(eviction);
  look_again();
}

bool PodWorker::wants_resize() const {
  if (!state_.granted.empty() && state_.granted_to_pod != pod_->spec.resources) return true;
  return std::ranges::any_of(state_.granted, [&](const auto& granted) {
    const auto* container = find_container(*pod_, granted.first);
    return container && container->resources != granted.second;
  });
}

void PodWorker::set_resize_refusal(std::optional<Rejection> refusal) {
  resize_refusal_ = refusal ? Boxed(std::move(*refusal)) : Boxed<Rejection>();
  before_resize_ =
      resize_refusal_ ? std::make_shared<const api::Pod>(with_granted_resources(*pod_, state_)) : nullptr;
  state_.is_sync_requested = true;
  look_again();
}

bool PodWorker::uses_node_resources() const {
  return !rejection_ && !pod_->is_terminal() && !is_terminal_phase(state_.published->phase);
}

Observation PodWorker::observe() const {
  const api::Pod& pod = *pod_;
  Observation observed;
  observed.pod = &pod;
  observed.is_gone = is_gone_;
  observed.runtime = &context_.runtime;
  observed.pod_runtime = &context_.runtime.follow(context_.profile.name, pod_);
  observed.objects = &context_.objects;
  observed.node_files = context_.node_files;
  observed.node = context_.profile.name;
  observed.host_ip = context_.profile.address;
  if (rejection_) observed.rejection = *rejection_;
  if (eviction_) observed.eviction = *eviction_;
  if (resize_refusal_) observed.resize_refusal = *resize_refusal_;
  observed.features = &context_.features;
  observed.timings = context_.runs_manifests() && is_mirror(pod) ? &manifest_timings() : &context_.timings;
  observed.relist_origin = context_.relist_origin;
  observed.now = now();
  observed.wall = context_.env.clock.wall();
  return observed;
}

// Waits for the API server, as a kubelet that has just started does. If that refuses, the watch's copy must do.
awaitable<void> PodWorker::read_pod() {
  const client::Cause cause;
  while (!is_gone_) {
    auto answer = co_await context_.client.get(api::kPods, pod_->metadata.namespace_, pod_->metadata.name, cause);
    if (answer) {
      auto read = api::decode_view<api::Pod>(*answer);
      if (!read || read->metadata.uid != pod_->metadata.uid) break;
      take_spec_extras(*answer, read->metadata.generation);
      const std::uint64_t revision = read->metadata.revision();
      if (revision <= pod_->metadata.revision()) break;
      update(std::make_shared<const api::Pod>(std::move(*read)), revision);
      is_ahead_of_watch_ = true;
      break;
    }
    if (const int code = answer.error().code(); code >= 400 && code < 500 && code != 429) break;
    co_await sleep_for(context_.env, kReadRetry);
  }
}

// Each answer of the API server has the whole pod, so this costs no request.
void PodWorker::take_spec_extras(const std::string& whole_pod, std::int64_t generation) {
  if (generation <= extras_generation_) return;
  const bool is_first = std::exchange(extras_generation_, generation) < 0;
  PodRuntime& known = context_.runtime.pod(context_.profile.name, *pod_);
  known.extras = read_spec_extras(whole_pod);
  if (is_first && known.extras) complete_adopted_containers(context_, *pod_, known);
}

// A container may start before the first status of its generation has been written. The first turn of a new pod writes
// one, so most pods need a request only if that has failed.
bool PodWorker::needs_spec_extras() const {
  if (extras_generation_ >= pod_->metadata.generation || is_mirror(*pod_)) return false;
  if (has_file_variables(*pod_)) return true;
  if (extras_generation_ >= 0 || (!has_begun_ && pod_->status.startTime.empty())) return false;
  return std::ranges::any_of(pod_->spec.volumes, is_rare_volume) || has_groups_from_image(*pod_);
}

Turn PodWorker::next_turn() {
  has_news_ = false;
  if (!std::exchange(has_begun_, true)) plan_oom_kills(context_.runtime, *pod_, now());  // for what it takes over
  // Our own writes come back as changes, which do not cause the work in progress.
  const bool has_cause = state_.is_working && cause_ != 0;
  const std::uint64_t changed_at = std::exchange(revision_, 0);
  if (changed_at != 0 && !has_cause) cause_ = changed_at;
  return step(state_, observe());
}

awaitable<void> PodWorker::run(std::shared_ptr<PodWorker> self) {
  // Static pods take no slot: the API server, for which the others wait, may be one of them.
  const bool takes_slots = !is_mirror(*self->pod_);
  std::optional<WriteSlot> slot;
  if (takes_slots && !self->has_begun_ && self->pod_->status.startTime.empty()) {
    slot.emplace(self->context_.write_slots, /*is_of_new_pod=*/true);
    if (!slot->is_granted()) co_await slot->wait();
  }
  if (self->is_taken_over_ && !self->has_begun_) co_await self->read_pod();
  int turns_at_once = 0;
  for (;;) {
    if (self->needs_spec_extras()) co_await self->read_pod();
    PodPtr pod = self->pod_;
    const Instant began = self->now();
    Turn turn = self->next_turn();
    client::Cause cause(self->cause_);
    for (auto& action : turn.actions) {
      if (takes_slots && !slot && is_write(action)) {
        slot.emplace(self->context_.write_slots);
        if (!slot->is_granted()) co_await slot->wait();
      }
      co_await self->perform(pod, std::move(action), cause);
    }
    slot.reset();
    if (turn.is_finished) retract_decisions(self->state_, "");
    self->post_decisions(cause);
    if (turn.is_finished) co_return self->on_finished_(*pod);
    const Instant now = self->now();
    if (turn.wake_at && *turn.wake_at <= now) {
      turns_at_once = now == began ? turns_at_once + 1 : 0;
      if (turns_at_once < kMaxTurnsAtOnce) continue;
      self->log().error("pod {}: its state machine never waits", pod->metadata.uid);
      turn.wake_at = now + self->context_.timings.resync;
    }
    turns_at_once = 0;
    if (!self->state_.is_working) self->cause_ = 0;
    if (self->has_news_) continue;
    share_statuses(self->state_, pod);
    if (!turn.wake_at && turn.steady_probes.empty()) break;
    PodTimer timer(self->context_.env.clock, turn, self->changed_.emplace());
    co_await self->changed_->wait();
    self->changed_.reset();
    record_probes_skipped(self->state_, turn.steady_probes);
  }
  self->has_coroutine_ = false;
}

awaitable<void> PodWorker::perform(PodPtr pod, Action action, client::Cause cause) {
  if (auto* draft = std::get_if<EventDraft>(&action)) {
    record_event(draft->type, draft->reason, draft->message, draft->field_path, cause);
  } else if (auto* op = std::get_if<RuntimeOp>(&action)) {
    context_.runtime.apply(context_.profile.name, *pod, *op, now(), context_.env.clock.wall());
    if (std::holds_alternative<StartContainer>(*op) || std::holds_alternative<ResizeContainer>(*op) ||
        std::holds_alternative<ResizePod>(*op)) {
      plan_oom_kills(context_.runtime, *pod_, now());
    }
  } else if (auto* steps = std::get_if<ReportSteps>(&action)) {
    if (!context_.skips_normal_events) post_steps(*steps, cause);
  } else if (auto* patch = std::get_if<PatchStatus>(&action)) {
    co_await context_.env.faults.reach("before-status-patch");
    co_await write_status(pod, std::move(patch->status), cause);
  } else {
    co_await context_.env.faults.reach("before-pod-delete");
    co_await remove(pod, cause);
  }
}

awaitable<void> PodWorker::write_status(PodPtr pod, StatusPtr status, client::Cause cause) {
  if (is_mirror(*pod) && pod->metadata.resourceVersion.empty()) {  // it has no mirror yet
    record_status_written(state_, status, 0);
    co_return;
  }
  std::string body = status_patch(pod->metadata.uid, *state_.published, *status);
  auto answer = co_await context_.client.patch(api::kPods, pod->metadata.namespace_, pod->metadata.name,
                                               client::PatchType::kStrategicMerge, std::move(body), cause, "status");
  if (answer) {
    record_status_written(state_, status, written_revision(*answer));
    take_spec_extras(*answer, pod->metadata.generation);
    co_return;
  }
  // 404: the pod is gone, as the watch will report. A 409 may mean a new pod with the same name, or not: retry until
  // the watch decides.
  bool is_settled = answer.error().code() == 404;
  if (is_settled || is_planted("kubelet-gives-up-on-status")) {
    record_status_written(state_, status, 0);
    co_return;
  }
  log().warning("status of pod {}/{}: {}", pod->metadata.namespace_, pod->metadata.name, answer.error().message());
  record_status_failure(state_, now(), context_.timings);
}

// Adds what was done to the hub's flow log, in the background and as best effort. With its names in ascending order,
// the hub need not parse the note.
void PodWorker::post_steps(const ReportSteps& report, client::Cause cause) {
  api::JsonWriter note;
  note.object().member("pod", pod_->metadata.namespace_ + "/" + pod_->metadata.name).name("steps").list();
  for (const auto& step : report.steps) {
    note.object().member("at", api::format_micro_time(step.at));
    if (const auto& wait = step.back_off) {
      note.name("back_off").object().member("container", wait->container);
      note.member("delay_us", wait->delay / 1us).member("left_us", wait->left / 1us).end();
    }
    if (!step.detail.empty()) note.member("detail", step.detail);
    note.member("name", step.name);
    if (step.reason) note.name("reason").raw(step.reason.text());
    if (!step.signal.empty()) note.member("signal", step.signal);
    const auto* known = api::find_kubelet_step(step.name);
    must_hold(known != nullptr, "a kubelet notes only the steps of the table");
    note.member("step", fmt::format(fmt::runtime(known->noted), "", step.subject, step.detail, "", step.signal));
    if (!step.subject.empty()) note.member("subject", step.subject);
    note.end();
  }
  context_.tasks.spawn("steps", post_note(&context_, note.end().end().take(), cause));
}

// A static pod without a mirror is no object that a decision could be about.
void PodWorker::post_decisions(client::Cause cause) {
  if (!std::exchange(state_.has_new_decisions, false)) return;
  const bool has_object = !pod_->metadata.resourceVersion.empty();
  context_.decide(identity_of(*pod_), has_object ? state_.decisions : std::vector<api::Decision>(), cause);
}

awaitable<void> PodWorker::remove(PodPtr pod, client::Cause cause) {
  client::DeleteOptions options(pod->metadata.uid);
  options.grace_seconds = 0;
  auto answer =
      co_await context_.client.remove(api::kPods, pod->metadata.namespace_, pod->metadata.name, options.json(), cause);
  if (answer || client::is_gone(answer.error())) co_return;
  log().warning("delete of pod {}/{}: {}", pod->metadata.namespace_, pod->metadata.name, answer.error().message());
  record_delete_failure(state_, now(), context_.timings);
}

void PodWorker::record_event(std::string type, std::string reason, std::string message, const std::string& field_path,
                             client::Cause cause) {
  if (type == "Normal" && context_.skips_normal_events) return;
  if (type == "Warning" && is_mirror(*pod_) && context_.journal) {
    context_.journal(rejection_ ? "Pod admission denied" : "Error syncing pod, skipping",
                     pod_->metadata.namespace_ + "/" + pod_->metadata.name + ": " + reason + ": " + message);
  }
  context_.events.event(reference_to(*pod_, field_path), std::move(type), std::move(reason), std::move(message), cause);
}

}  // namespace kubeloop::kubelet_sim
