// Registers the node, reports its status and records its events. The Lease is renewed in node_lease.cpp.
#include "kubelet-sim/kubelet/node/node_agent.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/kubelet/node/device_driver.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kStatusAttempts = 5;  // nodeStatusUpdateRetry

}  // namespace

NodeAgent::NodeAgent(Env env, const NodeProfile& profile, const Timings& timings, Runtime& runtime,
                     const ReferencedObjects& objects, const client::ApiClient& process_client, WriteSlots write_slots,
                     NodePods::LastSeen& last_seen)
    : context_(std::move(env), profile, timings, runtime, objects, process_client, std::move(write_slots)),
      pods_(context_, last_seen),
      evictions_(context_, pods_),
      static_pods_(context_, pods_),
      images_(runtime.follow_images(profile.name)) {}

void NodeAgent::start(bool is_resumed, bool is_booting) {
  started_at_ = context_.env.clock.now();
  context_.tasks.spawn("node " + context_.profile.name, run(is_resumed));
  static_pods_.start(is_booting);
}

void NodeAgent::on_pod(const NodePods::PodPtr& before, const NodePods::PodPtr& after, std::uint64_t revision) {
  if (is_mirror(after ? *after : *before)) {
    static_pods_.on_mirror(before, after, revision);
  } else {
    pods_.on_change(before, after, revision);
    if (after && !before) evictions_.on_new_pod(*after);
  }
}

void NodeAgent::on_node(NodePtr node) {
  if (node && node_ && node->metadata.uid == node_->metadata.uid &&
      node->metadata.revision() < node_->metadata.revision()) {
    return;  // the response to our own write was newer
  }
  node_ = std::move(node);
  pods_.set_node(node_);
  static_pods_.set_node(node_);
  const bool was_shutting_down = evictions_.health().is_shutting_down;
  if (node_) evictions_.on_node(*node_);
  // Until the scheduler knows, it would bind one replacement after the other to this node, which rejects them.
  if (was_ready_ && !was_shutting_down && evictions_.health().is_shutting_down)
    context_.tasks.spawn("status at shutdown", sync_status());
}

// Updates the node from the response to one of our writes.
void NodeAgent::update_node(const std::string& body) {
  auto view = api::decode_view<api::Node>(body);
  // Keep the one from the watch if it is the same, since that is in memory anyway.
  if (view && !(node_ && node_->metadata.resourceVersion == view->metadata.resourceVersion))
    on_node(std::make_shared<const api::Node>(std::move(*view)));
}

awaitable<void> NodeAgent::run(bool is_resumed) {
  co_await register_node();
  has_reported_ = true;
  if (node_ && !context_.profile.devices.empty()) {
    context_.tasks.spawn("devices", publish_devices(&context_, node_->metadata.uid));
  }
  if (!is_resumed) {
    event("Starting", "Starting kubelet.");
    for (const char* reason : {"NodeHasSufficientMemory", "NodeHasNoDiskPressure", "NodeHasSufficientPID"}) {
      event(reason, "Node " + context_.profile.name + " status is now: " + reason);
    }
    event("NodeAllocatableEnforced", "Updated Node Allocatable limit across pods");
  }
  context_.tasks.spawn("lease " + context_.profile.name, keep_lease());
  co_await keep_status();
}

awaitable<void> NodeAgent::register_node() {
  Duration delay = context_.timings.registration_retry_first;
  for (;;) {
    bool is_registered = co_await try_register();
    if (is_registered) co_return;
    co_await sleep_for(context_.env, delay);
    delay = std::min(delay * 2, context_.timings.registration_retry_last);
  }
}

awaitable<bool> NodeAgent::try_register() {
  // A kubelet may not give its node labels such as node-role.kubernetes.io/worker. kubelet-sim then does it under its
  // own name, as the installer of a real cluster would.
  auto installer = context_.client.as({.actor = context_.client.identity().actor});
  const auto& name = context_.profile.name;
  if (!context_.profile.is_adopted) {
    auto& clock = context_.env.clock;
    std::string body = node_object(context_.profile, images_, clock.now(), clock.wall());
    auto created = co_await context_.client.create(api::kNodes, "", body, client::Cause());
    if (!created && created.error().code() == 403)
      created = co_await installer.create(api::kNodes, "", body, client::Cause());
    if (created) {
      reported_facts_ = node_facts(context_.profile, images_, clock.now());
      update_node(*created);
      co_return true;
    }
    if (created.error().code() != 409) {
      context_.env.log.warning("cannot register node {}: {}", name, created.error().message());
      co_return false;
    }
  }
  auto found = co_await context_.client.get(api::kNodes, "", name, client::Cause());
  if (!found) co_return false;
  update_node(*found);
  if (!node_) co_return false;
  std::string missing = node_labels_patch(context_.profile, *node_);
  if (missing.empty()) co_return true;
  client::Cause cause(node_->metadata.revision());
  auto patched = co_await context_.client.patch(api::kNodes, "", name, client::PatchType::kStrategicMerge, missing,
                                                cause, "status");
  if (!patched && patched.error().code() == 403) {
    patched =
        co_await installer.patch(api::kNodes, "", name, client::PatchType::kStrategicMerge, missing, cause, "status");
  }
  if (patched) update_node(*patched);
  co_return patched.has_value();
}

// Sends the first status, with a backoff if that fails. Then checks it once per period, at an offset of the node's own.
awaitable<void> NodeAgent::keep_status() {
  const auto& timings = context_.timings;
  for (Duration delay = timings.node_ready_check; !was_ready_;) {
    Instant next = context_.env.clock.now() + delay;
    if (context_.env.clock.now() - started_at_ >= timings.runtime_startup) {
      co_await sync_status();
      delay = std::min(delay * 2, timings.node_status_update);
    }
    co_await sleep_until(context_.env, next);
  }
  auto period_ms = std::chrono::duration_cast<std::chrono::milliseconds>(timings.node_status_update).count();
  Rng rng = context_.env.rng.fork("status");
  Instant next =
      context_.env.clock.now() + std::chrono::milliseconds(rng.below(static_cast<std::uint64_t>(period_ms) + 1));
  IdleTicks ticks(context_.env.clock, timings.node_status_update, [this] { return !needs_status_sync(); },
                  {[this] { return status_is_settled_until(); },
                   [this](const SkippedRings& checks) { skip_reports_among(checks); }});
  for (;;) {
    next = co_await ticks.sleep_from(next);
    co_await sync_status();
    next = std::max(next + timings.node_status_update, context_.env.clock.now());
  }
}

// False if nothing has changed since the last check found nothing to report, and no report is due.
bool NodeAgent::needs_status_sync() {
  record_schedulable_event();
  const bool is_settled = node_ && node_ == settled_node_ && count_present_images() == settled_images_ &&
                          evictions_.health() == settled_health_;
  if (!is_settled) return true;
  const Instant now = context_.env.clock.now();
  if (now - reported_at_ < context_.timings.node_status_report) return false;
  return !skip_report(now);
}

Instant NodeAgent::status_is_settled_until() const {
  const bool can_skip = report_ != nullptr && report_->can_skip();
  Instant until = can_skip ? Instant::max() : reported_at_ + context_.timings.node_status_report;
  std::size_t present = 0;
  for (const auto& [name, image] : images_) {
    const bool is_present = image.present_from <= context_.env.clock.now();
    present += is_present ? 1 : 0;
    if (!is_present) until = std::min(until, image.present_from);
  }
  return present == settled_images_ ? until : Instant::min();
}

// A report is made at the first check at which it is due.
void NodeAgent::skip_reports_among(const SkippedRings& checks) {
  const Duration period = context_.timings.node_status_update;
  const Instant due = std::max(reported_at_ + context_.timings.node_status_report,
                               checks.next - (period * checks.count));
  if (due > checks.last) return;
  const Instant first = checks.last - (period * ((checks.last - due) / period));
  const Duration apart = context_.timings.node_status_report + report_->round_trip();
  const Duration stride = period * std::max<std::int64_t>(1, (apart + period - Duration(1)) / period);
  skip_report(first + (stride * ((checks.last - first) / stride)));
}

bool NodeAgent::skip_report(Instant due) {
  if (report_ == nullptr || !report_->skip(context_.env.clock.wall_at(due))) return false;
  reported_at_ = due + report_->round_trip();
  return true;
}

// Computes the status. Sends it when more than the heartbeat times changed, or when a report is due.
awaitable<void> NodeAgent::sync_status() {
  auto& clock = context_.env.clock;
  record_schedulable_event();
  auto images = count_present_images();
  const NodeHealth health = evictions_.health();
  co_await sync_allocatable();
  co_await sync_served_at();
  for (int attempt = 0; attempt < kStatusAttempts; ++attempt) {
    std::vector<api::Condition> before;
    if (node_) before = node_->status.conditions;
    auto conditions = node_conditions(before, not_ready_message(health), health, clock.wall());
    if (facts_.empty() || images != facts_images_) {
      facts_ = node_facts(context_.profile, images_, clock.now());
      facts_.shrink_to_fit();
      facts_images_ = images;
    }
    std::string facts = facts_;
    bool has_changed = facts != reported_facts_ || have_conditions_changed(before, conditions);
    bool is_report_due = clock.now() - reported_at_ >= context_.timings.node_status_report;
    if (was_ready_ && !has_changed && (!is_report_due || skip_report(clock.now()))) {
      settled_node_ = node_;
      settled_images_ = images;
      settled_health_ = health;
      co_return;
    }
    const Instant began = clock.now();
    if (report_ != nullptr) report_->note_sending(has_changed);
    auto sent = co_await send_status(conditions, facts);
    if (sent) {
      if (report_ != nullptr) report_->note_success(clock.now() - began);
      record_condition_events(before, conditions);
      was_ready_ = true;
      reported_at_ = clock.now();
      co_return;
    }
    if (sent.error().code() != 409) {
      context_.env.log.warning("status of node {}: {}", context_.profile.name, sent.error().message());
      co_return;
    }
  }
}

awaitable<void> NodeAgent::sync_allocatable() {
  if (!node_) co_return;
  auto advertised = advertised_resources(context_.profile, *node_);
  if (advertised == advertised_) co_return;
  std::string body = allocatable_patch(advertised_, advertised);
  const auto answer =
      co_await context_.client.patch(api::kNodes, "", context_.profile.name, client::PatchType::kStrategicMerge,
                                     std::move(body), client::Cause(), "status");
  if (!answer) co_return;  // the next change of the node, or the next report, tries again
  advertised_ = std::move(advertised);
  update_node(*answer);
}

// A Node that is restored from a backup has the address of an earlier kubelet-sim.
awaitable<void> NodeAgent::sync_served_at() {
  const std::string& served_at = context_.profile.served_at;
  if (!node_ || served_at.empty()) co_return;
  const auto known = node_->metadata.annotations.find(kServedAtAnnotation);
  if (known != node_->metadata.annotations.end() && known->second == served_at) co_return;
  std::string body = fmt::format(R"({{"metadata":{{"annotations":{{"{}":"{}"}}}}}})", kServedAtAnnotation, served_at);
  const auto response =
      co_await context_.client.patch(api::kNodes, "", context_.profile.name, client::PatchType::kStrategicMerge,
                                     std::move(body), client::Cause(), "status");
  if (response) update_node(*response);  // otherwise the next report tries again
}

// Images are never removed, so their number identifies the set.
std::size_t NodeAgent::count_present_images() const {
  Instant now = context_.env.clock.now();
  std::size_t count = 0;
  for (const auto& [name, image] : images_) {
    count += image.present_from <= now ? 1 : 0;
  }
  return count;
}

awaitable<Result<void>> NodeAgent::send_status(const std::vector<api::Condition>& conditions,
                                               const std::string& facts) {
  std::string body = node_status_patch(reported_facts_, facts, conditions);
  std::string reported = facts;
  auto answer =
      co_await context_.client.patch(api::kNodes, "", context_.profile.name, client::PatchType::kStrategicMerge,
                                     std::move(body), client::Cause(), "status");
  if (!answer) co_return std::unexpected(std::move(answer.error()));
  reported_facts_ = std::move(reported);
  update_node(*answer);
  co_return Result<void>();
}

void NodeAgent::record_condition_events(const std::vector<api::Condition>& before,
                                        const std::vector<api::Condition>& after) {
  for (const auto& condition : after) {
    const auto* old = api::find_condition(before, condition.type);
    if (!old || old->status == condition.status) continue;
    std::string reason = condition.type == "Ready"
                             ? (condition.status == "True" ? "NodeReady" : "NodeNotReady")
                             : "Node" + condition.reason.str().substr(std::string("Kubelet").size());
    event(reason, "Node " + context_.profile.name + " status is now: " + reason);
  }
}

void NodeAgent::record_schedulable_event() {
  if (!node_ || node_->spec.unschedulable == is_cordoned_) return;
  is_cordoned_ = node_->spec.unschedulable;
  std::string reason = is_cordoned_ ? "NodeNotSchedulable" : "NodeSchedulable";
  event(reason, "Node " + context_.profile.name + " status is now: " + reason);
}

// Node events use the node's name as uid, as the kubelet does: kubectl describe searches for both.
void NodeAgent::event(std::string reason, std::string message) {
  if (context_.skips_normal_events) return;
  api::ObjectReference about;
  about.kind = "Node";
  about.name = context_.profile.name;
  about.uid = context_.profile.name;
  context_.events.event(about, "Normal", std::move(reason), std::move(message), client::Cause());
}

}  // namespace kubeloop::kubelet_sim
