// `kubeloop sched record` and `kubeloop sched diff`: record where the pods of scenarios go, and compare two sides
// (sched_sides.hpp), each in a run of its own or both in lockstep.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/scheduling/cases/cases.hpp"
#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/sched_sides.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/regression/job_outcome.hpp"
#include "features/scheduling/regression/repeatability.hpp"
#include "features/scheduling/replay/direct_replay.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/results/result_file.hpp"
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

bool has_estimates(const std::vector<RunDifference>& runs) {
  return std::ranges::any_of(
      runs, [](const auto& run) { return std::ranges::any_of(run.changed, &PodDifference::is_estimated); });
}

int refuse_usage(Terminal& terminal, const std::string& text) {
  terminal.error(text);
  return static_cast<int>(Verdict::kUsage);
}

// Runs one scenario once more, to see whether its programs repeat their decisions. Null if it has none.
RunAgain repetition_of(const SelectedRun& run, Side side, Counterpart counterpart, Terminal& terminal) {
  const bool has_programs = runs_programs(side, run.scenario) ||
                            (counterpart.follower != nullptr && runs_programs(*counterpart.follower, run.scenario));
  if (!has_programs) return nullptr;
  side.own_queue = 0;
  counterpart.is_repetition = true;
  return [run, side, counterpart, &terminal]() -> Result<RecordedRun> {
    auto recording = record_here({run}, side, counterpart, terminal);
    return recording ? Result<RecordedRun>(std::move(recording->front())) : failure(recording.error());
  };
}

// A later diff cannot run the baseline again, so a recording of jobs says whether its programs repeat themselves.
Result<void> note_repeatability(RecordedRun& first, int runs, const RunAgain& again) {
  if (!first.outcome || !first.outcome->batch || !first.failure.empty()) return {};
  if (!again) first.is_repeatable = true;
  for (int run = 1; again && run < runs && first.is_repeatable != false; ++run) {
    const auto next = again();
    if (!next) return failure(next.error());
    first.is_repeatable = have_same_decisions(first, *next);
  }
  return {};
}

class Comparison {
 public:
  Comparison(const SchedCommand& command, std::array<Side, 2> sides, std::vector<SelectedRun> runs, Terminal& terminal)
      : command_(command), sides_(std::move(sides)), runs_(std::move(runs)), terminal_(terminal) {}

  // The result points into this object.
  Result<std::vector<RunDifference>> run() {
    // Before anything runs.
    for (const auto& side : sides_) {
      if (!side.recording.empty() || !side.build.empty()) continue;
      if (auto setup = setup_of_side(side, runs_.front().scenario); !setup) return failure(setup.error());
    }
    return command_.is_lockstep ? in_lockstep() : freely();
  }

 private:
  Result<void> obtain(const Side& side, const SchedRecording& other, SchedRecording& into) {
    auto recording = !side.recording.empty() ? load_recording(side.recording)
                     : side.build.empty()    ? record_here(runs_of(side), side, {.other = &other}, terminal_)
                                             : record_by_build(command_.selection, side, other);
    if (!recording) return failure(recording.error());
    into = std::move(*recording);
    if (side.recording.empty()) return {};
    share_name_of_jobs(into);
    take_releases_of(into);
    return {};
  }

  // If each side is one replay of jobs, B gets A's name: `sched generate` names a scenario after its directory.
  void share_name_of_jobs(SchedRecording& loaded) {
    const auto is_one_replay = [](const SchedRecording& runs) {
      return runs.size() == 1 && runs.front().outcome && runs.front().outcome->batch;
    };
    if (!is_one_replay(a_) || !is_one_replay(loaded)) return;
    loaded.front().scenario = a_.front().scenario;
    if (runs_.size() == 1 && sides_[1].build.empty() && job_trace_of(runs_.front().scenario) != nullptr)
      runs_.front().scenario.name = a_.front().scenario;
  }

  // Two scenarios that are a side each are compared under the name of the first.
  std::vector<SelectedRun> runs_of(const Side& side) const {
    if (side.scenario.empty()) return runs_;
    SelectedRun own = runs_.at(&side == sides_.data() ? 0 : 1);
    own.scenario.name = runs_.front().scenario.name;
    return {std::move(own)};
  }

  RunAgain again(const Side& side, const std::string& scenario, const Counterpart& counterpart) {
    for (const auto& run : runs_of(side)) {
      if (run.scenario.name == scenario) return repetition_of(run, side, counterpart, terminal_);
    }
    return nullptr;
  }

  // A scenario that names no version runs with the one that its recording names.
  void take_releases_of(const SchedRecording& recording) {
    for (auto& run : runs_) {
      const RecordedRun* recorded = find_run(recording, run.scenario.name);
      if (recorded != nullptr && !run.scenario.release) run.scenario.release = recorded->release;
    }
  }

  Result<std::vector<RunDifference>> freely() {
    const auto& [side_a, side_b] = sides_;
    auto done = obtain(side_a, {}, a_);
    if (done) done = obtain(side_b, a_, b_);
    // Only now is it known which other nodes A should rate. A program might decide otherwise a second time.
    const bool can_repeat = side_a.recording.empty() && side_a.program.line.empty();
    if (done) done = check_comparable(a_, b_);
    if (done && can_repeat && has_estimates(compare_recordings(a_, b_))) done = obtain(side_a, b_, a_);
    if (!done) return failure(done.error());
    auto differences = compare_recordings(a_, b_);
    std::vector<OutcomeLimit> limits;
    for (const auto& text : command_.limits) limits.push_back(parse_outcome_limit(text).value());
    if (auto applied = apply_limits(differences, limits); !applied) return failure(applied.error());
    for (auto& one : differences) {
      RunAgain repeat_a = again(side_a, one.scenario, {});
      // Our own scheduler always repeats itself.
      if (!repeat_a && side_a.recording.empty() && side_a.build.empty()) repeat_a = [&one] { return *one.a; };
      done = check_repeatability(one, command_.runs, repeat_a, again(side_b, one.scenario, {.other = &a_}));
      if (!done) return failure(done.error());
    }
    return differences;
  }

  Result<std::vector<RunDifference>> in_lockstep() {
    const auto& [side_a, side_b] = sides_;
    const bool is_recorded = !side_a.recording.empty() || !side_a.build.empty();
    std::vector<RunDifference> unmatched;
    if (is_recorded) {
      if (auto obtained = obtain(side_a, {}, a_); !obtained) return failure(obtained.error());
      unmatched = take_unmatched();
    }
    auto runs = is_recorded ? record_here(runs_, side_b, {.leader = &a_}, terminal_)
                            : record_here(runs_, side_a, {.follower = &side_b}, terminal_);
    if (!runs) return failure(runs.error());
    b_ = std::move(*runs);
    if (auto checked = check_comparable(a_, b_); !checked) return failure(checked.error());
    auto differences = compare_in_lockstep(b_);
    for (auto& one : differences) {
      const auto both = is_recorded ? again(side_b, one.scenario, {.leader = &a_})
                                    : again(side_a, one.scenario, {.follower = &side_b});
      if (auto checked = check_lockstep_repeatability(one, command_.runs, both); !checked)
        return failure(checked.error());
    }
    differences.insert(differences.end(), unmatched.begin(), unmatched.end());
    return differences;
  }

  // Leaves the runs that A has too.
  std::vector<RunDifference> take_unmatched() {
    std::vector<RunDifference> unmatched;
    for (const auto& run : a_) {
      const auto is_it = [&run](const SelectedRun& one) { return one.scenario.name == run.scenario; };
      if (std::ranges::none_of(runs_, is_it)) unmatched.push_back({run.scenario, "only A has this scenario"});
    }
    std::erase_if(runs_, [&](const SelectedRun& run) {
      if (find_run(a_, run.scenario.name)) return false;
      unmatched.push_back({run.scenario.name, "only B has this scenario"});
      return true;
    });
    return unmatched;
  }

  const SchedCommand& command_;
  std::array<Side, 2> sides_;
  std::vector<SelectedRun> runs_;
  Terminal& terminal_;
  SchedRecording a_, b_;
};

bool can_shrink(const std::array<Side, 2>& sides, const std::vector<SelectedRun>& runs) {
  const auto runs_here = [](const Side& side) { return side.recording.empty() && side.build.empty(); };
  if (!std::ranges::all_of(sides, runs_here) || runs.size() != 1) return false;
  const Scenario& scenario = runs.front().scenario;
  const ComponentSetup own = scheduler_setup(scenario.components);
  return is_direct_replay(scenario) && scenario.state.reschedules_all && own.config.empty() && own.program.line.empty();
}

Result<void> shrink(SchedCommand command, std::array<Side, 2> sides, SelectedRun run, const RunDifference& found,
                    Terminal& terminal) {
  command.runs = 1;
  Dump dump;
  if (auto read = read_dump(run.scenario.state.path, dump); !read) return read;
  if (dump.header.format == 0) keep_listed_content(dump, {}, terminal).value();
  dump.header.gaps.clear();
  const auto served = served_names(setup_of_side(sides[0], run.scenario).value()).value();
  for (auto& object : dump.objects) {  // or a pod would go with the node that it had
    const bool is_free =
        dump_kind(object) == "Pod" && annotation_of(object, kPinnedAnnotation).empty() && object.contains("spec");
    if (is_free && served.contains(object["spec"].value("schedulerName", "default-scheduler")))
      object["spec"].erase("nodeName");
  }
  if (!found.changed.empty()) sides[0].own_queue = sides[1].own_queue = 0;
  const auto is_minimal = shrink_dump(dump, [&](const Dump& trial) -> Result<bool> {
    run.scenario.state.text = std::make_shared<const std::string>(state_text(trial));
    run.scenario.name = fmt::format("shrinking: {} objects", trial.objects.size());
    Comparison comparison(command, sides, {run}, terminal);
    const auto runs = comparison.run();
    if (!runs) return failure(runs.error());
    return runs->front().differs() && runs->front().problem.empty();
  });
  if (!is_minimal) return failure(is_minimal.error());
  terminal.line(fmt::format("shrunk to {} nodes and {} pods{}: {}/replay.yaml",
                            std::ranges::count(dump.objects, "Node", dump_kind),
                            std::ranges::count(dump.objects, "Pod", dump_kind),
                            *is_minimal ? "" : ", and --shrink may get further on that", command.shrunk));
  return write_imported(command.shrunk, state_text(dump));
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
          return fmt::format("A: {}\nB: {}\n{}", diff.a, diff.b, differences_text(diff.runs, diff.listed_pods));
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
    terminal.line("  not repeatable: another run differed, so only --fail-if can fail a diff with this recording");
  const bool is_empty = tests_nothing(run, all);
  for (const auto& line : summarize_untested(run.untested)) {
    if (run.is_imported || is_empty || (run.outcome && run.outcome->batch)) terminal.line("  not tested: " + line);
  }
  if (!run.queue_difference.untested.empty()) terminal.line("  not tested: " + run.queue_difference.untested);
  if (!run.failure.empty() || is_empty) {
    terminal.error(run.scenario + " fails: " + (run.failure.empty() ? kNothingTested : run.failure));
  }
  return run.failure.empty() && !is_empty;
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
      return refuse_usage(terminal,
                          "--shrink needs one replay.yaml from `import`, and does not work with recordings: set A and "
                          "B with --scheduler-config, --scheduler or --kubernetes-version");
    if (auto free = check_has_no_state(command.shrunk); !free) return terminal.fail(free.error());
    if (auto checked = check_result_directory(command.shrunk); !checked) return terminal.fail(checked.error());
  }
  Comparison comparison(command, *sides, *runs, terminal);
  const auto differences = comparison.run();
  if (!differences) return terminal.fail(differences.error());
  const ComparedSides compared{*differences, (*sides)[0].name(),
                               (*sides)[1].name() + (command.is_lockstep ? ", in lockstep" : ""),
                               command.lists_all ? SIZE_MAX : kListedPods};
  if (const auto written = reports.write(sched_diff_report_table().of(compared)); !written)
    return terminal.fail(written.error());
  if (!command.shrunk.empty() && differences->front().differs() && differences->front().problem.empty()) {
    const auto written = shrink(command, *sides, runs->front(), differences->front(), terminal);
    if (!written) return terminal.fail(written.error());
  }
  return std::ranges::any_of(*differences, &RunDifference::differs) ? static_cast<int>(Verdict::kAssertion) : 0;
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
    const RunAgain again = repetition_of(runs->at(i), side, {}, terminal);
    const auto noted = note_repeatability(recording->at(i), command.runs, again);
    if (!noted) return terminal.fail(noted.error());
  }
  bool are_valid = true;
  for (const auto& run : *recording) are_valid = print_recorded(run, *recording, terminal) && are_valid;
  std::error_code is_new;
  if (!are_valid && !is_device_or_pipe(command.file) && !std::filesystem::is_empty(command.file, is_new) && !is_new) {
    terminal.line(command.file + " is unchanged, because the new recording contains this failure.");
    return static_cast<int>(Verdict::kAssertion);
  }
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
