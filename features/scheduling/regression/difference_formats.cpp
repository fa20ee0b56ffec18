// Writes the differences between two recordings as text, JSON or JUnit XML. Declared in recording.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/scheduling/regression/recording.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::ordered_json;

constexpr std::size_t kMaxJunitPods = 100;  // of a scenario
constexpr std::size_t kMaxListedJobs = 3;   // without --all; one change delays many jobs, so the first ones say most

// The totals that one run gives to the nodes that the two runs have chosen.
ordered_json totals_in(const PodDecision* side, const PodDifference& change) {
  ordered_json totals = ordered_json::object();
  for (const auto* chooser : {change.a, change.b}) {
    const NodeRating* rating = side && chooser ? rating_of(*side, chooser->node) : nullptr;
    if (rating && rating->total) totals[chooser->node] = *rating->total;
  }
  return totals;
}

std::string pod_difference_text(const PodDifference& change) {
  std::string text = fmt::format("  {}: {} -> {}\n    ", change.pod(), place_of(change.a), place_of(change.b));
  if (!change.plugin.empty()) text += (change.is_estimated ? "probably " : "") + change.plugin + ": ";
  text += change.why + "\n";
  for (const auto& [name, side] : {std::pair("A", change.a), std::pair("B", change.b)}) {
    const ordered_json totals = totals_in(side, change);
    std::string list;
    for (const auto& [node, total] : totals.items()) list += (list.empty() ? "" : ", ") + node + " " + total.dump();
    if (!list.empty()) text += fmt::format("    totals in {}: {}\n", name, list);
  }
  return text;
}

// A table of the figures that both sides have, or "" if they are all equal.
std::string outcomes_text(const RunDifference& run) {
  if (!run.a || !run.b) return "";
  constexpr std::size_t kPodTitleWidth = 40, kJobTitleWidth = 52;
  const std::size_t width = run.jobs ? kJobTitleWidth : kPodTitleWidth;
  const bool is_period = run.b->outcome && run.b->outcome->is_period;
  std::string text =
      fmt::format("  {:<{}}{:>9}{:>9}\n", is_period ? "outcome over the period" : "outcome", width + 2, "A", "B");
  bool differs = run.broken_limits.has_value();
  for (const auto& figure : outcome_figures()) {
    const auto [a, b] = figures_in(run, figure);
    if (!a || !b) continue;
    differs = differs || *a != *b;
    text += fmt::format("    {:<{}}{:>9}{:>9}{}\n", fmt::format("{} ({})", figure.title, figure.name), width,
                        figure_cell(run, figure, 0), figure_cell(run, figure, 1),
                        *a == *b ? "" : "  " + figure_text(figure, *b - *a, true));
  }
  if (!differs && run.changed.empty() && !(run.jobs && run.has_changes())) return "";
  const std::string queues = aligned_rows(queue_table(run));
  for (const auto line : split(queues, '\n')) {
    if (!line.empty()) text += fmt::format("  {}\n", line);
  }
  return text;
}

std::string changed_jobs_text(const JobChanges& jobs, std::size_t limit) {
  if (jobs.changed.empty()) return "";
  const std::size_t listed = std::min(limit == SIZE_MAX ? limit : kMaxListedJobs, jobs.changed.size());
  std::string text = listed < jobs.changed.size() ? "  the first jobs that changed (--all lists the others):\n"
                                                  : "  jobs that changed:\n";
  for (const auto& change : std::span(jobs.changed).first(listed))
    text += fmt::format("    {}: {}\n", change.job, change.why);
  return text;
}

std::string untested_text(const RunDifference& run, bool lists_all = true) {
  if (!run.a) return "";
  if (run.untested.empty()) return "  not tested: no known gaps\n";
  return fmt::format("  not tested:\n    {}\n",
                     fmt::join(lists_all ? run.untested : summarize_untested(run.untested), "\n    "));
}

// `side` is 0 for A, and 1 for B.
ordered_json outcome_json(const RunDifference& run, std::size_t side) {
  std::set<std::string> queues = run.jobs ? run.jobs->queues : std::set<std::string>();
  queues.emplace();
  ordered_json figures = ordered_json::object();
  for (const auto& queue : queues) {
    for (const auto& figure : outcome_figures()) {
      if (const auto value = figures_in(run, figure, queue).at(side)) figures[figure_key(figure.name, queue)] = *value;
    }
  }
  return figures;
}

void add_jobs_and_effects(const RunDifference& run, ordered_json& entry) {
  for (const auto& effect : outcome_effects(run))
    entry["effects"].push_back({{"worse", effect.is_worse}, {"text", effect.text}});
  if (!run.unrepeatable.empty()) entry["notRepeatable"] = run.unrepeatable;
  if (!run.jobs) return;
  entry["jobs"] = run.jobs->count;
  entry["ties"] = run.jobs->ties;
  entry["changedJobs"] = ordered_json::array();
  for (const auto& change : run.jobs->changed)
    entry["changedJobs"].push_back({{"job", change.job}, {"effect", change.effect}, {"why", change.why}});
}

// "3 of 20 pods changed (2 due to NodeAffinity, 1 Pending only in B)"
std::string changes_headline(const RunDifference& run) {
  std::map<std::string, int> counts;
  for (const auto& change : run.changed) ++counts[change.plugin.empty() ? change.effect : "due to " + change.plugin];
  if (run.jobs) {
    for (const auto& change : run.jobs->changed) ++counts[change.effect];
  }
  const std::size_t all = run.jobs ? run.jobs->count : run.pods;
  const char* noun = run.jobs ? "job" : "pod";
  if (counts.empty()) return fmt::format("the same decisions for {} {}{}", all, noun, all == 1 ? "" : "s");
  std::string causes;
  for (const auto& [cause, count] : counts) causes += fmt::format("{}{} {}", before_any(", ", causes), count, cause);
  return fmt::format("{} of {} {}s changed ({})", run.jobs ? run.jobs->changed.size() : run.changed.size(), all, noun,
                     causes);
}

std::string run_difference_text(const RunDifference& run, std::size_t limit) {
  std::string text = run.scenario + ": " + run_headline(run) + "\n";
  for (const auto& effect : outcome_effects(run))
    text += fmt::format("  {} {}\n", effect.is_worse ? "worse: " : "better:", effect.text);
  for (std::size_t i = 0; i < std::min(limit, run.changed.size()); ++i) text += pod_difference_text(run.changed[i]);
  if (run.changed.size() > limit) text += fmt::format("  and {} more; --all lists them\n", run.changed.size() - limit);
  text += outcomes_text(run);
  if (run.jobs) text += changed_jobs_text(*run.jobs, limit);
  return text + untested_text(run, limit == SIZE_MAX);
}

ordered_json side_json(const PodDecision* side, const PodDifference& change) {
  if (!side) return nullptr;
  if (side->node.empty()) return {{"node", nullptr}, {"message", side->message}};
  ordered_json entry = {{"node", side->node}, {"totals", totals_in(side, change)}};
  if (!side->devices.empty()) entry["devices"] = side->devices;
  return entry;
}

}  // namespace

std::string place_of(const PodDecision* decision) {
  return !decision ? "absent" : decision->node.empty() ? "Pending" : decision->node;
}

std::string figure_cell(const RunDifference& run, const OutcomeFigure& figure, std::size_t side) {
  const bool is_cut_off =
      std::string_view(figure.name) == "makespan" && figures_in(run, outcome_figure("unfinished-jobs")).at(side) > 0;
  return (is_cut_off ? ">" : "") + figure_text(figure, figures_in(run, figure).at(side).value());
}

std::vector<std::vector<std::string>> queue_table(const RunDifference& run) {
  if (!run.jobs || run.jobs->queues.size() < 2) return {};
  std::vector<std::vector<std::string>> rows = {
      {"queue, A -> B", "median wait", "average wait", "worst wait", "preempted jobs"}};
  for (const auto& queue : run.jobs->queues) {
    rows.push_back({"  " + queue});
    for (const char* name : {"job-wait-median", "job-wait-average", "job-wait-max", "preempted-jobs"}) {
      const OutcomeFigure& figure = outcome_figure(name);
      const auto [a, b] = figures_in(run, figure, queue);
      rows.back().push_back(a && b ? figure_text(figure, *a) + " -> " + figure_text(figure, *b) : "");
    }
  }
  return rows;
}

std::string run_headline(const RunDifference& run) {
  if (run.changed.empty() && !run.problem.empty()) return run.problem;
  std::string text = changes_headline(run);
  if (!run.queue_change.empty()) text = run.changed.empty() ? run.queue_change : text + "; " + run.queue_change;
  if (!run.unrepeatable.empty()) text = run.unrepeatable + "; " + text;
  // Once jobs have changed, their ties say nothing.
  const std::size_t ties = run.jobs && run.jobs->changed.empty() ? run.jobs->ties : run.ties.value_or(0);
  if (ties > 0) text += fmt::format("; {} {}", ties, ties == 1 ? "is a tie" : "are ties");
  if (const auto [a, b] = run.releases; a != b)
    text += fmt::format("; Kubernetes {} in A, {} in B", a.text(), b.text());
  if (!run.problem.empty()) text += "; " + run.problem;
  if (!run.broken_limits) return text;
  if (run.broken_limits->empty()) return text + "; within the limits";
  return fmt::format("{}; fails {}", text, fmt::join(*run.broken_limits, " and "));
}

std::string differences_text(const std::vector<RunDifference>& runs, std::size_t limit) {
  std::string text;
  for (const auto& run : runs) text += run_difference_text(run, limit);
  return text;
}

std::string differences_json(const std::vector<RunDifference>& runs) {
  ordered_json all = {
      {"format", 1}, {"differs", std::ranges::any_of(runs, &RunDifference::differs)}, {"runs", ordered_json::array()}};
  for (const auto& run : runs) {
    ordered_json entry = {{"scenario", run.scenario}, {"pods", run.pods}, {"changed", ordered_json::array()}};
    if (!run.problem.empty()) entry["problem"] = run.problem;
    for (const auto& change : run.changed) {
      entry["changed"].push_back({{"pod", change.pod()},
                                  {"plugin", change.plugin},
                                  {"estimated", change.is_estimated},
                                  {"why", change.why},
                                  {"a", side_json(change.a, change)},
                                  {"b", side_json(change.b, change)}});
      if (change.plugin.empty()) entry["changed"].back()["effect"] = change.effect;
    }
    add_jobs_and_effects(run, entry);
    if (!run.queue_change.empty()) entry["ownQueue"] = run.queue_change;
    if (run.a) entry["kubernetesVersions"] = {{"a", run.releases[0].text()}, {"b", run.releases[1].text()}};
    if (run.ties) entry["ties"] = *run.ties;
    if (run.b) entry["outcomes"] = {{"a", outcome_json(run, 0)}, {"b", outcome_json(run, 1)}};
    if (run.broken_limits) entry["brokenLimits"] = *run.broken_limits;
    entry["notTested"] = run.untested;
    all["runs"].push_back(std::move(entry));
  }
  return all.dump(1, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

std::string differences_junit(const std::vector<RunDifference>& runs) {
  const std::string counts = fmt::format(R"(name="kubeloop sched diff" tests="{}" failures="{}" errors="0")",
                                         runs.size(), std::ranges::count_if(runs, &RunDifference::differs));
  std::string text =
      fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites {0}>\n  <testsuite {0}>\n", counts);
  for (const auto& run : runs) {
    text += fmt::format(R"(    <testcase name="{}" classname="scheduling">)", escape_markup(run.scenario));
    if (run.differs()) {
      text += fmt::format(R"(<failure type="changed" message="{}">{}</failure>)", escape_markup(run_headline(run)),
                          escape_markup(run_difference_text(run, kMaxJunitPods)));
    } else {
      text += "<system-out>" + escape_markup(untested_text(run)) + "</system-out>";
    }
    text += "</testcase>\n";
  }
  return text + "  </testsuite>\n</testsuites>\n";
}

}  // namespace kubeloop::simulator
