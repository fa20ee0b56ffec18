// Prints the results of `kubeloop run --fault-each-write`.
#include "features/operators/commands/each_write.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/launcher/cluster_up.hpp"
#include "features/operators/each-write/each_write.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/story_output.hpp"
#include "libs/base/command_line.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

struct EachWriteOutput {
  const RunCommand& command;
  const ReportFiles& wanted;
  Terminal& terminal;
  std::vector<RunReport> reports;
  std::size_t tried = 0;
  std::size_t failed = 0;
  std::size_t missed = 0;
  std::size_t broken = 0;  // runs that failed although their fault never began

  void print(const std::string& line) const { wanted.has_text() ? print_text(line + "\n") : terminal.line(line); }

  void take(const SelectedRun& run, PointResult result) {
    RunReport& report = reports.emplace_back(std::move(result.report));
    const bool is_passed = report.verdict == Verdict::kPassed;
    report.command = repeating_command(command, run.file, run.scenario, false, report.seed, std::nullopt) +
                     " --fault-each-write " + command.faulted_program;
    const char* outcome = is_passed || result.is_nothing_selected ? "passes" : "fails";
    if (report.verdict == Verdict::kCannotTell) outcome = "cannot be judged";
    if (result.point.fault.empty()) return print(fmt::format("{} {} without faults", report.scenario, outcome));
    report.scenario += " with " + result.point.text();
    report.command += " --fault-at " + result.point.text();
    if (!is_passed && result.request.empty()) {
      ++broken;
      return print(fmt::format("  FAIL {:<16} this run failed without its fault", result.point.text()));
    }
    const bool is_missed = is_passed && (result.request.empty() || !result.has_hit);
    if (is_missed && !result.request.empty()) result.request += ": no watch to delay";
    if (!result.missed_change.empty()) result.request = "this run did not " + result.missed_change;
    if (result.request.empty()) result.request = "this run had fewer writes";
    ++(is_missed ? missed : tried);
    if (!is_passed) ++failed;
    const char* mark = is_passed ? "ok  " : "FAIL";
    print(fmt::format("  {} {:<16} {}", is_missed ? "skip" : mark, result.point.text(), result.request));
    if (is_passed && !result.fewer_creations.empty()) print("       note: " + result.fewer_creations);
    if (is_passed) report.stage = {};  // a page with hundreds of recordings would not open
  }

  // The stories of most failures are alike, so only the first is printed.
  void print_failures() const {
    const auto verbosity = text_verbosity(command);
    bool tells_story = wanted.has_text();
    for (const RunReport& report : reports) {
      if (report.verdict == Verdict::kPassed) continue;
      print("\n" + (tells_story ? to_text(report, verbosity) : verdict_line(report) + "\n") +
            "  repeat: " + report.command);
      tells_story = tells_story && command.verbosity > 0;
    }
    if (tried + missed + broken == 0) return;
    // Neither setting helps if a step has failed.
    const auto ends_differently = [](const RunReport& report) {
      return report.verdict != Verdict::kPassed &&
             std::ranges::all_of(report.steps, [](const auto& step) { return step.verdict == Verdict::kPassed; });
    };
    if (failed > 0 && std::ranges::any_of(reports, ends_differently)) {
      print("\nIf a field may differ, add it to the program's ignoreFields.");
      print("If objects may be created again, add their resource to its mayRecreate.");
    }
    print(fmt::format("\n{} of {} faults changed the outcome{}{}", failed, tried,
                      missed > 0 ? fmt::format("; {} more hit nothing", missed) : "",
                      broken > 0 ? fmt::format("; {} more failed without their fault", broken) : ""));
  }
};

awaitable<int> fault_each_scenario(const std::vector<SelectedRun>* runs, EachWriteOptions options,
                                   EachWriteOutput* output, const Env& env, boost::asio::io_context& context) {
  for (const SelectedRun& run : *runs) {
    announce_programs(run.scenario, output->terminal);
    options.run.seed = output->command.seed.value_or(run.scenario.seed);
    options.on_result = std::bind_front(&EachWriteOutput::take, output, std::cref(run));
    co_await fault_each_write(env, context, run.scenario, options);
  }
  co_return 0;
}

std::string each_write_problem(const RunCommand& command, const std::vector<SelectedRun>& runs) {
  if (command.faulted_program.empty()) return "--fault-at needs --fault-each-write";
  if (!command.on.empty() || command.keeps_cluster || command.shows_page)
    return "--fault-each-write makes a cluster for each run, and cannot be used with --name, --keep or --ui";
  for (const SelectedRun& run : runs) {
    if (std::ranges::count(run.scenario.programs, command.faulted_program, &ProgramSpec::name) == 0)
      return fmt::format("{} has no program \"{}\" in spec.programs", run.scenario.name, command.faulted_program);
  }
  return "";
}

}  // namespace

void define_each_write(CommandLine& command, RunCommand& run) {
  command.begin_group("Test an operator, in real time");
  command
      .add("--fault-each-write", run.faulted_program,
           "run the scenario again with each fault at each write of this program, and compare the final objects")
      .named("PROGRAM");
  command.add("--fault-at", run.fault_points, "try only these faults or writes: kill:3, stale, or 5")
      .named("POINT,...")
      .repeatable();
}

int run_each_write(const RunCommand& command, const std::vector<SelectedRun>& runs, const ReportFiles& reports,
                   Terminal& terminal) {
  std::string problem = each_write_problem(command, runs);
  EachWriteOptions options{.program = command.faulted_program, .workers = std::max(command.workers, 1)};
  for (const std::string& text : command.fault_points) {
    const auto points = parse_fault_points(text);
    if (!points) problem = "--fault-at: " + points.error().message();
    if (points) options.selected.insert(options.selected.end(), points->begin(), points->end());
  }
  if (!problem.empty()) {
    terminal.error(problem);
    return static_cast<int>(Verdict::kUsage);
  }
  EachWriteOutput output{command, reports, terminal};
  options.on_note = std::bind_front(&EachWriteOutput::print, &output);
  options.run.etcd = command.store.etcd;
  options.run.detail = std::max(reports.detail(), Detail::kStory);
  options.run.bin_dir = program_folder();
  const int code = run_real(std::bind_front(fault_each_scenario, &runs, options, &output));
  output.print_failures();
  std::ranges::stable_partition(output.reports, [](const auto& report) { return report.verdict != Verdict::kPassed; });
  Verdict verdict = output.tried == 0 && output.missed > 0 ? Verdict::kError : Verdict::kPassed;
  const std::string why_unfinished =
      code != 0 ? kInterruptedMessage : (verdict == Verdict::kPassed ? "" : "no fault has hit a write");
  if (const auto written = reports.write(output.reports, why_unfinished); !written)
    return terminal.fail(written.error());
  for (const RunReport& report : output.reports) verdict = worse(verdict, report.verdict);
  return code != 0 ? code : exit_code_for(verdict);
}

}  // namespace kubeloop::cli
