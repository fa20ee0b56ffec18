// Checks all nodes periodically, and updates the conditions, taints and pods of those that stopped or resumed
// reporting.
#include "controller-manager/controllers/node-lifecycle/reconciler.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "controller-manager/object_writes.hpp"
#include "controller-manager/references.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr Duration kZonePoll = std::chrono::milliseconds(100);
constexpr std::string_view kLeaseNamespace = "kube-node-lease";

}  // namespace

NodeLifecycle::NodeLifecycle(ControllerContext context)
    : context_(std::move(context)),
      events_(context_.env.child("events"), context_.tasks, context_.client, "node-controller", ""),
      node_queue_(context_.env.child("node-queue")),
      pod_queue_(context_.env.child("pod-queue")),
      node_marks_(*this),
      new_pods_(*this) {
  context_.informers.nodes.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    auto& watched = watched_[(after ? after : before)->metadata.name];
    watched.node = after;
    if (!after) return;
    node_queue_.add(after->metadata.name, revision);
    // Update the health now, so that the grace period starts when the change arrives and not at the next check.
    if (watched.health) update_health(*after, watched);
  });
  context_.informers.node_leases.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    const auto& metadata = (after ? after : before)->metadata;
    if (metadata.namespace_ != kLeaseNamespace) return;
    auto& watched = watched_[metadata.name];
    watched.lease = after;
    if (after && watched.node && watched.health) {
      note_renewal(*watched.health, after->spec.renewTime, context_.env.clock.wall());
    }
  });
  context_.informers.pods.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    if (!after || after->spec.nodeName.empty()) return;
    if (!before || before->spec.nodeName != after->spec.nodeName) pod_queue_.add(client::key_of(*after), revision);
  });
}

std::vector<std::pair<std::string, const client::WorkQueue*>> NodeLifecycle::queues() const {
  return {{"node_lifecycle_controller", &node_queue_}, {"node_lifecycle_controller_pods", &pod_queue_}};
}

awaitable<void> NodeLifecycle::run() {
  co_await context_.informers.nodes.wait_until_synced();
  co_await context_.informers.pods.wait_until_synced();
  co_await context_.informers.node_leases.wait_until_synced();
  context_.tasks.spawn("node marks", client::run_reconciler(context_.env, node_queue_, node_marks_));
  context_.tasks.spawn("new pods", client::run_reconciler(context_.env, pod_queue_, new_pods_));
  context_.tasks.spawn("no-execute taints", taint_nodes());
  co_await monitor();
}

awaitable<void> NodeLifecycle::monitor() {
  while (true) {
    update_known_nodes(context_.informers.nodes.objects());
    std::vector<NodePtr> nodes;
    nodes.reserve(known_.size());
    for (const auto& [name, node] : known_) nodes.push_back(node);
    std::map<std::string, ZoneCount> counts;
    for (const auto& node : nodes) {
      auto& watched = watched_[node->metadata.name];
      if (is_settled(node, watched)) {
        if (watched.is_counted) ++counts[watched.zone].ready;
      } else {
        co_await check_node(node, &counts);
      }
    }
    co_await handle_disruption(std::move(counts));
    zones_changed_.notify();
    co_await sleep_for(context_.env, context_.options.node_monitor_period);
  }
}

// Whether check_node() would do nothing but count the node: it is ready, alive, and nothing has to be reverted.
bool NodeLifecycle::is_settled(const NodePtr& node, Watched& watched) {
  if (watched.derived_from != node) {
    watched.derived_from = node;
    bool is_tainted = !node->spec.taints.empty() && current_no_execute(*node) != NoExecute::kNone;
    watched.is_healthy = ready_status(*node) == "True" && !is_tainted;
    watched.is_counted = is_counted(*node);
    watched.zone = api::zone_key(*node);
  }
  const bool is_fresh = watched.health && context_.env.clock.wall() <= watched.health->fresh_until;
  if ((!is_fresh && update_health(*node, watched)) || !watched.is_healthy) return false;
  return unmarked_.empty() && std::ranges::all_of(zones_, [](const auto& zone) { return zone.second.is_empty(); });
}

// Records events for added and removed nodes since the last check and forgets the removed ones.
void NodeLifecycle::update_known_nodes(const std::map<std::string, NodePtr>& nodes) {
  auto is_same = [](const auto& old, const auto& now) {
    return old.second == now.second || (old.first == now.first && old.second->metadata.uid == now.second->metadata.uid);
  };
  if (std::ranges::equal(known_, nodes, is_same)) {  // the usual case
    auto now = nodes.begin();
    for (auto& [name, node] : known_) node = (now++)->second;
    return;
  }
  for (const auto& [name, node] : nodes) {
    auto it = known_.find(name);
    if (it != known_.end() && it->second->metadata.uid == node->metadata.uid) continue;
    events_.event(reference_to(*node), "Normal", "RegisteredNode",
                  fmt::format("Node {} event: Registered Node {} in Controller", name, name),
                  node->metadata.revision());
  }
  for (const auto& [name, node] : known_) {
    auto it = nodes.find(name);
    if (it != nodes.end() && it->second->metadata.uid == node->metadata.uid) continue;
    events_.event(reference_to(*node), "Normal", "RemovingNode",
                  fmt::format("Node {} event: Removing Node {} from Controller", name, name), client::Cause());
    watched_[name].health.reset();
    unmarked_.erase(name);
    zone(api::zone_key(*node)).remove(name);
  }
  known_ = nodes;
}

// Updates what is known about the node's heartbeats. Returns whether the node is stale.
bool NodeLifecycle::update_health(const api::Node& node, Watched& watched) {
  const auto& options = context_.options;
  GracePeriods grace{options.node_monitor_grace_period, options.node_startup_grace_period};
  static const std::string kNever;
  const auto& renewed = watched.lease ? watched.lease->spec.renewTime : kNever;
  auto verdict = judge_health(std::move(watched.health), node, renewed, context_.env.clock.wall(), grace);
  watched.health = std::move(verdict.health);
  return verdict.is_stale;
}

awaitable<void> NodeLifecycle::check_node(NodePtr node, std::map<std::string, ZoneCount>* counts) {
  std::string name = node->metadata.name;
  std::string before = ready_status(*node);
  bool was_posted = api::find_condition(node->status.conditions, "Ready") != nullptr;
  NodeOutcome outcome;
  outcome.ready = before;
  bool is_stale = update_health(*node);
  if (is_stale && !unknown_conditions(*node).empty()) {
    auto is_still_stale = [this](const api::Node& live) { return update_health(live); };
    auto written = co_await write_unknown(context_.env, context_.client, name, is_still_stale);
    if (!written) {
      // Decide nothing now. If only the answer was lost, the next check sees no change, but must still mark the pods.
      if (before == "True") unmarked_.insert(name);
      context_.env.log.warning("node {}: {}", name, written.error().message);
      co_return;
    }
    outcome = *written;
  }
  if (is_counted(*node)) {
    auto& count = (*counts)[api::zone_key(*node)];
    ++(outcome.ready == "True" ? count.ready : count.not_ready);
  }
  if (!was_posted && outcome.revision == 0) co_return;  // still within its startup grace period
  co_await plan_eviction(node, outcome.ready);
  co_await handle_not_ready(node, before, outcome);
}

// `ready` is the status of the Ready condition after this check.
awaitable<void> NodeLifecycle::plan_eviction(NodePtr node, std::string ready) {
  if (ready == "True") {
    co_await clear_no_execute(node, node->metadata.revision());
    co_return;
  }
  auto wanted = ready == "False" ? NoExecute::kNotReady : NoExecute::kUnreachable;
  auto current = current_no_execute(*node);
  if (current == wanted) co_return;
  if (current == NoExecute::kNone) {
    zone(api::zone_key(*node)).add(node->metadata.name);
    co_return;
  }
  auto plan = [wanted](const api::Node& live) { return no_execute_change(live, wanted); };
  auto written = co_await write_taints(context_.env, context_.client, node, plan, node->metadata.revision());
  if (!written) context_.env.log.warning("node {}: {}", node->metadata.name, written.error().message);
}

// If the node was ready until now, records the event and marks its pods as not ready; also retries pods for which that
// failed earlier.
awaitable<void> NodeLifecycle::handle_not_ready(NodePtr node, std::string before, NodeOutcome outcome) {
  std::string name = node->metadata.name;
  client::Cause cause(outcome.revision);
  bool is_new = before == "True" && outcome.ready != "True";
  if (is_new) {
    events_.event(reference_to(*node), "Normal", "NodeNotReady",
                  fmt::format("Node {} status is now: NodeNotReady", name), cause);
  } else if (!unmarked_.contains(name) || before == "True") {
    unmarked_.erase(name);
    co_return;
  }
  auto marked = co_await mark_pods_not_ready(context_.informers.pods_by_node.on(name), cause);
  if (marked) {
    unmarked_.erase(name);
  } else {
    unmarked_.insert(name);
    context_.env.log.warning("pods of node {}: {}", name, marked.error().message);
  }
}

// Sets Ready to False; phase and container states are unchanged, so the pods still appear as Running. Tries all pods
// and returns the first error.
awaitable<Result<void>> NodeLifecycle::mark_pods_not_ready(std::map<std::string, PodPtr> pods, client::Cause cause) {
  Result<void> result;
  for (const auto& [key, pod] : pods) {
    const auto* ready = api::find_condition(pod->status.conditions, "Ready");
    if (!ready || ready->status == "False") continue;
    WantedCondition condition;
    condition.type = "Ready";
    condition.status = "False";
    auto patched = co_await patch_pod_status(context_.client, *pod, condition, "", context_.env.clock.wall(), cause);
    if (patched) {
      events_.event(reference_to(*pod), "Warning", "NodeNotReady", "Node is not ready", cause);
    } else if (patched.error().code != 404 && result) {
      result = failure(std::move(patched.error()));
    }
  }
  co_return result;
}

awaitable<void> NodeLifecycle::clear_no_execute(NodePtr node, client::Cause cause) {
  zone(api::zone_key(*node)).remove(node->metadata.name);
  auto plan = [](const api::Node& live) { return no_execute_change(live, NoExecute::kNone); };
  auto written = co_await write_taints(context_.env, context_.client, node, plan, cause);
  if (!written) context_.env.log.warning("node {}: {}", node->metadata.name, written.error().message);
}

awaitable<void> NodeLifecycle::handle_disruption(std::map<std::string, ZoneCount> counts) {
  auto plan = plan_disruption(zone_states_, counts, rates());
  zone_states_ = plan.states;
  for (const auto& [name, rate] : plan.new_rates) zone(name).set_rate(rate, context_.env.clock.now());
  if (plan.are_all_zones_down) {
    context_.env.log.warning("no node of any zone is ready: evictions stop");
    // If every node seems down, the fault is more likely on our side.
    auto nodes = context_.informers.nodes.objects();
    for (const auto& [name, node] : nodes) co_await clear_no_execute(node, client::Cause());
  }
  if (plan.is_any_zone_back) {
    for (auto& [name, watched] : watched_) {
      if (watched.health) watched.health->probe = watched.health->fresh_until = context_.env.clock.wall();
    }
  }
}

awaitable<void> NodeLifecycle::taint_nodes() {
  while (true) {
    bool is_waiting = false;
    for (auto& [name, queue] : zones_) {
      while (auto node = queue.take(context_.env.clock.now())) {
        bool is_done = co_await taint_node(*node);
        if (!is_done) {
          queue.add(*node);
          break;
        }
      }
      is_waiting = is_waiting || queue.is_open();
    }
    if (is_waiting) {
      co_await sleep_for(context_.env, kZonePoll);
    } else {
      co_await zones_changed_.wait();
      // Wait until the informer shows the new condition and the NoSchedule taint has been written.
      co_await sleep_for(context_.env, kZonePoll);
    }
  }
}

awaitable<bool> NodeLifecycle::taint_node(std::string name) {
  auto node = context_.informers.nodes.find(name);
  if (!node) co_return true;
  auto plan = [](const api::Node& live) {
    auto wanted = wanted_no_execute(live);
    // Ready again: the next check cleans up.
    return wanted == NoExecute::kNone ? TaintChange() : no_execute_change(live, wanted);
  };
  auto written = co_await write_taints(context_.env, context_.client, node, plan, node->metadata.revision());
  if (!written) context_.env.log.warning("node {}: {}", name, written.error().message);
  co_return written.has_value();
}

awaitable<Result<client::ReconcileResult>> NodeLifecycle::NodeMarks::reconcile(std::string name, client::Cause cause) {
  auto& context = owner.context_;
  auto node = context.informers.nodes.find(name);
  if (!node) co_return client::ReconcileResult();
  auto plan = [](const api::Node& live) { return no_schedule_change(live); };
  auto written = co_await write_taints(context.env, context.client, node, plan, cause);
  if (!written) co_return failure(std::move(written.error()));
  if (auto labels = beta_labels_to_set(*node); !labels.empty()) {
    auto patched = co_await patch_metadata(context.client, api::kNodes, node->metadata, "labels", labels, cause);
    if (!patched) co_return failure(std::move(patched.error()));
  }
  co_return client::ReconcileResult();
}

awaitable<Result<client::ReconcileResult>> NodeLifecycle::NewPods::reconcile(std::string name, client::Cause cause) {
  auto& informers = owner.context_.informers;
  auto pod = informers.pods.find(name);
  auto node = pod ? informers.nodes.find(pod->spec.nodeName) : nullptr;
  if (!node || wanted_no_execute(*node) == NoExecute::kNone) co_return client::ReconcileResult();
  std::map<std::string, PodPtr> pods;
  pods.emplace(name, pod);
  auto marked = co_await owner.mark_pods_not_ready(std::move(pods), cause);
  if (!marked) co_return failure(std::move(marked.error()));
  co_return client::ReconcileResult();
}

ZoneQueue& NodeLifecycle::zone(const std::string& name) {
  return zones_.try_emplace(name, context_.options.node_eviction_rate).first->second;
}

EvictionRates NodeLifecycle::rates() const {
  EvictionRates rates;
  rates.normal = context_.options.node_eviction_rate;
  rates.secondary = context_.options.secondary_node_eviction_rate;
  rates.large_zone = context_.options.large_cluster_size_threshold;
  rates.unhealthy_share = context_.options.unhealthy_zone_threshold;
  return rates;
}

}  // namespace kubeloop::controller_manager
