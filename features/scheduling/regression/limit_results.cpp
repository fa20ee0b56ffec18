// Collects a metric from all runs of both sides, and judges the limits of a diff by them. Declared in recording.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "features/scheduling/regression/job_outcome.hpp"
#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

// The first run, and the further ones. Empty if the scheduler did not run at the end.
std::vector<const RunOutcome*> outcomes_of_side(const RecordedRun& run) {
  if (!run.outcome) return {};
  std::vector<const RunOutcome*> outcomes = {&*run.outcome};
  for (const auto& outcome : run.further) outcomes.push_back(&outcome);
  return outcomes;
}

std::vector<double> values_of_side(const RecordedRun* run, const std::string& key) {
  std::vector<double> values;
  if (run == nullptr) return values;
  for (const RunOutcome* outcome : outcomes_of_side(*run)) {
    if (!outcome->figures.contains(key)) break;
    values.push_back(outcome->figures.at(key));
  }
  // These two can be counted in any recording of pods.
  if (values.empty() && (key == "pending" || key == "evictions") && !run->has_jobs())
    values.push_back(figures_of_decisions(run->pods).at(key));
  return values;
}

// Repeats the only run of a side that would decide the same again, so that it pairs with all runs of the other side.
void repeat_sure_runs(const RunDifference& run, FigureRuns& values) {
  const std::size_t most = std::max({values[0].size(), values[1].size(), std::size_t{2}});
  if (run.a->is_exact() && values[0].size() == 1) values[0].resize(most, values[0].front());
  if (run.b->is_exact() && values[1].size() == 1) values[1].resize(most, values[1].front());
}

std::string why_figure_is_missing(const RunDifference& run, const OutcomeLimit& limit) {
  if (!run.jobs) {
    const std::string_view name = limit.figure->name;
    const bool counts_jobs = name.ends_with("-gpu-hours") || name.ends_with("-jobs") || name == "fragmented-gpus";
    if (limit.figure->is_job_time || counts_jobs) return "only a replay of jobs has it";
    if (name == "partial-groups") return "no pod belongs to a group; if one does, record again";
    if (name == "stranded-gpus") return "no pod requests GPUs, or only one side has counted groups; then record again";
    if (name == "gpu") return "no node has GPUs; if one has, record again";
    if (name == "same-node") return "no scheduled pod shares its controller with another pod";
    if (name == "skew" || name == "same-zone") return "that needs two zones, and pods that share a controller";
    return "no time passes in it; if some does, record again";
  }
  if (!limit.queue.empty()) return fmt::format("the jobs' queues are: {}", fmt::join(run.jobs->queues, ", "));
  std::vector<std::string_view> names;
  for (const auto& figure : outcome_figures()) {
    if (!values_of_side(run.b, figure.name).empty()) names.emplace_back(figure.name);
  }
  return fmt::format("this replay of jobs has: {}", fmt::join(names, ", "));
}

// The waits leave out unfinished jobs, so an upper limit on a time would pass for a side that gives up early.
LimitResult judge_endless_jobs(const RunDifference& run, const OutcomeLimit& limit) {
  if (!run.jobs || !limit.figure->is_job_time || !limit.is_above) return {limit};
  const auto in_a = outcomes_of_side(*run.a);
  std::vector<double> counts;
  for (const RunOutcome* outcome : outcomes_of_side(*run.b)) {
    const auto& of_a = in_a[std::min(counts.size(), in_a.size() - 1)]->batch;
    if (!outcome->batch || !of_a) break;
    JobNames names = unfinished_jobs_of(*outcome->batch, limit.queue);
    for (const auto name : limit.is_change ? unfinished_jobs_of(*of_a) : JobNames()) names.erase(name);
    counts.push_back(static_cast<double>(names.size()));
  }
  const std::string left = range_text(outcome_figure("unfinished-jobs"), counts);
  return {limit, judge_limit(OutcomeLimit(), {}, counts), fmt::format("{} (B leaves {} unfinished)", limit.text, left)};
}

LimitResult judge_figure(const RunDifference& run, const OutcomeLimit& limit, FigureRuns values) {
  const std::string of_a = values[0].empty() ? "?" : range_text(*limit.figure, values[0]);
  LimitResult result{limit, {}, fmt::format("{} ({} -> {})", limit.text, of_a, range_text(*limit.figure, values[1]))};
  repeat_sure_runs(run, values);
  // Where only one pair of runs exists and its decisions are the same, chance has had no part.
  if (limit.is_change && std::min(values[0].size(), values[1].size()) == 1 && !run.has_changes()) {
    for (auto& side : values) side = std::vector(2, side.front());
  }
  result.answer = judge_limit(limit, values[0], values[1]);
  if (run.without_profile == 0) return result;
  result.text.insert(result.text.size() - 1, fmt::format("; B has no profile for {} of the pods", run.without_profile));
  result.answer = std::max(result.answer, LimitAnswer::kUnclear);
  return result;
}

}  // namespace

FigureRuns figure_runs(const RunDifference& run, const OutcomeFigure& figure, const std::string& queue) {
  const std::string key = figure_key(figure.name, queue);
  FigureRuns values{values_of_side(run.a, key), values_of_side(run.b, key)};
  if (key == "pending") {
    for (double& value : values[1]) value += static_cast<double>(run.without_profile);
  }
  if (key == "stranded-gpus" && !run.jobs) {  // it includes the GPUs of groups, so both sides must have counted those
    const bool a_has_groups = !values_of_side(run.a, "partial-groups").empty();
    const bool b_has_groups = !values_of_side(run.b, "partial-groups").empty();
    if (a_has_groups != b_has_groups) values.at(a_has_groups ? 1 : 0).clear();
  }
  // Runs without a partner would widen only one range.
  const std::size_t pairs = run.limits.empty() ? 1 : std::min(values[0].size(), values[1].size());
  for (auto& side : values) {
    if (run.limits.empty() || pairs > 1) side.resize(std::min(side.size(), pairs));
  }
  return values;
}

std::array<std::optional<double>, 2> figures_in(const RunDifference& run, const OutcomeFigure& figure,
                                                const std::string& queue) {
  const auto [a, b] = figure_runs(run, figure, queue);
  return {a.empty() ? std::nullopt : std::optional(a.front()), b.empty() ? std::nullopt : std::optional(b.front())};
}

bool has_figure_changed(const RunDifference& run, const OutcomeFigure& figure) {
  FigureRuns values = figure_runs(run, figure);
  if (values[0].empty() || values[1].empty()) return false;
  if (values[0].size() == 1 && values[1].size() == 1) return values[0] != values[1];
  if (std::min(values[0].size(), values[1].size()) == 1 && !run.has_changes()) return false;
  repeat_sure_runs(run, values);
  return std::ranges::any_of(std::array{true, false}, [&values](bool is_above) {
    return judge_limit({.is_above = is_above, .is_change = true}, values[0], values[1]) == LimitAnswer::kBroken;
  });
}

Result<void> apply_limits(RunDifference& run, const std::vector<OutcomeLimit>& limits) {
  run.limits.clear();
  if (run.a == nullptr || run.b == nullptr || !run.problem.empty()) return {};
  for (const auto& limit : limits) run.limits.push_back({limit});
  for (LimitResult& result : run.limits) {
    const OutcomeLimit limit = result.limit;
    FigureRuns values = figure_runs(run, *limit.figure, limit.queue);
    if (values[1].empty() || (values[0].empty() && limit.is_change)) {
      return failure(400, "BadRequest",
                     fmt::format("{}: {} has no figure for {}: {}", run.scenario, values[1].empty() ? "B" : "A",
                                 limit.text, why_figure_is_missing(run, limit)));
    }
    result = judge_figure(run, limit, std::move(values));
    if (LimitResult endless = judge_endless_jobs(run, limit); endless.answer > result.answer)
      result = std::move(endless);
  }
  return {};
}

LimitAnswer RunDifference::worst_limit() const {
  LimitAnswer worst = LimitAnswer::kKept;
  for (const auto& result : limits) worst = std::max(worst, result.answer);
  return worst;
}

Verdict RunDifference::verdict() const {
  if (!problem.empty() || !illegal.empty() || worst_limit() == LimitAnswer::kBroken) return Verdict::kAssertion;
  if (!doubt.empty() || worst_limit() == LimitAnswer::kUnclear) return Verdict::kCannotTell;
  return limits.empty() && has_changes() ? Verdict::kAssertion : verdict_with(Verdict::kPassed, left_out);
}

}  // namespace kubeloop::simulator
