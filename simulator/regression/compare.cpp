// Finds the pods that two recordings place differently, and for each the plugin that turned the decision: a filter that
// refuses the other run's node, else the score plugin that has moved most towards the new node. Declared in
// recording.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "simulator/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

std::int64_t of_plugin(const std::map<std::string, std::int64_t>& numbers, const std::string& plugin) {
  const auto found = numbers.find(plugin);
  return found == numbers.end() ? 0 : found->second;
}

// The weighted score that `own` gives to the node. If it has not rated the node, the score of `other` is the best
// guess.
std::int64_t points_for(const PodDecision& own, const PodDecision& other, const std::string& node,
                        const std::string& plugin) {
  const NodeRating* rating = rating_of(own, node);
  if (!rating) rating = rating_of(other, node);
  return rating ? of_plugin(rating->scores, plugin) * of_plugin(own.weights, plugin) : 0;
}

// Returns false when both runs have let both nodes through.
bool blame_filter(PodDifference& change) {
  for (const bool is_skipped : {false, true}) {
    for (const auto& [side, own, other] : {std::tuple("B", change.b, change.a), std::tuple("A", change.a, change.b)}) {
      const NodeRating* rating = rating_of(*own, other->node);
      if (!rating || rating->filter.empty() || (rating->filter == kNotExamined) != is_skipped) continue;
      change.plugin = rating->filter;
      change.why = fmt::format("{} {} {}: {}", side, is_skipped ? "skips" : "refuses", other->node, rating->reason);
      return true;
    }
  }
  return false;
}

void blame_score(PodDifference& change) {
  const PodDecision &a = *change.a, &b = *change.b;
  auto plugins = a.weights;
  plugins.insert(b.weights.begin(), b.weights.end());
  std::int64_t most = 0;
  for (const auto& [plugin, weight] : plugins) {
    const auto before = points_for(a, b, b.node, plugin) - points_for(a, b, a.node, plugin);
    const auto after = points_for(b, a, b.node, plugin) - points_for(b, a, a.node, plugin);
    if (after - before <= most) continue;
    most = after - before;
    change.plugin = plugin;
    change.why = fmt::format("it gives {} {:+} against {} in A, {:+} in B", b.node, before, a.node, after);
    const auto old_weight = of_plugin(a.weights, plugin), new_weight = of_plugin(b.weights, plugin);
    if (old_weight != new_weight) change.why += fmt::format(" (weight {} -> {})", old_weight, new_weight);
  }
  if (most > 0) return;
  if (!change.is_estimated) {
    const bool is_tie = rating_of(b, a.node)->total == rating_of(b, b.node)->total;
    change.why =
        is_tie ? "a tie, which the order of the nodes decides" : "the totals differ, but no plugin's scores do";
    return;
  }
  change.why = "one run has not rated the other's node";
  if (a.weights.empty() || b.weights.empty()) return;
  for (const auto& [plugin, weight] : plugins) {
    const auto before = points_for(a, b, a.node, plugin), after = points_for(b, a, b.node, plugin);
    if (std::abs(after - before) <= most) continue;
    most = std::abs(after - before);
    change.plugin = plugin;
    change.why = fmt::format("it gives the winner {} in A, {} in B", before, after);
  }
}

PodDifference explain_difference(const PodDecision* a, const PodDecision* b) {
  PodDifference change{a, b};
  if (!a || !b) {
    change.why = fmt::format("the scheduler of {} has not seen this pod", a ? "B" : "A");
  } else if (a->victims != b->victims) {
    change.plugin = "DefaultPreemption";
    change.why =
        fmt::format("it evicts [{}] in A, [{}] in B", fmt::join(a->victims, ", "), fmt::join(b->victims, ", "));
  } else if (!blame_filter(change)) {
    change.is_estimated = !rating_of(*a, b->node) || !rating_of(*b, a->node) || !rating_of(*b, b->node);
    change.why = a->message + b->message;
    if (!a->node.empty() && !b->node.empty()) blame_score(change);
  }
  return change;
}

RunDifference compare_runs(const RecordedRun& a, const RecordedRun& b) {
  RunDifference difference{a.scenario};
  if (!a.failure.empty()) difference.problem = "the scenario fails in A: " + a.failure;
  if (!b.failure.empty()) {
    difference.problem = fmt::format("the scenario fails in {}: {}", a.failure.empty() ? "B" : "both", b.failure);
  }
  std::map<std::string_view, const PodDecision*> unmatched;
  for (const auto& decision : b.pods) unmatched[decision.pod] = &decision;
  for (const auto& before : a.pods) {
    const auto match = unmatched.extract(before.pod);
    const PodDecision* after = match ? match.mapped() : nullptr;
    if (after && after->node == before.node && after->victims == before.victims) continue;
    difference.changed.push_back(explain_difference(&before, after));
  }
  for (const auto& [pod, after] : unmatched) difference.changed.push_back(explain_difference(nullptr, after));
  difference.pods = a.pods.size() + unmatched.size();
  return difference;
}

}  // namespace

const NodeRating* rating_of(const PodDecision& decision, const std::string& node) {
  const auto found = decision.nodes.find(node);
  return found == decision.nodes.end() ? nullptr : &found->second;
}

std::vector<RunDifference> compare_recordings(const SchedRecording& a, const SchedRecording& b) {
  std::vector<RunDifference> runs;
  for (const auto& run : a) {
    const auto other = std::ranges::find(b, run.scenario, &RecordedRun::scenario);
    runs.push_back(other == b.end() ? RunDifference{run.scenario, "only A has this scenario"}
                                    : compare_runs(run, *other));
  }
  for (const auto& run : b) {
    if (std::ranges::count(a, run.scenario, &RecordedRun::scenario) == 0)
      runs.push_back({run.scenario, "only B has this scenario"});
  }
  return runs;
}

}  // namespace kubeloop::simulator
