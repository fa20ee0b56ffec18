// Compares two choices about one pod, and reads a choice from a recording.
#include "features/scheduling/regression/agreement.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "scheduler/run_plugins.hpp"

namespace kubeloop::simulator {
namespace {

// Whether the node has the same total as the verdict's own.
bool is_rated_best(const scheduler::Verdict& verdict, const std::string& node) {
  const auto tied = verdict.tied();
  return std::ranges::count(tied, node) > 0 && std::ranges::count(tied, verdict.node) > 0;
}

bool could_take_node_of(const Choice& a, const Choice& b) {
  if (is_rated_best(*a.verdict, b.verdict->node)) return true;
  if (!a.unrated_ties || a.verdict->tied().empty()) return false;
  return !b.tells_scores || a.unrated_ties == digest_of_ties(*b.verdict);
}

// Nothing if the verdict does not say how good its candidates are.
std::optional<bool> could_evict_on(const scheduler::Verdict& verdict, const scheduler::NodeInfo* node) {
  const auto& candidates = verdict.preemption.candidates;
  if (!candidates.front().is_among_best) return std::nullopt;
  return std::ranges::any_of(candidates, [node](const auto& one) { return one.node == node && one.is_among_best; });
}

Agreement judge_evictions(const scheduler::Verdict& a, const scheduler::Verdict& b, bool are_programs) {
  const auto *first = a.preemption.chosen(), *second = b.preemption.chosen();
  if (first == nullptr || second == nullptr) return Agreement::kChanged;
  const auto have_same = [&](const auto& part) {
    return std::ranges::is_permutation(first->victims, second->victims, {}, part, part);
  };
  if (have_same([](const auto& victim) -> const std::string& { return victim->uid(); })) return Agreement::kSame;
  if (!have_same([](const auto& victim) { return victim->priority; })) return Agreement::kChanged;
  if (are_programs) return Agreement::kUnknown;
  // Between nodes, only the start of the first victim counts.
  const auto start = [](const auto& victim) { return std::string_view(victim->pod->status.startTime); };
  const auto earliest = [&](const auto* candidate) {
    return start(std::ranges::min(
        candidate->victims, {}, [&](const auto& one) { return std::pair(-std::int64_t{one->priority}, start(one)); }));
  };
  if (first->node == second->node ? !have_same(start) : earliest(first) != earliest(second)) return Agreement::kChanged;
  const bool is_as_good = first->node == second->node ||
                          could_evict_on(b, first->node).value_or(could_evict_on(a, second->node).value_or(true));
  return is_as_good ? Agreement::kTie : Agreement::kChanged;
}

// Before 1.36, Kubernetes takes the slices of a node in any order.
Agreement judge_devices(const Choice& a, const Choice& b, const scheduler::Snapshot& snapshot) {
  if (a.devices == b.devices) return Agreement::kSame;
  if (snapshot.objects.devices.rules.has_pool_order) return Agreement::kChanged;
  const auto request_of = [](const std::string& device) { return device.substr(0, device.find('=')); };
  const auto pools = snapshot.objects.devices.pools_of(*snapshot.find(a.verdict->node)->node);
  const bool has_several = pools.size() > 1 || (pools.size() == 1 && pools.front().slices.size() > 1);
  const bool is_tie = has_several && (a.is_foreign || b.is_foreign) &&
                      std::ranges::equal(a.devices, b.devices, {}, request_of, request_of);
  return is_tie ? Agreement::kTie : Agreement::kChanged;
}

// Those on one node, if possible on the recorded one.
SchedulerAnswer remaining_victims(const PodDecision& recorded, const scheduler::Snapshot& snapshot,
                                  const PodNames& names) {
  SchedulerAnswer found;
  for (const auto* node : snapshot.nodes) {
    SchedulerAnswer here{node->name};
    for (const auto& pod : node->pods) {
      if (!pod->is_terminating() && recorded.victims.contains(names.name(*pod))) here.victims.push_back(pod->uid());
    }
    if (!here.victims.empty() && (found.victims.empty() || node->name == recorded.node)) found = std::move(here);
  }
  return found;
}

bool passes_filters(const scheduler::Attempt& attempt, const std::string& name) {
  const auto* node = attempt.snapshot.find(name);
  scheduler::CycleState state;
  scheduler::FilterRun filters(attempt.profile, attempt.snapshot, attempt.pod, state);
  return node != nullptr && filters.pre_filter().is_success() && filters.filter(*node).is_success();
}

}  // namespace

Agreement judge_agreement(const Choice& a, const Choice& b, const scheduler::Snapshot& snapshot) {
  const scheduler::Verdict &first = *a.verdict, &second = *b.verdict;
  if (first.preemption.chosen() != nullptr || second.preemption.chosen() != nullptr) {
    return judge_evictions(first, second, a.is_by_program && b.is_by_program);
  }
  if (first.node == second.node) return first.node.empty() ? Agreement::kSame : judge_devices(a, b, snapshot);
  if (first.node.empty() || second.node.empty()) return Agreement::kChanged;
  if (a.tells_scores && !could_take_node_of(a, b)) return Agreement::kChanged;
  if (b.tells_scores) return is_rated_best(second, first.node) ? Agreement::kTie : Agreement::kChanged;
  return a.tells_scores && is_rated_best(first, second.node) ? Agreement::kTie : Agreement::kUnknown;
}

SchedulerAnswer recorded_answer(const PodDecision& recorded, bool is_early, const scheduler::Attempt& attempt,
                                const PodNames& names) {
  if (!recorded.victims.empty()) {
    if (auto evicting = remaining_victims(recorded, attempt.snapshot, names); !evicting.victims.empty())
      return evicting;
  }
  const bool may_have_waited = recorded.attempts > 1;
  if (recorded.node.empty() || is_early || (may_have_waited && !passes_filters(attempt, recorded.node))) {
    const std::string message = recorded.node.empty() ? recorded.message : "it waits for " + recorded.node;
    return {.message = message, .keeps_nomination = !recorded.victims.empty()};
  }
  SchedulerAnswer answer{recorded.node};
  for (const auto& [node, rating] : recorded.nodes) {
    if (rating.total) answer.scores[node].total = *rating.total;
  }
  return answer;
}

}  // namespace kubeloop::simulator
