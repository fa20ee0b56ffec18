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

std::vector<std::string> figure_row(const RunDifference& run, const OutcomeFigure& figure, const std::string& queue) {
  const auto [a, b] = figure_runs(run, figure, queue);
  const bool is_single = a.size() == 1 && b.size() == 1;
  const auto cell = [&](const std::vector<double>& values, std::size_t side) -> std::string {
    if (is_single && queue.empty()) return figure_cell(run, figure, side);
    return values.empty() ? "?" : range_text(figure, values);
  };
  double change = a.empty() ? 0 : mean_of_runs(b) - mean_of_runs(a);
  if (!is_single) change = to_tenths(change);
  return {fmt::format("  {} ({})", figure.title, figure_key(figure.name, queue)), cell(a, 0), cell(b, 1),
          change == 0 ? "" : figure_text(figure, change, true)};
}

// "outcome of 8 runs"
std::string outcomes_title(const RunDifference& run) {
  const auto [a, b] = figure_runs(run, outcome_figure(run.jobs ? "unfinished-jobs" : "pending"));
  if (a.size() != b.size()) return fmt::format("outcome of {} and {} runs", a.size(), b.size());
  return a.size() == 1 ? "outcome of one run" : fmt::format("outcome of {} runs", a.size());
}

// A table of the figures that a limit names or that have changed; "" if there is none.
std::string outcomes_text(const RunDifference& run, bool lists_all) {
  if (!run.a || !run.b || (run.limits.empty() && !run.has_changes())) return "";
  std::vector<std::vector<std::string>> rows = {{outcomes_title(run), "A", "B", "B - A"}};
  for (const auto& figure : outcome_figures()) {
    std::set<std::string> queues;
    for (const auto& result : run.limits) {
      if (result.limit.figure == &figure) queues.insert(result.limit.queue);
    }
    const auto [a, b] = figures_in(run, figure);
    if (a && b && (lists_all || has_figure_changed(run, figure))) queues.emplace();
    for (const auto& queue : queues) rows.push_back(figure_row(run, figure, queue));
  }
  std::string tables = rows.size() > 1 ? aligned_rows(rows) : "";
  if (lists_all || run.limits.empty()) tables += aligned_rows(queue_table(run));
  std::string text;
  for (const auto line : split(tables, '\n')) {
    if (!line.empty()) text += fmt::format("  {}\n", line.substr(0, line.find_last_not_of(' ') + 1));
  }
  return text;
}

std::vector<std::string> limit_texts(const RunDifference& run, LimitAnswer answer) {
  std::vector<std::string> texts;
  for (const auto& result : run.limits) {
    if (result.answer == answer) texts.push_back(result.text);
  }
  return texts;
}

// Why the run does not pass, unless that is only its changes.
std::string objection_to_run(const RunDifference& run) {
  if (!run.problem.empty()) return run.problem;
  if (!run.illegal.empty()) return run.illegal;
  if (run.worst_limit() == LimitAnswer::kBroken)
    return fmt::format("B breaks {}", fmt::join(limit_texts(run, LimitAnswer::kBroken), " and "));
  if (run.worst_limit() == LimitAnswer::kUnclear)
    return fmt::format("B may break {}", fmt::join(limit_texts(run, LimitAnswer::kUnclear), " and "));
  if (!run.doubt.empty()) return "the changes may be chance, because " + run.doubt;
  if (run.verdict() != Verdict::kCannotTell) return "";
  return fmt::format("{} was not tested{}", run.left_out.front().subject,
                     run.left_out.size() > 1 ? fmt::format(", nor {} more", run.left_out.size() - 1) : "");
}

std::string remedy_of_doubt(const RunDifference& run) {
  if (!run.doubt.empty()) return "to judge a scheduler that decides at random, give limits with --fail-if";
  if (run.without_profile > 0) return "give B a profile for each schedulerName that A serves";
  return "more --runs can tell; a recording needs them too: `sched record --runs`";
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
  const bool limits_evictions = std::ranges::any_of(
      run.limits, [](const LimitResult& result) { return std::string_view(result.limit.figure->name) == "evictions"; });
  const auto lines = lists_all ? run.untested : summarize_untested(run.untested, limits_evictions);
  return fmt::format("  not tested:\n    {}\n", fmt::join(lines, "\n    "));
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

void add_limits_json(const RunDifference& run, ordered_json& entry) {
  if (run.limits.empty()) return;
  entry["brokenLimits"] = limit_texts(run, LimitAnswer::kBroken);
  entry["unclearLimits"] = limit_texts(run, LimitAnswer::kUnclear);
  for (const auto& result : run.limits) {
    const auto [a, b] = figure_runs(run, *result.limit.figure, result.limit.queue);
    entry["allRuns"][figure_key(result.limit.figure->name, result.limit.queue)] = {{"a", a}, {"b", b}};
  }
}

void add_jobs_json(const RunDifference& run, ordered_json& entry) {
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
  const std::size_t changed = run.jobs ? run.jobs->changed.size() : run.changed.size();
  // Most of these changes follow from earlier ones, so their causes would mislead.
  if (!run.limits.empty()) return fmt::format("{} of {} {}s changed in the first run", changed, all, noun);
  std::string causes;
  for (const auto& [cause, count] : counts) causes += fmt::format("{}{} {}", before_any(", ", causes), count, cause);
  return fmt::format("{} of {} {}s changed ({})", changed, all, noun, causes);
}

// What the decisions of the first runs have in common.
std::string decisions_line(const RunDifference& run) {
  std::string text = changes_headline(run);
  if (!run.queue_change.empty()) text = run.changed.empty() ? run.queue_change : text + "; " + run.queue_change;
  // Once jobs have changed, their ties say nothing.
  const std::size_t ties = run.jobs && run.jobs->changed.empty() ? run.jobs->ties : run.ties.value_or(0);
  if (ties > 0) text += fmt::format("; {} {}", ties, ties == 1 ? "is a tie" : "are ties");
  if (const auto [a, b] = run.releases; a != b)
    text += fmt::format("; Kubernetes {} in A, {} in B", a.text(), b.text());
  return text;
}

// The reason for the verdict. Among several runs, the first line of the diff has no room for it.
std::string reason_of_run(const RunDifference& run) {
  if (std::string objection = objection_to_run(run); !objection.empty()) return objection;
  if (!run.limits.empty()) return "B is within the limits";
  return run.has_changes() ? "B decides otherwise than A" : "B decides as A does";
}

std::string run_difference_text(const RunDifference& run, std::size_t limit, bool is_alone) {
  const bool lists_all = limit == SIZE_MAX;
  const bool is_brief = is_alone && run.a != nullptr && (run.problem.empty() || !run.changed.empty());
  std::string text = run.scenario + ": " + (is_brief ? decisions_line(run) : run_headline(run)) + "\n";
  if (!run.settings.empty()) text += fmt::format("  settings that differ: {}\n", fmt::join(run.settings, ", "));
  // With limits, pods may move.
  if (run.limits.empty() || !run.doubt.empty() || lists_all) {
    for (const auto& change : std::span(run.changed).first(std::min(limit, run.changed.size())))
      text += pod_difference_text(change);
    if (run.changed.size() > limit)
      text += fmt::format("  and {} more; --all lists them\n", run.changed.size() - limit);
  }
  text += outcomes_text(run, lists_all);
  if (run.jobs && (run.limits.empty() || lists_all)) text += changed_jobs_text(*run.jobs, limit);
  const bool has_doubt = !run.doubt.empty() || run.worst_limit() == LimitAnswer::kUnclear;
  if (run.verdict() == Verdict::kCannotTell && has_doubt) text += "  remedy: " + remedy_of_doubt(run) + "\n";
  if (run.verdict() == Verdict::kCannotTell) text += left_out_text(run.left_out);
  return text + untested_text(run, lists_all);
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
  if (!decision) return "absent";
  if (!decision->node.empty()) return decision->node;
  return decision->victims.empty() ? "Pending" : "nominated";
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
  const bool is_only_about_changes = run.limits.empty() && objection_to_run(run).empty();
  return decisions_line(run) + (is_only_about_changes ? "" : "; " + reason_of_run(run));
}

Judgement judgement_of_diff(const std::vector<RunDifference>& runs) {
  Judgement judgement{.name = "kubeloop sched diff"};
  for (const auto& run : runs) judgement.found = worse(judgement.found, run.verdict());
  const auto passed = std::ranges::count(runs, Verdict::kPassed, &RunDifference::verdict);
  judgement.summary =
      runs.size() == 1 ? reason_of_run(runs.front()) : fmt::format("{} of {} scenarios pass", passed, runs.size());
  return judgement;
}

std::string differences_text(const std::vector<RunDifference>& runs, std::size_t limit) {
  std::string text;
  for (const auto& run : runs) text += run_difference_text(run, limit, runs.size() == 1);
  return text;
}

std::string differences_json(const std::vector<RunDifference>& runs) {
  ordered_json all = {{"format", 1},
                      {"verdict", verdict_name(judgement_of_diff(runs).verdict())},
                      {"differs", std::ranges::any_of(runs, &RunDifference::differs)},
                      {"runs", ordered_json::array()}};
  for (const auto& run : runs) {
    ordered_json entry = {{"scenario", run.scenario}, {"pods", run.pods}, {"changed", ordered_json::array()}};
    entry["verdict"] = verdict_name(run.verdict());
    if (!run.problem.empty()) entry["problem"] = run.problem;
    if (!run.illegal.empty()) entry["illegal"] = run.illegal;
    if (!run.doubt.empty()) entry["doubt"] = run.doubt;
    if (!run.settings.empty()) entry["settings"] = run.settings;
    for (const auto& change : run.changed) {
      entry["changed"].push_back({{"pod", change.pod()},
                                  {"plugin", change.plugin},
                                  {"estimated", change.is_estimated},
                                  {"why", change.why},
                                  {"a", side_json(change.a, change)},
                                  {"b", side_json(change.b, change)}});
      if (change.plugin.empty()) entry["changed"].back()["effect"] = change.effect;
    }
    add_jobs_json(run, entry);
    if (!run.queue_change.empty()) entry["ownQueue"] = run.queue_change;
    if (run.a) entry["kubernetesVersions"] = {{"a", run.releases[0].text()}, {"b", run.releases[1].text()}};
    if (run.ties) entry["ties"] = *run.ties;
    if (run.b) entry["outcomes"] = {{"a", outcome_json(run, 0)}, {"b", outcome_json(run, 1)}};
    add_limits_json(run, entry);
    entry["notTested"] = run.untested;
    entry["leftOut"] = ordered_json::array();
    for (const LeftOut& idle : run.left_out)
      entry["leftOut"].push_back({{"subject", idle.subject}, {"cause", idle.cause}, {"text", idle.text}});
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
      text += fmt::format(R"(<failure type="{}" message="{}">{}</failure>)",
                          run.verdict() == Verdict::kCannotTell ? verdict_name(run.verdict()) : "changed",
                          escape_markup(run_headline(run)),
                          escape_markup(run_difference_text(run, kMaxJunitPods, false)));
    } else {
      text += "<system-out>" + escape_markup(untested_text(run)) + "</system-out>";
    }
    text += "</testcase>\n";
  }
  return text + "  </testsuite>\n</testsuites>\n";
}

}  // namespace kubeloop::simulator
