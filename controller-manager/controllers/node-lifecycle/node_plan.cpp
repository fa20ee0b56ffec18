// Compares a node's heartbeats with the grace period, and derives its taints from its conditions.
#include "controller-manager/controllers/node-lifecycle/node_plan.hpp"

#include <algorithm>

#include "libs/api/time.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::controller_manager {
namespace {

bool is_later(const std::string& renewed, const std::string& known) {
  if (renewed == known) return false;
  auto later = api::parse_time(renewed);
  auto earlier = api::parse_time(known);
  return later && (!earlier || *later > *earlier);
}

constexpr const char* kNotReady = "node.kubernetes.io/not-ready";
constexpr const char* kUnreachable = "node.kubernetes.io/unreachable";
constexpr const char* kUnschedulable = "node.kubernetes.io/unschedulable";

// A NoSchedule taint that a node has while the condition has this status.
struct Mirror {
  const char* condition;
  const char* status;
  const char* taint;
};
constexpr Mirror kMirrors[] = {
    {"Ready", "False", kNotReady},
    {"Ready", "Unknown", kUnreachable},
    {"MemoryPressure", "True", "node.kubernetes.io/memory-pressure"},
    {"DiskPressure", "True", "node.kubernetes.io/disk-pressure"},
    {"NetworkUnavailable", "True", "node.kubernetes.io/network-unavailable"},
    {"PIDPressure", "True", "node.kubernetes.io/pid-pressure"},
};

api::Taint make_taint(const char* key, const char* effect) {
  api::Taint taint;
  taint.key = key;
  taint.effect = effect;
  return taint;
}

bool is_same_taint(const api::Taint& a, const api::Taint& b) {
  return a.key == b.key && a.effect == b.effect;
}

bool has_taint(const std::vector<api::Taint>& taints, const api::Taint& wanted) {
  return std::ranges::any_of(taints, [&](const api::Taint& taint) { return is_same_taint(taint, wanted); });
}

bool is_mirrored(const api::Taint& taint) {
  if (taint.effect != "NoSchedule") return false;
  return taint.key == kUnschedulable ||
         std::ranges::any_of(kMirrors, [&](const Mirror& mirror) { return taint.key == mirror.taint; });
}

}  // namespace

void note_renewal(NodeHealth& health, const std::string& renew_time, WallTime now) {
  if (!is_later(renew_time, health.renew_time)) return;
  health.renew_time = renew_time;
  health.fresh_until += now - health.probe;
  health.probe = now;
}

void note_heartbeat(NodeHealth& health, WallTime at) {
  if (at <= health.probe) return;
  health.fresh_until += at - health.probe;
  health.probe = at;
}

HealthVerdict judge_health(std::optional<NodeHealth> known, const api::Node& node, const std::string& renew_time,
                           WallTime now, const GracePeriods& grace) {
  const auto* ready = api::find_condition(node.status.conditions, "Ready");
  HealthVerdict verdict;
  NodeHealth& health = verdict.health;
  if (known) {
    health = std::move(*known);
    bool has_moved = ready && health.had_ready && ready->lastHeartbeatTime != health.ready_heartbeat;
    if (has_moved || health.had_ready != (ready != nullptr)) health.probe = now;
  } else {
    // A node that never posted a status is judged from its creation. All others are judged from now, so that a
    // restarted controller grants a full grace period.
    health.probe = ready ? now : api::parse_time(node.metadata.creationTimestamp).value_or(now);
  }
  health.had_ready = ready != nullptr;
  if (!ready) {
    health.ready_heartbeat.clear();
  } else if (health.ready_heartbeat != ready->lastHeartbeatTime) {
    health.ready_heartbeat = ready->lastHeartbeatTime;
  }
  note_renewal(health, renew_time, now);
  Duration limit = ready ? grace.monitor : grace.startup;
  if (is_planted("node-unreachable-too-early")) limit /= 4;
  health.fresh_until = health.probe + limit;
  verdict.is_stale = now > health.fresh_until;
  return verdict;
}

std::vector<ConditionChange> unknown_conditions(const api::Node& node) {
  std::vector<ConditionChange> changes;
  const auto* ready = api::find_condition(node.status.conditions, "Ready");
  if (ready && ready->status == "Unknown") return changes;
  for (std::string_view type : {"Ready", "MemoryPressure", "DiskPressure", "PIDPressure"}) {
    const auto* current = api::find_condition(node.status.conditions, type);
    if (current && current->status == "Unknown") continue;
    ConditionChange change;
    change.type = type;
    change.is_new = current == nullptr;
    change.reason = current ? "NodeStatusUnknown" : "NodeStatusNeverUpdated";
    change.message = current ? "Kubelet stopped posting node status." : "Kubelet never posted node status.";
    changes.push_back(std::move(change));
  }
  return changes;
}

std::string ready_status(const api::Node& node) {
  const auto* ready = api::find_condition(node.status.conditions, "Ready");
  return ready ? ready->status : "Unknown";
}

TaintChange no_schedule_change(const api::Node& node) {
  std::vector<api::Taint> wanted;
  for (const auto& condition : node.status.conditions) {
    for (const auto& mirror : kMirrors) {
      if (condition.type == mirror.condition && condition.status == mirror.status) {
        wanted.push_back(make_taint(mirror.taint, "NoSchedule"));
      }
    }
  }
  if (node.spec.unschedulable) wanted.push_back(make_taint(kUnschedulable, "NoSchedule"));
  TaintChange change;
  for (const auto& taint : wanted) {
    if (!has_taint(node.spec.taints, taint)) change.add.push_back(taint);
  }
  for (const auto& taint : node.spec.taints) {
    bool is_outdated = is_mirrored(taint) && !has_taint(wanted, taint);
    if (is_outdated && !is_planted("taint-never-removed")) change.remove.push_back(taint);
  }
  return change;
}

api::StringMap beta_labels_to_set(const api::Node& node) {
  const auto& labels = node.metadata.labels;
  api::StringMap result;
  for (const auto& [stable, beta] : {std::pair("kubernetes.io/os", "beta.kubernetes.io/os"),
                                     std::pair("kubernetes.io/arch", "beta.kubernetes.io/arch")}) {
    auto wanted = labels.find(stable);
    auto current = labels.find(beta);
    if (wanted == labels.end() || (current != labels.end() && current->second == wanted->second)) continue;
    result.emplace(beta, wanted->second);
  }
  return result;
}

NoExecute wanted_no_execute(const api::Node& node) {
  const auto* ready = api::find_condition(node.status.conditions, "Ready");
  if (!ready) return NoExecute::kNone;
  if (ready->status == "False") return NoExecute::kNotReady;
  return ready->status == "Unknown" ? NoExecute::kUnreachable : NoExecute::kNone;
}

NoExecute current_no_execute(const api::Node& node) {
  if (has_taint(node.spec.taints, make_taint(kNotReady, "NoExecute"))) return NoExecute::kNotReady;
  if (has_taint(node.spec.taints, make_taint(kUnreachable, "NoExecute"))) return NoExecute::kUnreachable;
  return NoExecute::kNone;
}

TaintChange no_execute_change(const api::Node& node, NoExecute wanted) {
  TaintChange change;
  struct Choice {
    NoExecute kind;
    const char* key;
  };
  constexpr Choice kChoices[] = {{NoExecute::kNotReady, kNotReady}, {NoExecute::kUnreachable, kUnreachable}};
  for (const auto& [kind, key] : kChoices) {
    auto taint = make_taint(key, "NoExecute");
    bool is_there = has_taint(node.spec.taints, taint);
    if (kind == wanted && !is_there) change.add.push_back(taint);
    if (kind != wanted && is_there) change.remove.push_back(taint);
  }
  return change;
}

std::vector<api::Taint> changed_taints(const api::Node& node, const TaintChange& change, WallTime now) {
  std::vector<api::Taint> result;
  for (const auto& taint : node.spec.taints) {
    if (!has_taint(change.remove, taint)) result.push_back(taint);
  }
  for (auto taint : change.add) {
    taint.timeAdded = api::format_time(now);
    result.push_back(std::move(taint));
  }
  return result;
}

}  // namespace kubeloop::controller_manager
