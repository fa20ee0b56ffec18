// Finds the pods that two recordings place differently, and for each the plugin that turned the decision: a filter that
// refuses the other run's node, else the score plugin that has moved most towards the new node. Declared in
// recording.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <tuple>
#include <utility>

#include "features/scheduling/regression/job_outcome.hpp"
#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

std::optional<std::int64_t> find_plugin(const PluginNumbers& numbers, std::string_view plugin) {
  const auto found = std::ranges::find(numbers, plugin, &PluginNumbers::value_type::first);
  return found == numbers.end() ? std::nullopt : std::optional(found->second);
}

std::int64_t of_plugin(const PluginNumbers& numbers, std::string_view plugin) {
  return find_plugin(numbers, plugin).value_or(0);
}

// The weighted score that `own` gives to the node. If it has not rated the node, the score of `other` is the best
// guess.
std::int64_t points_for(const PodDecision& own, const PodDecision& other, const std::string& node,
                        std::string_view plugin) {
  const PodDecision& rater = rating_of(own, node) ? own : other;
  const NodeRating* rating = rating_of(rater, node);
  const auto weight = find_plugin(own.weights, plugin);
  if (!rating || !weight) return 0;
  // A program's scores include their weights.
  const std::int64_t raters_weight = of_plugin(rater.weights, plugin);
  return of_plugin(rating->scores, plugin) * (raters_weight == 0 ? 1 : *weight == 0 ? raters_weight : *weight);
}

// Returns false when both runs have let both nodes through.
bool blame_filter(PodDifference& change) {
  for (const bool is_skipped : {false, true}) {
    for (const auto& [side, own, other] : {std::tuple("B", change.b, change.a), std::tuple("A", change.a, change.b)}) {
      const NodeRating* rating = rating_of(*own, other->node);
      if (!rating || rating->filter.empty() || (rating->filter == kNotExamined) != is_skipped) continue;
      change.plugin = rating->filter;
      change.why = fmt::format("{} {} {}: {}", side, is_skipped ? "skips" : "rejects", other->node, rating->reason);
      return true;
    }
  }
  return false;
}

void blame_score(PodDifference& change) {
  const PodDecision &a = *change.a, &b = *change.b;
  std::map<std::string_view, std::int64_t> plugins(a.weights.begin(), a.weights.end());
  plugins.insert(b.weights.begin(), b.weights.end());
  std::int64_t most = 0;
  for (const auto& [plugin, weight] : plugins) {
    const auto before = points_for(a, b, b.node, plugin) - points_for(a, b, a.node, plugin);
    const auto after = points_for(b, a, b.node, plugin) - points_for(b, a, a.node, plugin);
    if (after - before <= most) continue;
    most = after - before;
    change.plugin = plugin;
    change.why =
        fmt::format("the score of \"{}\" minus that of \"{}\" is {:+} in A, {:+} in B", b.node, a.node, before, after);
    const auto old_weight = of_plugin(a.weights, plugin), new_weight = of_plugin(b.weights, plugin);
    const bool are_known = find_plugin(a.weights, plugin) != 0 && find_plugin(b.weights, plugin) != 0;
    if (are_known && old_weight != new_weight) change.why += fmt::format(" (weight {} -> {})", old_weight, new_weight);
  }
  if (most > 0) return;
  if (!change.is_estimated) {
    const bool is_tie = rating_of(b, a.node)->total == rating_of(b, b.node)->total;
    change.why = is_tie ? "a tie, decided by the order of the nodes" : "the totals differ, but no plugin's scores do";
    return;
  }
  change.why = "one run did not score the node that the other selected";
  if (a.weights.empty() || b.weights.empty()) return;
  for (const auto& [plugin, weight] : plugins) {
    const auto before = points_for(a, b, a.node, plugin), after = points_for(b, a, b.node, plugin);
    if (std::abs(after - before) <= most) continue;
    most = std::abs(after - before);
    change.plugin = plugin;
    change.why = fmt::format("the selected node scores {} in A, {} in B", before, after);
  }
}

// For a pod that both sides have placed, on different nodes. `fullness`: see Divergence.
void describe_move(PodDifference& change, const std::optional<std::array<double, 2>>& fullness) {
  change.effect = "on another node";
  if (!fullness || fullness->front() == fullness->back()) return;
  const auto [in_a, in_b] = *fullness;
  change.effect = in_b > in_a ? "on a fuller node" : "on an emptier node";
  change.why = fmt::format("B puts it {}, of which {} % is requested instead of {} %", change.effect, in_b, in_a);
}

PodDifference explain_difference(const PodDecision* a, const PodDecision* b,
                                 const std::optional<std::array<double, 2>>& fullness = std::nullopt) {
  PodDifference change{a, b};
  if (!a || !b) {
    change.effect = a ? "only in A" : "only in B";
    change.why = fmt::format("the scheduler of {} has not seen this pod", a ? "B" : "A");
  } else if (a->victims != b->victims) {
    change.plugin = "DefaultPreemption";
    change.why =
        fmt::format("it preempts [{}] in A, [{}] in B", fmt::join(a->victims, ", "), fmt::join(b->victims, ", "));
  } else if (a->node == b->node) {
    change.plugin = "DynamicResources";
    change.why = fmt::format("it gets [{}] in A, [{}] in B", fmt::join(a->devices, ", "), fmt::join(b->devices, ", "));
  } else if (!blame_filter(change)) {
    change.is_estimated = !rating_of(*a, b->node) || !rating_of(*b, a->node) || !rating_of(*b, b->node);
    change.why = a->message + b->message;
    const bool are_placed = !a->node.empty() && !b->node.empty();
    const bool is_silent = a->weights.empty() || b->weights.empty();
    if (are_placed && is_silent && change.is_estimated) {
      change.why = fmt::format("{} did not report its scores for these nodes", b->weights.empty() ? "B" : "A");
    } else if (are_placed) {
      blame_score(change);
    }
    if (!are_placed) change.effect = a->node.empty() ? "placed only in B" : "Pending only in B";
    if (are_placed && change.plugin.empty()) describe_move(change, is_silent ? fullness : std::nullopt);
  }
  return change;
}

// Removes the changes among the members of a gang who have only swapped their places.
void remove_permutations(std::vector<PodDifference>& changed, bool compares_waits) {
  struct Places {
    std::multiset<std::tuple<std::string, std::vector<std::string>, Duration>> taken;
    std::set<std::string> victims;
    bool operator==(const Places&) const = default;
  };
  const auto peers_in = [](const PodDifference& change) {
    return change.a && change.b ? std::max(change.a->peers, change.b->peers) : "";
  };
  std::map<std::string, std::array<Places, 2>> gangs;
  for (const auto& change : changed) {
    if (peers_in(change).empty()) continue;
    auto& [in_a, in_b] = gangs[peers_in(change)];
    for (const auto& [places, pod] : {std::pair(&in_a, change.a), std::pair(&in_b, change.b)}) {
      places->taken.emplace(pod->node, pod->devices, compares_waits && !pod->node.empty() ? pod->waited : Duration());
      places->victims.insert(pod->victims.begin(), pod->victims.end());
    }
  }
  std::erase_if(changed, [&](const PodDifference& change) {
    const auto gang = gangs.find(peers_in(change));
    return gang != gangs.end() && gang->second.front() == gang->second.back();
  });
}

// What only one side says is marked with it.
std::vector<std::string> untested_in(const RecordedRun& a, const RecordedRun& b) {
  std::vector<std::string> lines;
  for (const auto& line : a.untested)
    lines.push_back((std::ranges::count(b.untested, line) > 0 ? "" : "in A, ") + line);
  for (const auto& line : b.untested) {
    if (std::ranges::count(a.untested, line) == 0) lines.push_back("in B, " + line);
  }
  return lines;
}

void add_queue_and_settings(RunDifference& run, const QueueDifference& queue, const api::StringMap& a,
                            const api::StringMap* b) {
  run.queue_change = queue.change;
  if (!queue.untested.empty()) run.untested.push_back(queue.untested);
  if (b == nullptr) return;
  api::StringMap changed;
  std::ranges::set_symmetric_difference(a, *b, std::inserter(changed, changed.end()));
  for (const auto& name : std::views::keys(changed)) run.settings.push_back(name);
}

RunDifference compare_runs(const RecordedRun& a, const RecordedRun& b) {
  RunDifference difference{.scenario = a.scenario, .a = &a, .b = &b, .untested = untested_in(a, b)};
  difference.releases = {a.release.value_or(KubernetesRelease()), b.release.value_or(KubernetesRelease())};
  note_faults_of_sides(difference);
  if (a.has_jobs() != b.has_jobs() && difference.problem.empty())
    difference.problem = fmt::format("only {} is a replay of jobs", a.has_jobs() ? "A" : "B");
  if (a.has_jobs() && b.has_jobs()) {
    difference.jobs = compare_jobs(*a.outcome->batch, *b.outcome->batch);
    if (difference.problem.empty()) difference.problem = difference.jobs->mismatch;
    if (const auto names = unfinished_in_both(*a.outcome->batch, *b.outcome->batch); !names.empty()) {
      difference.untested.insert(difference.untested.begin(),
                                 "the waits of jobs that finish on neither side: " + job_names_text(names));
    }
    return difference;
  }
  std::map<std::string_view, const PodDecision*> unmatched;
  for (const auto& decision : b.pods) unmatched[decision.pod] = &decision;
  for (const auto& before : a.pods) {
    const auto match = unmatched.extract(before.pod);
    const PodDecision* after = match ? match.mapped() : nullptr;
    if (after && after->node == before.node && after->victims == before.victims && after->devices == before.devices) {
      if (!a.is_direct || !b.is_direct || before.node.empty() || before.waited == after->waited) continue;
      difference.changed.push_back(
          {.a = &before,
           .b = after,
           .why = fmt::format("it waits for {}s in A, {}s in B", before.waited / 1s, after->waited / 1s),
           .effect = after->waited > before.waited ? "placed later" : "placed earlier"});
      continue;
    }
    difference.changed.push_back(explain_difference(&before, after));
    if (!after && difference.without_profile > 0) difference.changed.back().why = "B has no profile for this pod";
  }
  for (const auto& [pod, after] : unmatched) difference.changed.push_back(explain_difference(nullptr, after));
  difference.pods = a.pods.size() + unmatched.size();
  remove_permutations(difference.changed, a.is_direct && b.is_direct);
  QueueDifference queue;
  if (a.queue || b.queue) queue.untested = "the program's own queue: only one side has run one";
  if (a.queue && b.queue)
    queue = compare_queues(with_interchangeable_members(*a.queue, b), with_interchangeable_members(*b.queue, b));
  add_queue_and_settings(difference, queue, a.settings, &b.settings);
  return difference;
}

}  // namespace

void IllegalBindings::add(const std::string& pod, const std::string& node, const std::string& breach) {
  if (!breach.empty() && count++ == 0) first = fmt::format("{} to {}: {}", pod, node, breach);
}

std::string IllegalBindings::text() const {
  if (count == 0) return "";
  return "illegally binds " + first + (count > 1 ? fmt::format(" (and {} more)", count - 1) : "");
}

void note_faults_of_sides(RunDifference& difference) {
  const RecordedRun &a = *difference.a, &b = *difference.b;
  if (!a.failure.empty()) difference.problem = "the scenario fails in A: " + a.failure;
  if (!b.failure.empty()) {
    difference.problem = fmt::format("the scenario fails in {}: {}", a.failure.empty() ? "B" : "both", b.failure);
  }
  if (difference.illegal.empty() && b.illegal.count > 0) difference.illegal = "B " + b.illegal.text();
  if (difference.illegal.empty() && a.illegal.count > 0) difference.illegal = "A " + a.illegal.text();
  if (std::ranges::includes(unserved_names(a), unserved_names(b))) return;
  std::set<std::string_view> missing;
  for (const auto& decision : a.pods) missing.insert(decision.pod);
  for (const auto& decision : b.pods) missing.erase(decision.pod);
  difference.without_profile = missing.size();
}

std::string nothing_tested(const RecordedRun& run) {
  const std::string start = "the scheduler tried no pod, so nothing is tested; ";
  if (run.is_imported) return start + "the imported cluster has no pod that a profile of this scheduler must place";
  return start + "to test a dump, run `kubeloop import` and use its replay.yaml";
}

const NodeRating* rating_of(const PodDecision& decision, const std::string& node) {
  const auto found = decision.nodes.find(node);
  return found == decision.nodes.end() ? nullptr : &found->second;
}

bool tests_nothing(const RecordedRun& run, const SchedRecording& all) {
  const auto is_empty = [](const RecordedRun& one) {
    return one.outcome && one.outcome->batch ? one.outcome->batch->jobs.empty() : one.pods.empty();
  };
  return is_empty(run) && (run.is_imported || std::ranges::all_of(all, is_empty));
}

std::vector<RunDifference> compare_in_lockstep(const SchedRecording& runs) {
  std::vector<RunDifference> differences;
  for (const auto& run : runs) {
    RunDifference difference{.scenario = run.scenario, .pods = run.pods.size(), .a = &run, .ties = 0};
    difference.untested = run.untested;
    difference.releases = run.lockstep_releases;
    if (tests_nothing(run, runs)) difference.problem = nothing_tested(run);
    if (run.illegal.count > 0) difference.illegal = "A " + run.illegal.text();
    if (run.illegal_in_lockstep.count > 0) difference.illegal = "B " + run.illegal_in_lockstep.text();
    if (!run.failure.empty()) difference.problem = "the scenario fails: " + run.failure;
    for (const auto& [a, b, is_tie, fullness] : run.divergences) {
      if (is_tie) ++*difference.ties;
      if (!is_tie) difference.changed.push_back(explain_difference(a ? &*a : nullptr, b ? &*b : nullptr, fullness));
      if (!is_tie && !b) ++difference.pods;
    }
    remove_permutations(difference.changed, false);
    add_queue_and_settings(difference, run.queue_difference, run.settings,
                           run.rival_settings ? &*run.rival_settings : nullptr);
    differences.push_back(std::move(difference));
  }
  return differences;
}

QueueTrace with_interchangeable_members(QueueTrace trace, const RecordedRun& run) {
  std::map<std::string_view, std::string_view> gangs;
  for (const auto& decision : run.pods) {
    if (!decision.peers.empty()) gangs[decision.pod] = decision.peers;
  }
  for (auto& step : trace.steps) {
    if (gangs.contains(step.pod)) step.pod = fmt::format("a pod of {}", gangs.at(step.pod));
  }
  for (auto first = trace.steps.begin(); first != trace.steps.end();) {
    const auto last = std::find_if(first, trace.steps.end(), [&first](const QueueStep& step) {
      return step.pod != first->pod || step.verb != first->verb || step.second != first->second;
    });
    std::ranges::sort(first, last, {}, &QueueStep::node);
    first = last;
  }
  return trace;
}

Result<void> check_comparable(const SchedRecording& a, const SchedRecording& b) {
  for (const RecordedRun& first : a) {
    const RecordedRun* second = find_run(b, first.scenario);
    if (second == nullptr || !first.outcome || !second->outcome) continue;
    if (first.outcome->batch || second->outcome->batch || first.pods.empty() || second->pods.empty()) continue;
    const auto refuse = [&first](const char* what) {
      return failure(400, "BadRequest", fmt::format("{}: only one side has {}; record again", first.scenario, what));
    };
    if (first.is_one_by_one != second->is_one_by_one)
      return refuse("rescheduled its pods in the order of their creation");
    if (first.outcome->is_period != second->outcome->is_period) return refuse("measured peaks and averages");
  }
  return {};
}

std::vector<RunDifference> compare_recordings(const SchedRecording& a, const SchedRecording& b) {
  std::vector<RunDifference> runs;
  for (const auto& run : a) {
    const auto other = std::ranges::find(b, run.scenario, &RecordedRun::scenario);
    runs.push_back(other == b.end() ? RunDifference{run.scenario, "only A has this scenario"}
                                    : compare_runs(run, *other));
    const bool is_empty = other != b.end() && run.pods.empty() && other->pods.empty();
    if (is_empty && runs.back().problem.empty() && (tests_nothing(run, a) || tests_nothing(*other, b)))
      runs.back().problem = nothing_tested(other->is_imported ? *other : run);
  }
  for (const auto& run : b) {
    if (std::ranges::count(a, run.scenario, &RecordedRun::scenario) == 0)
      runs.push_back({run.scenario, "only B has this scenario"});
  }
  return runs;
}

}  // namespace kubeloop::simulator
