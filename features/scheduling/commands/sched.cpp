// `kubeloop sched record` and `kubeloop sched diff`: record where the pods of scenarios go, and compare two sides
// (sched_sides.hpp), each in a run of its own or both in lockstep.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/sched_comparison.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/regression/job_outcome.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/results/confidential_values.hpp"
#include "kubeloop/results/result_file.hpp"
#include "libs/base/real_clock.hpp"
#include "scenario-runner/language/job_trace.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr std::size_t kListedPods = 20;  // of each scenario, without --all
constexpr const char* kDiffForms =
    "sched diff needs exactly two things to compare. Use one of these forms:\n"
    "  kubeloop sched diff RECORDING RECORDING\n"
    "  kubeloop sched diff RECORDING SCENARIO...\n"
    "  kubeloop sched diff SCENARIO... with --scheduler-config, --build, --scheduler or --kubernetes-version\n"
    "  kubeloop sched diff SCENARIO SCENARIO, if both have a `jobs` step\n"
    "--dump or --context can take the place of a SCENARIO.";

std::expected<std::vector<SelectedRun>, int> select_recorded(RunCommand selection, Terminal& terminal,
                                                             bool may_share_name = false) {
  if (selection.files.empty()) return {};
  selection.time = "virtual";
  selection.means_scenarios = true;
  selection.measures_throughput = false;
  auto selected = select_runs(selection, terminal);
  if (!selected) return std::unexpected(selected.error());
  std::set<std::string> names;
  for (auto& run : selected->runs) {
    run.scenario.seed = selection.seed.value_or(run.scenario.seed);
    if (names.insert(run.scenario.name).second || may_share_name) continue;
    terminal.error("two scenarios have the name " + run.scenario.name);
    return std::unexpected(static_cast<int>(Verdict::kUsage));
  }
  return std::move(selected->runs);
}

// The import of --dump or --context, for as long as the command runs. Its scenario has the name dump-replay.
class PassingImport {
 public:
  PassingImport() = default;
  PassingImport(const PassingImport&) = delete;
  PassingImport& operator=(const PassingImport&) = delete;
  ~PassingImport() {
    if (std::error_code ignored; !directory_.empty()) std::filesystem::remove_all(directory_, ignored);
  }

  Result<void> add_to(SchedCommand& command, Terminal& terminal) {
    if (!command.source.is_given()) return {};
    if (auto fetched = fetch_context(command.source, terminal); !fetched) return fetched;
    const Interruption interruption;
    Dump dump;
    if (auto read = read_dumps(std::move(command.source), false, {}, dump, terminal); !read) return read;
    if (!dump.is_imported) keep_listed_content(dump, {}, terminal).value();
    terminal.done();
    auto made = make_temporary_directory();
    if (!made) return failure(made.error());
    directory_ = std::move(*made);
    command.selection.files.push_back(directory_ + "/dump/replay.yaml");
    return write_imported(directory_ + "/dump", state_text(dump));
  }

 private:
  std::string directory_;
};

int refuse_usage(Terminal& terminal, const std::string& text) {
  terminal.error(text);
  return static_cast<int>(Verdict::kUsage);
}

// A later diff cannot run the baseline again, so a recording has the further runs that limits need, while they are
// cheap. The time of a scenario with controllers does not follow from its pods.
int usual_recorded_runs(const RecordedRun& run) {
  constexpr int kBuiltInPods = 12'000, kProgramPods = 4000, kMostProgramRuns = 2 * kRunsOfRound;
  if (run.has_jobs()) return kUsualJobRuns;
  if (!run.is_direct || run.pods.empty()) return 1;
  const int pods = static_cast<int>(run.pods.size());
  if (run.decided_by == DecidedBy::kKubeloop) return std::clamp(kBuiltInPods / pods, 1, kMostUsualRuns);
  return std::clamp(kProgramPods / pods, 1, kMostProgramRuns);
}

// Unless --runs asks for more, a slow program gets half a minute for them.
Result<void> record_further_runs(RecordedRun& first, int wanted, const SelectedRun& run, const Side& side,
                                 Terminal& terminal) {
  if (wanted > 0 || first.has_jobs() || first.decided_by == DecidedBy::kKubeloop)
    return add_runs_here(first, wanted > 0 ? wanted : usual_recorded_runs(first), run, side, terminal);
  const Duration end = monotonic_time() + std::chrono::seconds(30);
  for (int runs = 2; runs <= usual_recorded_runs(first); ++runs) {
    if (monotonic_time() > end) {
      terminal.line(fmt::format("note: {} has only {} runs, to save time; for --fail-if, record with --runs {}",
                                first.scenario, runs - 1, kMostUsualRuns));
      break;
    }
    if (auto added = add_runs_here(first, runs, run, side, terminal); !added) return added;
  }
  return {};
}

struct ComparedSides {
  const std::vector<RunDifference>& runs;
  std::string a;
  std::string b;
  std::size_t listed_pods;
};

const ReportTable<ComparedSides>& sched_diff_report_table() {
  static const ReportTable<ComparedSides> table(
      {{{"text"},
        [](const ComparedSides& diff, const std::string&) {
          return fmt::format("{}\nA: {}\nB: {}\n{}", judgement_of_diff(diff.runs).headline(), diff.a, diff.b,
                             differences_text(diff.runs, diff.listed_pods));
        }},
       {{"json", Syntax::kJson},
        [](const ComparedSides& diff, const std::string&) { return differences_json(diff.runs); }},
       {{"junit", Syntax::kMarkup},
        [](const ComparedSides& diff, const std::string&) { return differences_junit(diff.runs); }},
       {{"html", Syntax::kMarkup},
        [](const ComparedSides& diff, const std::string&) { return differences_html(diff.runs, diff.a, diff.b); }}},
      [](const WantedReport& report, const CommandFailure& failure) {
        return plain_failure_report(report, failure, "differs", true);
      });
  return table;
}

// Returns whether the run is a valid test.
bool print_recorded(const RecordedRun& run, const SchedRecording& all, Terminal& terminal) {
  terminal.line(placement_line(run));
  if (const std::size_t count = run.homeless.size(); count > 0) {
    const auto named = std::span(run.homeless).first(std::min(count, kListedPods));
    terminal.line(fmt::format("  running in the dump, but not scheduled here: {}{}", fmt::join(named, ", "),
                              count > named.size() ? fmt::format(" and {} more", count - named.size()) : ""));
  }
  if (run.outcome && run.outcome->batch && run.failure.empty()) {
    for (const auto& line : unfinished_job_lines(*run.outcome->batch)) terminal.line("  " + line);
  }
  if (run.is_repeatable == false)
    terminal.line("  its runs differ from each other, so a diff with this recording needs --fail-if");
  const bool is_empty = tests_nothing(run, all);
  for (const auto& line : summarize_untested(run.untested)) {
    if (run.is_imported || is_empty || (run.outcome && run.outcome->batch)) terminal.line("  not tested: " + line);
  }
  for (const LeftOut& idle : run.idle_extenders) terminal.line("  not tested: " + idle.subject + ": " + idle.text);
  if (!run.queue_difference.untested.empty()) terminal.line("  not tested: " + run.queue_difference.untested);
  if (!run.failure.empty() || is_empty) {
    terminal.error(run.scenario + " fails: " + (run.failure.empty() ? nothing_tested(run) : run.failure));
  }
  if (run.illegal.count > 0) terminal.error(run.scenario + " fails: the scheduler " + run.illegal.text());
  return run.failure.empty() && !is_empty && run.illegal.count == 0;
}

int compare_sides(SchedCommand& command, const Reports& reports) {
  Terminal terminal;
  PassingImport imported;
  if (auto added = imported.add_to(command, terminal); !added) return terminal.fail(added.error());
  auto sides = choose_sides(command);
  if (!sides) return refuse_usage(terminal, kDiffForms);
  if (command.is_lockstep && !(*sides)[1].recording.empty()) {
    return refuse_usage(terminal, "--lockstep runs the scheduler for B, so it needs scenarios, not a second recording");
  }
  // Another build gets paths, so that both run the same scenarios.
  auto paths = with_built_in_scenarios(command.selection.files);
  if (!paths) return terminal.fail(paths.error());
  command.selection.files = std::move(*paths);
  const bool has_scenario_sides = !sides->front().scenario.empty();
  auto runs = select_recorded(command.selection, terminal, has_scenario_sides);
  if (!runs) return runs.error();
  const auto has_jobs = [](const SelectedRun& run) { return job_trace_of(run.scenario) != nullptr; };
  if (has_scenario_sides && (runs->size() != 2 || !std::ranges::all_of(*runs, has_jobs)))
    return refuse_usage(terminal, kDiffForms);
  for (Side& side : *sides) {
    if (runs->size() == 1 && has_jobs(runs->front()) && runs_programs({}, runs->front().scenario))
      side.own_programs = runs->front().file;
  }
  if (!command.shrunk.empty()) {
    if (!can_shrink(*sides, *runs))
      return refuse_usage(terminal, "--shrink needs one replay.yaml from `import`, and does not work with --build");
    if (auto free = check_has_no_state(command.shrunk); !free) return terminal.fail(free.error());
    if (auto checked = check_result_directory(command.shrunk); !checked) return terminal.fail(checked.error());
  }
  Comparison comparison(command, *sides, *runs, terminal);
  auto differences = comparison.run();
  if (!differences) return terminal.fail(differences.error());
  note_idle_parts(*differences);
  const ComparedSides compared{*differences, (*sides)[0].name(),
                               (*sides)[1].name() + (comparison.is_in_lockstep() ? ", in lockstep" : ""),
                               command.lists_all ? SIZE_MAX : kListedPods};
  if (const auto written = reports.write(sched_diff_report_table().of(compared)); !written)
    return terminal.fail(written.error());
  const RunDifference& first = differences->front();
  if (!command.shrunk.empty() && first.verdict() == Verdict::kAssertion && first.problem.empty()) {
    command.is_lockstep = comparison.is_in_lockstep();
    const auto written = shrink_difference(command, *sides, runs->front(), first, terminal);
    if (!written) return terminal.fail(written.error());
  }
  return judgement_of_diff(*differences).exit_code();
}

}  // namespace

int run_sched_record(SchedCommand command) {
  Terminal terminal;
  if (command.schedulers.size() > 1) return refuse_usage(terminal, "sched record takes one --scheduler");
  if (const auto checked = check_result_file(command.file, ResultKind::kRecording); !checked)
    return terminal.fail(checked.error());
  PassingImport imported;
  if (auto added = imported.add_to(command, terminal); !added) return terminal.fail(added.error());
  if (command.selection.files.empty())
    return refuse_usage(terminal, "sched record needs a SCENARIO, --dump or --context");
  const auto runs = select_recorded(command.selection, terminal);
  if (!runs) return runs.error();
  const Side side =
      side_with(command, command.schedulers.empty() ? "" : command.schedulers[0], command.config, command.release);
  const auto other = command.against.empty() ? SchedRecording() : load_recording(command.against);
  auto recording = other ? record_here(*runs, side, {.other = &*other}, terminal) : other;
  if (!recording) return terminal.fail(recording.error());
  for (std::size_t i = 0; i < runs->size(); ++i) {
    if (auto added = record_further_runs(recording->at(i), command.runs, runs->at(i), side, terminal); !added)
      return terminal.fail(added.error());
  }
  bool are_valid = true;
  for (const auto& run : *recording) are_valid = print_recorded(run, *recording, terminal) && are_valid;
  if (std::ranges::any_of(*recording, [](const RecordedRun& run) { return run.illegal.count > 0; })) {
    terminal.line("Nothing was written: an illegal binding is no baseline.");
    return static_cast<int>(Verdict::kAssertion);
  }
  std::error_code is_new;
  if (!are_valid && !is_device_or_pipe(command.file) && !std::filesystem::is_empty(command.file, is_new) && !is_new) {
    terminal.line(command.file + " is unchanged, because the new recording contains this failure.");
    return static_cast<int>(Verdict::kAssertion);
  }
  for (auto& run : *recording) run.failure = without_confidential_values(run.failure);
  if (auto written = write_result_file(command.file, ResultKind::kRecording, recording_text(*recording)); !written)
    return terminal.fail(written.error());
  if (!are_valid) terminal.line("The recording was written, and contains this failure. Do not use it as a baseline.");
  return are_valid ? 0 : static_cast<int>(Verdict::kAssertion);
}

const ReportFormats& sched_diff_report_formats() {
  return sched_diff_report_table();
}

int run_sched_diff(SchedCommand command) {
  auto reports = Reports::open(sched_diff_report_table(), command.reports, "kubeloop sched diff");
  if (!reports) return reports.error();
  reports->print_too(command.format);
  return reports->finish(compare_sides(command, *reports));
}

}  // namespace kubeloop::cli
