// `kubeloop run --seeds N`: runs the scenarios with N seeds each, in parallel processes, and reports the failures.
#include "kubeloop/run/run.hpp"

#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "kubeloop/long_work.hpp"
#include "scenario-runner/sweep/sweep.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr std::size_t kShownSeeds = 8;
constexpr std::size_t kShownCauses = 6;

std::set<FaultArea> areas_of(const RunCommand& command) {
  std::set<FaultArea> areas;
  for (const auto& name : command.fault_areas) {
    if (auto area = find_area(name)) areas.insert(*area);
  }
  return areas;
}

SweepOptions sweep_options(const RunCommand& command) {
  SweepOptions options;
  options.first_seed = command.seed.value_or(1);
  options.seeds = command.seeds;
  options.shuffles = command.shuffles || command.shuffle_seed.has_value();
  options.draws_faults = command.draws_faults || !command.fault_areas.empty();
  options.fault_areas = areas_of(command);
  options.is_twice = command.is_twice;
  options.fidelity = command.is_wire ? Fidelity::kWire : Fidelity::kDirect;
  options.medium = command.has_sqlite ? Medium::kSqlite : Medium::kMemory;
  options.plays_all_heartbeats = command.plays_all_heartbeats;
  options.workers = command.workers;
  options.shard = parse_shard(command.shard).value_or(Shard());
  return options;
}

double cpu_seconds_of_workers() {
  struct rusage used{};
  getrusage(RUSAGE_CHILDREN, &used);
  auto seconds = [](const timeval& t) { return static_cast<double>(t.tv_sec) + static_cast<double>(t.tv_usec) / 1e6; };
  return seconds(used.ru_utime) + seconds(used.ru_stime);
}

// Failures of one scenario with the same verdict and violation.
struct Group {
  const SweepFailure* first = nullptr;
  std::vector<std::uint64_t> others;
};

std::vector<Group> grouped(const std::vector<SweepFailure>& failures) {
  std::vector<Group> groups;
  for (const auto& failure : failures) {
    auto same = std::ranges::find_if(groups, [&](const Group& group) {
      return group.first->scenario == failure.scenario && group.first->verdict == failure.verdict &&
             group.first->violation == failure.violation;
    });
    if (same == groups.end()) {
      groups.push_back({&failure, {}});
    } else {
      same->others.push_back(failure.seed);
    }
  }
  return groups;
}

std::string command_repeating_failure(const RunCommand& command, const SelectedRun& run, const SweepFailure& failure) {
  std::optional<std::uint64_t> shuffle_seed;
  if (sweep_options(command).shuffles) shuffle_seed = failure.seed;
  std::string text = repeating_command(command, run.file, run.scenario, true, failure.seed, shuffle_seed);
  const std::size_t end_of_options = command.manifests.kubectl.empty() ? text.size() : text.find(" -- kubectl");
  return failure.verdict == Verdict::kDiverged ? text.insert(end_of_options, " --twice") : text;
}

void print_group(const RunCommand& command, const std::vector<SelectedRun>& runs, const Group& group) {
  const SweepFailure& failure = *group.first;
  const SelectedRun& run = runs[failure.scenario];
  print_text(fmt::format("{} {}, seed {}: {}: {}\n", verdict_label(failure.verdict), run.scenario.name, failure.seed,
                         verdict_name(failure.verdict), failure.message));
  std::size_t shown = std::min(failure.causes.size(), kShownCauses);
  for (std::size_t i = 0; i < shown; ++i) {
    print_text(fmt::format("     {}{}\n", i == 0 ? "          " : "because of ", failure.causes[i]));
  }
  if (!group.others.empty()) {
    std::string seeds;
    for (std::size_t i = 0; i < std::min(group.others.size(), kShownSeeds); ++i) {
      seeds += fmt::format("{}{}", i == 0 ? "" : ", ", group.others[i]);
    }
    if (group.others.size() > kShownSeeds) seeds += ", ...";
    fmt::print("     likewise with {} more: seeds {}\n", group.others.size(), seeds);
  }
  print_text("     again: " + command_repeating_failure(command, run, failure) + "\n");
}

nlohmann::ordered_json sweep_json(const RunCommand& command, const std::vector<SelectedRun>& runs,
                                  const SweepResult& result) {
  auto failures = nlohmann::ordered_json::array();
  for (const auto& failure : result.failures) {
    const SelectedRun& run = runs[failure.scenario];
    failures.push_back({{"scenario", run.scenario.name},
                        {"seed", failure.seed},
                        {"verdict", verdict_name(failure.verdict)},
                        {"message", failure.message},
                        {"causes", failure.causes},
                        {"command", command_repeating_failure(command, run, failure)}});
  }
  auto skipped = nlohmann::ordered_json::array();
  for (const auto& [what, count] : result.skipped)
    skipped.push_back({{"scenario", runs[what.first].scenario.name}, {"name", what.second}, {"runs", count}});
  return {
      {"runs", result.runs},     {"passed", result.runs - result.failures.size()}, {"failed", result.failures.size()},
      {"faults", result.faults}, {"interrupted", Interruption::is_requested()},    {"failures", failures},
      {"skipped", skipped}};
}

// A test case for each seed, and a skipped one for each step or check that was left out.
std::string sweep_junit(const RunCommand& command, const std::vector<SelectedRun>& runs, const SweepResult& result,
                        const std::vector<SkippedScenario>& skipped) {
  std::vector<std::pair<std::string, std::vector<JunitCase>>> suites;
  for (const auto& run : runs) suites.push_back({run.scenario.name, {}});
  for (const auto& failure : result.failures) {
    const std::string again = command_repeating_failure(command, runs[failure.scenario], failure);
    suites[failure.scenario].second.push_back({.name = fmt::format("seed {}", failure.seed),
                                               .verdict = failure.verdict,
                                               .message = failure.message + "\nto run it again: " + again});
  }
  for (const auto& [scenario, seed] : result.passes) suites[scenario].second.push_back({fmt::format("seed {}", seed)});
  for (const auto& [what, count] : result.skipped)
    suites[what.first].second.push_back({.name = what.second, .message = "skipped under faults", .is_skipped = true});
  if (Interruption::is_requested())
    suites.push_back({"the sweep", {{.name = "all seeds", .verdict = Verdict::kError, .message = "interrupted"}}});
  return suites_to_junit(suites, skipped);
}

// A report without steps for each kind of failure, and for each scenario that has none.
std::vector<RunReport> sweep_verdicts(const RunCommand& command, const std::vector<SelectedRun>& runs,
                                      const SweepResult& result) {
  std::vector<RunReport> reports;
  if (Interruption::is_requested())
    reports.push_back({.scenario = "the sweep", .verdict = Verdict::kError, .message = kInterruptedMessage});
  for (const Group& group : grouped(result.failures)) {
    const SweepFailure& failure = *group.first;
    RunReport& report = reports.emplace_back();
    report.scenario = runs[failure.scenario].scenario.name;
    report.description = fmt::format("seeds that fail in this way: {}", group.others.size() + 1);
    report.seed = failure.seed;
    report.verdict = failure.verdict;
    report.message = failure.message;
    report.command = command_repeating_failure(command, runs[failure.scenario], failure);
  }
  for (std::size_t i = 0; i < runs.size() && !Interruption::is_requested(); ++i) {
    if (std::ranges::count(result.failures, i, &SweepFailure::scenario) > 0) continue;
    reports.push_back(
        {.scenario = runs[i].scenario.name, .description = "all seeds pass", .seed = command.seed.value_or(1)});
  }
  for (RunReport& report : reports) report.is_virtual = true;
  return reports;
}

void print_sweep(const RunCommand& command, const std::vector<SelectedRun>& runs, const SweepResult& result) {
  for (const auto& group : grouped(result.failures)) print_group(command, runs, group);
  for (const auto& [what, count] : result.skipped)
    print_text(
        fmt::format("SKIP {}, {}: skipped under fault injection\n", runs[what.first].scenario.name, what.second));
  const auto count = result.skipped.size();
  const std::string skipped =
      count == 0 ? "" : fmt::format("; {} {} skipped", count, count == 1 ? "step or check" : "steps or checks");
  double hours = static_cast<double>(result.virtual_time.count()) / 3.6e12;
  fmt::print("{} runs: {} passed, {} failed{}; {:.1f} virtual hours, {} faults, {} turns, {:.0f} s of CPU\n",
             result.runs, result.passes.size(), result.failures.size(), skipped, hours, result.faults,
             result.loop_steps, cpu_seconds_of_workers());
}

}  // namespace

VirtualRunOptions virtual_options(const RunCommand& command, const Scenario& scenario) {
  auto sweep = sweep_options(command);
  VirtualRunOptions options = options_of(sweep, command.seed.value_or(scenario.seed));
  options.shuffle_seed = command.shuffle_seed ? command.shuffle_seed : scenario.shuffle_seed;
  if (command.shuffles) options.shuffle_seed = options.seed;
  return options;
}

int run_sweep(const RunCommand& command, const std::vector<SelectedRun>& runs, const ReportFiles& reports,
              Terminal& terminal) {
  std::vector<Scenario> scenarios;
  for (const auto& run : runs) scenarios.push_back(run.scenario);
  auto options = sweep_options(command);
  const std::uint64_t seeds = options.shard.size_of(options.seeds);
  std::optional<Interruption> interruption(std::in_place);
  options.has_quit = Interruption::is_requested;
  std::signal(SIGPIPE, SIG_IGN);
  if (reports.has_other_than_junit())
    terminal.line("note: --seeds reports only verdicts; run a single seed for its story and its diagnosis");
  terminal.begin(fmt::format("{} {} with {} seeds each{}{}", scenarios.size(),
                             scenarios.size() == 1 ? "scenario" : "scenarios", seeds,
                             options.draws_faults ? ", with faults" : "", options.shuffles ? ", shuffled" : ""));
  terminal.progress(fmt::format("0 of {} runs", seeds * scenarios.size()));
  auto progress = [&terminal](std::uint64_t done, std::uint64_t all, std::size_t failed) {
    const std::string what = failed > 0 ? fmt::format("runs ({} failed)", failed) : "runs";
    terminal.count(static_cast<std::int64_t>(done), static_cast<std::int64_t>(all), what);
  };
  auto result = sweep(scenarios, options, progress);
  interruption.reset();
  if (!result) return terminal.fail(result.error());
  result->failures.empty() && !Interruption::is_requested() ? terminal.done() : terminal.failed();
  if (command.output == "json") {
    auto document = sweep_json(command, runs, *result);
    add_skipped_scenarios(document, reports.skipped());
    print_json(document);
  } else {
    print_sweep(command, runs, *result);
  }
  const auto written = reports.write_with(sweep_verdicts(command, runs, *result), [&](std::string_view format) {
    return format == "junit" ? std::optional(sweep_junit(command, runs, *result, reports.skipped())) : std::nullopt;
  });
  if (!written) terminal.error(written.error().message());
  if (Interruption::is_requested()) {
    terminal.line(fmt::format("interrupted after {} of {} runs", result->runs, seeds * scenarios.size()));
    return kInterrupted;
  }
  if (!command.shrink_to.empty() && !result->failures.empty()) {
    const SweepFailure& first = result->failures.front();
    const SelectedRun& run = runs[first.scenario];
    VirtualRunOptions one = options_of(options, first.seed);
    auto failed = run_and_compare(run.scenario, one, options.is_twice);
    auto shrunk = shrink_failure(command, run, one, failed, terminal);
    if (!shrunk) terminal.error(shrunk.error().message());
  }
  return exit_code_for(written ? result->verdict() : worse(result->verdict(), Verdict::kError));
}

}  // namespace kubeloop::cli
