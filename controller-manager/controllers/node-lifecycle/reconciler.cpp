// The node lifecycle controller: detects nodes that have stopped reporting, sets their conditions to Unknown and their
// pods to not ready, and keeps node taints in line with node conditions. Everything is reverted when the node returns.
// Source: Kubernetes' node lifecycle controller.
#include <ranges>
#include <set>
#include <unordered_map>

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/controllers/node-lifecycle/node_writer.hpp"
#include "controller-manager/controllers/node-lifecycle/zone_plan.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::controller_manager {
namespace {

using NodePtr = std::shared_ptr<const api::Node>;

constexpr Duration kZonePoll = 100ms;
constexpr std::size_t kMostWaitingNodesTold = 20;  // of one zone

// Updates the NoSchedule taints of a node from its conditions, and its deprecated labels.
Effects plan_node_marks(const api::Node& node, WallTime now) {
  const TaintChange change = no_schedule_change(node);
  auto effects = write_taints(node, change, now);
  if (std::ranges::count(change.add, "node.kubernetes.io/unschedulable", &api::Taint::key) > 0)
    effects.because(Reason("cordoned").field("spec.unschedulable", true));
  effects.decide(Decision::settled(api::kNodes, node.metadata, Reason("taints-follow")));
  if (const auto labels = beta_labels_to_set(node); !labels.empty())
    effects.patch(api::kNodes, any_revision(node.metadata), {{"metadata.labels", labels}});
  return effects;
}

// Marks a newly bound pod as not ready if its node is not ready.
class NewlyBoundPods final : public PlanController {
 public:
  explicit NewlyBoundPods(const ControllerContext& context)
      : PlanController(context, {"node_lifecycle_controller_pods", "node-controller"}) {
    read(informers_.nodes);
    read(informers_.pods).add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (!after || after->spec.nodeName.empty()) return;
      if (!before || before->spec.nodeName != after->spec.nodeName) queue_.add(client::key_of(*after), revision);
    });
  }

 private:
  Effects plan(const std::string& key) override {
    const auto pod = informers_.pods.find(key);
    const auto node = pod ? informers_.nodes.find(pod->spec.nodeName) : nullptr;
    Effects effects;
    if (node && wanted_no_execute(*node) != NoExecute::kNone) mark_not_ready(*pod, wall(), effects);
    return effects;
  }
};

// Two keys are timers: "check" looks at all nodes once in each period, and "zones" lets waiting nodes have their
// NoExecute taints at the rates of their zones. They write nothing, but queue keys of the form "ACTION NODE".
class NodeLifecycle final : public PlanController {
 public:
  explicit NodeLifecycle(const ControllerContext& context) : PlanController(context, {"", "node-controller"}) {
    run_beside(plan_each(context, {"node_lifecycle_controller"}, informers_.nodes, plan_node_marks));
    run_beside(std::make_unique<NewlyBoundPods>(context));
    read(informers_.pods);
    read(informers_.nodes).add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      auto& watched = watched_[(after ? after : before)->metadata.name];
      watched.node = after;
      has_node_changed_ = true;
      // Update the health now, so that the grace period starts when the change arrives and not at the next check.
      if (after && watched.health) update_health(*after, watched);
      if (after) state_outage(*after, revision);
    });
    read(informers_.node_leases).add_handler([this](const auto& before, const auto& after, std::uint64_t) {
      auto& watched = watched_[(after ? after : before)->metadata.name];
      watched.lease = after;
      if (!after || !watched.node || !watched.health) return;
      take_skipped_heartbeats(watched);
      note_renewal(*watched.health, after->spec.renewTime, wall());
    });
    queue_.add("check", client::Cause());
  }

 private:
  // Everything the controller remembers about one node, in one place because every node is looked up every few seconds.
  struct Watched {
    NodePtr node;
    std::shared_ptr<const api::Lease> lease;
    std::optional<NodeHealth> health;
    const api::Heartbeat* renewal = nullptr;  // both null, if none is ever skipped
    const api::Heartbeat* report = nullptr;
    // Derived from the node object `derived_from`; recomputed when the node changes.
    NodePtr derived_from;
    bool is_healthy = false;  // Ready and without a NoExecute taint
    bool is_counted = false;  // counts for its zone's state
    std::string zone;
  };

  Effects plan(const std::string& key) override {
    if (key == "check") return check_nodes();
    if (key == "zones") return open_zones();
    const auto action = key.substr(0, key.find(' '));
    const auto node = informers_.nodes.find(key.substr(action.size() + 1));
    if (!node) return {};
    if (action == "silent") return plan_unknown(*node);
    if (action == "mark") return plan_pods_not_ready(*node);
    if (action == "untaint" || are_all_zones_down_)
      return write_taints(*node, no_execute_change(*node, NoExecute::kNone), wall());
    auto effects = write_taints(*node, no_execute_change(*node, wanted_no_execute(*node)), wall());
    effects.cause = node->metadata.revision();
    return effects.because(Reason("node-readiness").with("ready", ready_status(*node)));
  }

  Effects check_nodes() {
    has_node_changed_ = false;
    update_known_nodes(informers_.nodes.objects());
    std::map<std::string, ZoneCount> counts;
    for (const auto& [name, node] : known_) check_node(node, watched_[name], counts);
    const auto disruption = plan_disruption(zone_states_, counts, rates());
    zone_states_ = disruption.states;
    for (const auto& [name, rate] : disruption.new_rates) zone(name).set_rate(rate, context_.env.clock.now());
    if (!disruption.new_rates.empty()) are_all_zones_down_ = disruption.are_all_zones_down;
    if (disruption.are_all_zones_down) {
      context_.env.log.warning("no node of any zone is ready: evictions stop");
      // If every node seems down, the fault is more likely on our side.
      for (const auto& [name, node] : known_) {
        zone(api::zone_key(*node)).remove(name);
        queue_.add("untaint " + name, client::Cause());
        state_outage(*node, client::Cause());
      }
    }
    if (!are_all_zones_down_ && std::exchange(is_outage_stated_, false)) runner_.record("outage", {}, client::Cause());
    state_waiting_nodes();
    if (disruption.is_any_zone_back) {
      for (auto& [name, watched] : watched_) {
        if (watched.health) watched.health->probe = watched.health->fresh_until = wall();
      }
    }
    // By then the informer shows the new conditions, and the NoSchedule taints have been written.
    if (is_any_zone_open()) queue_.add_after("zones", kZonePoll, client::Cause());
    again_unless_idle("check", context_.options.node_monitor_period, [this] { return are_all_as_checked(); },
                      {.until = [this] { return are_all_fresh_until(); }});
    return {};
  }

  // Once, about a silent node, and only when the API shows what the last check has found.
  void state_outage(const api::Node& node, client::Cause cause) {
    if (!are_all_zones_down_ || is_outage_stated_ || wanted_no_execute(node) != NoExecute::kUnreachable) return;
    const auto is_up = [](const auto& one) { return is_counted(*one.second) && ready_status(*one.second) == "True"; };
    if (std::ranges::any_of(informers_.nodes.objects(), is_up)) return;
    is_outage_stated_ = true;
    runner_.record("outage", {Decision::leaves(api::kNodes, node.metadata, Reason("all-nodes-down"))}, cause);
  }

  // Why the nodes in the queues of the zones have no NoExecute taint yet.
  void state_waiting_nodes() {
    std::vector<Decision> decisions;
    for (const auto& [name, queue] : zones_) {
      if (queue.waiting().empty() || are_all_zones_down_) continue;
      const auto state = zone_states_.find(name);
      const bool is_disrupted = state != zone_states_.end() && state->second == ZoneState::kPartialDisruption;
      Reason why(is_disrupted ? "zone-disrupted" : "no-eviction-rate");
      if (queue.rate() > 0) why = Reason("zone-rate").with("interval", fmt::format("{:.4g}s", 1 / queue.rate()));
      for (const auto& waiting : queue.waiting() | std::views::take(kMostWaitingNodesTold)) {
        if (const auto node = informers_.nodes.find(waiting))
          decisions.push_back(Decision::waits(api::kNodes, node->metadata, why));
      }
    }
    runner_.record("waiting", std::move(decisions), client::Cause());
  }

  // Whether all nodes are healthy and fresh, as they were at the last check.
  bool are_all_as_checked() {
    if (has_node_changed_ || is_any_zone_open()) return false;
    const WallTime now = wall();
    return std::ranges::all_of(watched_ | std::views::values, [now](Watched& watched) {
      if (!watched.node) return true;
      if (!watched.is_healthy || !watched.health) return false;
      if (now > watched.health->fresh_until) take_skipped_heartbeats(watched);
      return now <= watched.health->fresh_until;
    });
  }

  // A node whose kubelet keeps skipping its renewals stays fresh.
  [[nodiscard]] Instant are_all_fresh_until() const {
    const Clock& clock = context_.env.clock;
    Instant until = Instant::max();
    for (const Watched& watched : watched_ | std::views::values) {
      if (!watched.node || !watched.health) continue;
      const Duration grace = watched.health->fresh_until - watched.health->probe;
      if (watched.renewal != nullptr && watched.renewal->is_steady(clock.changes(), grace)) continue;
      until = std::min(until, clock.now() + (watched.health->fresh_until - wall()));
    }
    return until;
  }

  // They count when they would have arrived, and not when the API server writes them for somebody who looks.
  static void take_skipped_heartbeats(Watched& watched) {
    if (watched.renewal == nullptr || !watched.node || !watched.health) return;
    note_heartbeat(*watched.health, std::max(watched.renewal->last_arrival(), watched.report->last_arrival()));
    if (watched.lease && watched.lease->spec.renewTime == watched.renewal->settled_time())
      watched.health->renew_time = watched.renewal->settled_time();
    const auto* ready = api::find_condition(watched.node->status.conditions, "Ready");
    if (ready != nullptr && ready->lastHeartbeatTime == watched.report->settled_time())
      watched.health->ready_heartbeat = watched.report->settled_time();
  }

  void check_node(const NodePtr& node, Watched& watched, std::map<std::string, ZoneCount>& counts) {
    if (watched.derived_from != node) {
      watched.derived_from = node;
      watched.is_healthy = ready_status(*node) == "True" && current_no_execute(*node) == NoExecute::kNone;
      watched.is_counted = is_counted(*node);
      watched.zone = api::zone_key(*node);
    }
    if (const auto& heartbeats = context_.options.heartbeats; heartbeats && watched.renewal == nullptr) {
      watched.renewal = &heartbeats->of_lease("kube-node-lease", node->metadata.name);
      watched.report = &heartbeats->of_node(node->metadata.name);
    }
    const bool is_fresh = watched.is_healthy && watched.health && wall() <= watched.health->fresh_until;
    const bool falls_silent = !is_fresh && update_health(*node, watched) && !unknown_conditions(*node).empty();
    const bool is_ready = !falls_silent && (watched.is_healthy || ready_status(*node) == "True");
    if (watched.is_counted) ++(is_ready ? counts[watched.zone].ready : counts[watched.zone].not_ready);
    const auto& name = node->metadata.name;
    if (is_ready) {
      unmarked_.erase(name);
      zone(watched.zone).remove(name);
      if (!watched.is_healthy) queue_.add("untaint " + name, node->metadata.revision());
      return;
    }
    if (falls_silent) {
      queue_.add("silent " + name, client::Cause());
    } else if (!api::find_condition(node->status.conditions, "Ready")) {
      return;  // still within its startup grace period
    } else if (unmarked_.contains(name)) {
      queue_.add("mark " + name, client::Cause());
    }
    const auto current = current_no_execute(*node);
    if (current == NoExecute::kNone) return zone(watched.zone).add(name);
    if (falls_silent || current != wanted_no_execute(*node))
      queue_.add_after("taint " + name, kZonePoll, client::Cause());
  }

  Effects open_zones() {
    for (auto& [name, waiting] : zones_) {
      while (const auto node = waiting.take(context_.env.clock.now())) {
        queue_.add("taint " + *node, client::Cause());
        state_waiting_nodes();
      }
    }
    return is_any_zone_open() ? Effects().again_within(kZonePoll) : Effects();
  }

  Effects plan_unknown(const api::Node& node) {
    const auto& name = node.metadata.name;
    if (!update_health(node, watched_[name])) return {};
    auto effects = write_unknown(node, wall());
    const bool has_reported = api::find_condition(node.status.conditions, "Ready") != nullptr;
    const auto grace =
        has_reported ? context_.options.node_monitor_grace_period : context_.options.node_startup_grace_period;
    effects.because(Reason("no-heartbeat").with("grace", format_duration(grace)));
    if (ready_status(node) != "True") return effects;
    // From now on: if only the answer gets lost, the next check sees no change, but must still mark the pods.
    unmarked_.insert(name);
    effects.then = [this, about = reference_to(node)](const Outcome& outcome) {
      const auto written = api::decode_view<api::AnyObject>(outcome.answer);
      if (!written) return Effects();
      runner_.record({"Normal", "NodeNotReady", fmt::format("Node {} status is now: NodeNotReady", about.name), about},
                     written->metadata.revision());
      queue_.add("mark " + about.name, written->metadata.revision());
      return Effects();
    };
    return effects;
  }

  Effects plan_pods_not_ready(const api::Node& node) {
    Effects effects;
    if (!unmarked_.contains(node.metadata.name)) return effects;
    for (const auto& [key, pod] : informers_.pods_by_node.on(node.metadata.name)) mark_not_ready(*pod, wall(), effects);
    effects.because(Reason("node-silent").with("node", node.metadata.name));
    effects.then = [this, name = node.metadata.name](const Outcome& outcome) {
      if (!outcome.error) unmarked_.erase(name);
      return Effects();
    };
    return effects;
  }

  // Records events for added and removed nodes since the last check and forgets the removed ones.
  void update_known_nodes(const std::map<std::string, NodePtr>& nodes) {
    auto is_same = [](const auto& old, const auto& now) {
      return old.second == now.second ||
             (old.first == now.first && old.second->metadata.uid == now.second->metadata.uid);
    };
    if (std::ranges::equal(known_, nodes, is_same)) {  // the usual case
      auto now = nodes.begin();
      for (auto& [name, node] : known_) node = (now++)->second;
      return;
    }
    for (const auto& [name, node] : nodes) {
      auto it = known_.find(name);
      if (it != known_.end() && it->second->metadata.uid == node->metadata.uid) continue;
      runner_.record({"Normal", "RegisteredNode",
                      fmt::format("Node {} event: Registered Node {} in Controller", name, name), reference_to(*node)},
                     node->metadata.revision());
    }
    for (const auto& [name, node] : known_) {
      auto it = nodes.find(name);
      if (it != nodes.end() && it->second->metadata.uid == node->metadata.uid) continue;
      runner_.record({"Normal", "RemovingNode",
                      fmt::format("Node {} event: Removing Node {} from Controller", name, name), reference_to(*node)},
                     client::Cause());
      watched_[name].health.reset();
      unmarked_.erase(name);
      zone(api::zone_key(*node)).remove(name);
    }
    known_ = nodes;
  }

  // Updates what is known about the node's heartbeats. Returns whether the node is stale.
  bool update_health(const api::Node& node, Watched& watched) {
    const auto& options = context_.options;
    GracePeriods grace{options.node_monitor_grace_period, options.node_startup_grace_period};
    take_skipped_heartbeats(watched);
    static const std::string kNever;
    const auto& renewed = watched.lease ? watched.lease->spec.renewTime : kNever;
    auto verdict = judge_health(std::move(watched.health), node, renewed, context_.env.clock.wall(), grace);
    watched.health = std::move(verdict.health);
    return verdict.is_stale;
  }

  bool is_any_zone_open() const {
    return std::ranges::any_of(zones_, [](const auto& one) { return one.second.is_open(); });
  }

  ZoneQueue& zone(const std::string& name) {
    return zones_.try_emplace(name, context_.options.node_eviction_rate).first->second;
  }

  EvictionRates rates() const {
    EvictionRates rates;
    rates.normal = context_.options.node_eviction_rate;
    rates.secondary = context_.options.secondary_node_eviction_rate;
    rates.large_zone = context_.options.large_cluster_size_threshold;
    rates.unhealthy_share = context_.options.unhealthy_zone_threshold;
    return rates;
  }

  std::map<std::string, NodePtr> known_;  // as of the last check
  std::unordered_map<std::string, Watched> watched_;
  std::set<std::string> unmarked_;  // silent nodes whose pods have not all been marked not ready
  std::map<std::string, ZoneQueue> zones_;
  std::map<std::string, ZoneState> zone_states_;
  bool are_all_zones_down_ = false;
  bool is_outage_stated_ = false;
  bool has_node_changed_ = false;  // since the last check
};

}  // namespace

std::unique_ptr<Controller> make_node_lifecycle(const ControllerContext& context) {
  return std::make_unique<NodeLifecycle>(context);
}

}  // namespace kubeloop::controller_manager
