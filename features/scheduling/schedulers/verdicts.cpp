// Makes verdicts of the answers of other schedulers.
#include "features/scheduling/schedulers/verdicts.hpp"

#include <utility>

#include "scheduler/devices/pod_devices.hpp"

namespace kubeloop::simulator {
namespace {

scheduler::ScoreTable table_of_logged(const LoggedScores& scores, const scheduler::Snapshot& snapshot,
                                      std::set<std::string>& plugin_names) {
  scheduler::ScoreTable table;
  std::set<std::string> plugins;
  for (const auto& [name, node] : scores) {
    const auto* info = snapshot.find(name);
    if (info == nullptr) continue;
    table.nodes.push_back(info);
    table.totals.push_back(node.total);
    for (const auto& [plugin, points] : node.points) plugins.insert(plugin);
  }
  for (const auto& plugin : plugins) {
    table.columns.push_back({*plugin_names.insert(plugin).first, 0});
    for (const auto* info : table.nodes) {
      const auto& points = scores.at(info->name).points;
      table.scores.push_back(points.contains(plugin) ? points.at(plugin) : 0);
    }
  }
  table.raw_scores = table.scores;
  return table;
}

// Leaves the devices to our own plugin unless the other scheduler has allocated every claim.
void plan_answered_devices(const SchedulerAnswer& answer, const scheduler::Attempt& attempt,
                           scheduler::CycleState& state) {
  const auto claims = scheduler::device_claims_of(*attempt.pod.pod, attempt.snapshot.objects);
  if (!claims) return;
  scheduler::DevicePlan plan;
  for (const auto& claim : *claims) {
    const std::string key = claim->metadata.namespace_ + "/" + claim->metadata.name;
    const auto allocation = answer.allocations.find(key);
    if (!claim->status.allocation && allocation == answer.allocations.end()) return;
    plan.steps.push_back(claim->status.allocation ? scheduler::DevicePlan::Step{key, claim}
                                                  : scheduler::allocating_step(claim, allocation->second));
  }
  const auto& node = *attempt.snapshot.find(answer.node);
  if (auto extended = scheduler::extended_claim_on(node, attempt.pod, attempt.snapshot)) {
    const std::string prefix = scheduler::extended_claim_prefix(*attempt.pod.pod);
    const auto allocation = answer.allocations.lower_bound(prefix);
    if (allocation == answer.allocations.end() || !allocation->first.starts_with(prefix)) return;
    plan.steps.push_back(scheduler::allocating_step(extended->claim, allocation->second));
    plan.steps.back().mappings = std::move(extended->mappings);
  }
  if (!plan.steps.empty()) state.put(std::move(plan));
}

}  // namespace

scheduler::Verdict refusing_verdict(std::string message) {
  scheduler::Verdict verdict;
  verdict.outcome = scheduler::Verdict::Outcome::kUnschedulable;
  verdict.message = std::move(message);
  // Nobody knows what it waits for, so any change is worth another attempt.
  verdict.diagnosis.unschedulable_plugins.emplace(scheduler::kExtenderName);
  return verdict;
}

scheduler::Verdict verdict_of_answer(const SchedulerAnswer& answer, const scheduler::Attempt& attempt,
                                     std::set<std::string>& plugin_names) {
  const scheduler::NodeInfo* node = attempt.snapshot.find(answer.node);
  scheduler::PreemptionCandidate candidate{node};
  for (const auto& uid : answer.victims) {
    if (auto victim = attempt.cache.find_pod(uid)) candidate.victims.push_back(std::move(victim));
  }
  scheduler::Verdict verdict;
  if (node == nullptr) {
    verdict = refusing_verdict(answer.node.empty() ? answer.message : "its node " + answer.node + " does not exist");
    verdict.is_nomination_cleared = !answer.keeps_nomination;
  } else if (!candidate.victims.empty()) {
    verdict = refusing_verdict(answer.message.empty() ? "it waits until its victims are gone" : answer.message);
    verdict.preemption.candidates.push_back(std::move(candidate));
  } else {
    verdict.outcome = scheduler::Verdict::Outcome::kScheduled;
    verdict.node = answer.node;
    verdict.scores = table_of_logged(answer.scores, attempt.snapshot, plugin_names);
    verdict.feasible_count = std::max<std::size_t>(verdict.scores.nodes.size(), 1);
    plan_answered_devices(answer, attempt, verdict.state);
  }
  verdict.node_count = attempt.snapshot.nodes.size();
  return verdict;
}

void adopt_verdict(scheduler::Verdict& own, scheduler::Verdict other) {
  if (const auto* devices = other.state.find<scheduler::DevicePlan>()) own.state.put(*devices);
  other.state = std::move(own.state);
  other.next_start = own.next_start;
  if (other.outcome == scheduler::Verdict::Outcome::kUnschedulable) other.writes = std::move(own.writes);
  own = std::move(other);
}

}  // namespace kubeloop::simulator
