// Says in sentences how B's outcome differs from A's. A program that logs no scores gives no causes, so these effects
// are what a diff can tell about it. kEffects has a row for each. Declared in recording.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <utility>

#include "features/scheduling/regression/job_outcome.hpp"
#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

// An effect is told if its figure changes by this share of the larger value. The table of outcomes has the rest.
constexpr double kClearChange = 0.1;

struct KnownEffect {
  const char* figure;
  // {0} is the figure as "A -> B", {1} is the word for its direction, {2} the queue, {3} the GPUs of the largest pod.
  const char* sentence;
  const char *rises, *falls;
  const char* second_figure = nullptr;  // it is added if both sides have it
  const char* second_part = nullptr;
  bool is_good = false;  // more of it is better
};

constexpr KnownEffect kEffects[] = {
    {"partial-groups", "{1} gangs are placed in part: {0}", "more", "fewer", "partial-gpu-hours",
     "; GPU-hours that they hold idle: {}"},
    {"unfinished-jobs", "{1} jobs never finish: {0}", "more", "fewer"},
    {"pending", "{1} pods stay Pending: {0}", "more", "fewer"},
    {"fragmented-gpus", "GPUs are {1} fragmented: {0} free on nodes in use", "more", "less", "nodes-average",
     "; nodes in use: {}"},
    {"large-job-wait", "large jobs ({3} GPUs per pod) wait {1}: {0} on average", "longer", "less"},
    {"job-wait-average", "jobs wait {1}: {0} on average", "longer", "less", "job-wait-max", ", {} at worst"},
    {"preempted-jobs", "{1} jobs are preempted: {0}", "more", "fewer", "preempted-gpu-hours", "; GPU-hours lost: {}"},
    {"evictions", "{1} pods are preempted: {0}", "more", "fewer"},
    {"gpu", "GPU use {1}: {0}", "rises", "falls", nullptr, nullptr, true},
    {"makespan", "the last job is done {1}: after {0}", "later", "earlier"},
    {"stranded-gpus", "{1} GPUs are stranded: {0}", "more", "fewer"},
    {"nodes", "the pods take {1} nodes: {0}", "more", "fewer"},
    {"same-node", "{1} replicas share a node: {0}", "more", "fewer"},
    {"skew", "replicas are spread {1} evenly over zones: a skew of {0}", "less", "more"},
    {"wait", "the longest wait for a node {1}: {0}", "rises", "falls"}};

constexpr KnownEffect kQueueEffect = {
    "job-wait-average", "the queue {2} waits {1}: {0} on average", "longer", "less", "job-wait-max", ", {} at worst"};

struct RankedEffect {
  OutcomeEffect effect;
  double share = 0;   // of the change in the larger value
  double amount = 0;  // of the change
};

std::optional<std::string> change_text(const RunDifference& run, const char* name, const std::string& queue) {
  const OutcomeFigure& figure = outcome_figure(name);
  const auto [a, b] = figures_in(run, figure, queue);
  if (!a || !b) return std::nullopt;
  return figure_text(figure, to_tenths(*a)) + " -> " + figure_text(figure, to_tenths(*b));
}

std::int64_t largest_compared_pod(const RunDifference& run) {
  if (!run.jobs) return 0;
  return largest_pod_of(*run.b->outcome->batch, unfinished_in_both(*run.a->outcome->batch, *run.b->outcome->batch));
}

std::optional<RankedEffect> find_effect(const RunDifference& run, const KnownEffect& known, const std::string& queue) {
  const OutcomeFigure& figure = outcome_figure(known.figure);
  const auto [a, b] = figures_in(run, figure, queue);
  if (!a || !b || *a == *b) return std::nullopt;
  const bool rises = *b > *a;
  const bool is_worse = rises != known.is_good;
  // The waits and the work of unfinished jobs are cut off, so their side only seems to gain, and it has no makespan.
  const auto [unfinished_a, unfinished_b] = figures_in(run, outcome_figure("unfinished-jobs"), queue);
  if (unfinished_b > unfinished_a && !is_worse) return std::nullopt;
  if (unfinished_a > unfinished_b && is_worse && figure.is_job_time) return std::nullopt;
  if (std::string_view(figure.name) == "makespan" && (unfinished_a > 0 || unfinished_b > 0)) return std::nullopt;
  RankedEffect ranked{{is_worse}, std::abs(*b - *a) / std::max(*a, *b), std::abs(*b - *a)};
  if (ranked.share < kClearChange) return std::nullopt;
  ranked.effect.text = fmt::format(fmt::runtime(known.sentence), *change_text(run, known.figure, queue),
                                   rises ? known.rises : known.falls, queue, largest_compared_pod(run));
  const auto second = known.second_figure != nullptr ? change_text(run, known.second_figure, queue) : std::nullopt;
  if (second) ranked.effect.text += fmt::format(fmt::runtime(known.second_part), *second);
  return ranked;
}

// The queue that loses most, and the one that gains most.
std::vector<RankedEffect> queue_effects(const RunDifference& run) {
  if (!run.jobs || run.jobs->queues.size() < 2) return {};
  std::map<bool, RankedEffect> largest;
  for (const auto& queue : run.jobs->queues) {
    auto found = find_effect(run, kQueueEffect, queue);
    if (!found) continue;
    RankedEffect& best = largest[found->effect.is_worse];
    if (found->amount > best.amount) best = std::move(*found);
  }
  std::vector<RankedEffect> effects;
  effects.reserve(largest.size());
  for (auto& [is_worse, effect] : largest) effects.push_back(std::move(effect));
  return effects;
}

}  // namespace

std::vector<OutcomeEffect> outcome_effects(const RunDifference& run) {
  if (run.a == nullptr || run.b == nullptr || (run.jobs && !run.jobs->mismatch.empty())) return {};
  const auto [partial_a, partial_b] = figures_in(run, outcome_figure("partial-groups"));
  const auto lacks_cause = [](const PodDifference& change) { return change.plugin.empty(); };
  const bool changes_groups = partial_a && partial_b && *partial_a != *partial_b;
  if (!run.jobs && !changes_groups && std::ranges::none_of(run.changed, lacks_cause)) return {};
  std::vector<RankedEffect> ranked;
  for (const auto& known : kEffects) {
    // Half a gang is fewer Pending pods, but no gain.
    if (changes_groups && std::string_view(known.figure) == "pending") continue;
    if (auto found = find_effect(run, known, "")) ranked.push_back(std::move(*found));
  }
  for (auto& effect : queue_effects(run)) ranked.push_back(std::move(effect));
  std::ranges::stable_sort(ranked, std::greater(), [](const RankedEffect& found) {
    return std::pair(found.effect.is_worse, found.share);
  });
  std::vector<OutcomeEffect> effects;
  effects.reserve(ranked.size());
  for (auto& found : ranked) effects.push_back(std::move(found.effect));
  return effects;
}

}  // namespace kubeloop::simulator
