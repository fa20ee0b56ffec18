// `kubeloop run`: runs scenario files, each on a cluster of its own, and reports the results.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <cstdio>
#include <cstring>

#include "clusters/spec/component_options.hpp"
#include "clusters/spec/program_launch.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/run/play.hpp"
#include "kubeloop/run/run.hpp"
#include "kubeloop/story_output.hpp"
#include "libs/base/real_clock.hpp"
#include "scenario-runner/language/workload.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/views/report/formats.hpp"
#include "scenario-runner/sweep/parallel_runs.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

bool is_played(const RunCommand& command) {
  return !command.speed.empty() || command.is_paused || !command.break_at.empty();
}

VirtualRunOptions options_for_report(const RunCommand& command, const Scenario& scenario, Detail detail,
                                     const ReportFiles& wanted) {
  VirtualRunOptions options = virtual_options(command, scenario);
  options.shows_revisions = wanted.has_other_than_junit() || text_verbosity(command) != Verbosity::kPlain;
  options.detail = detail;
  options.story_level = story_level(command.verbosity);
  return options;
}

RunReport run_virtual(const RunCommand& command, const Scenario& scenario, VirtualRunOptions options,
                      Terminal& terminal) {
  const Interruption interruption;
  std::optional<Player> player;
  if (is_played(command)) {
    player.emplace(command.speed.empty() ? 0 : parse_speed(command.speed).value_or(0), command.is_paused,
                   command.break_at);
  }
  const bool plays_log = player && command.is_raw;
  options.spectator =
      plays_log ? player->spectator() : progress_spectator(terminal, scenario.name, scenario.steps.size());
  if (player && !plays_log) player->find_breaks(options.spectator);
  RunReport report = run_and_compare(scenario, options, command.is_twice);
  terminal.done();
  // A story is chosen from the whole run, so it is played afterwards. In virtual time nobody can tell the difference.
  if (player && !plays_log) player->play(paragraphs_of(report, story_width()));
  report.is_told = player && !plays_log;
  return report;
}

// Tells the user which settings of the scenario a running cluster ignores.
void report_ignored_settings(const RunCommand& command, const Scenario& scenario, Terminal& terminal) {
  if (command.on.empty()) return;
  if (const auto record = read_cluster(command.on);
      record && scenario.release && *scenario.release != release_of(*record)) {
    terminal.line(fmt::format("warning: {} is for Kubernetes {}, but the cluster {} has {}", scenario.name,
                              scenario.release->text(), command.on, release_of(*record).text()));
  }
  std::string ignored;
  auto add = [&ignored](bool is_there, const char* what) {
    if (is_there) ignored += (ignored.empty() ? "" : ", ") + std::string(what);
  };
  add(!scenario.node_pools.empty(), "nodePools");
  add(!scenario.components.empty(), "components");
  add(scenario.control_plane.has_etcd, "store and apiservers");
  add(scenario.is_kubeadm, "control plane and add-ons");
  add(!scenario.state.path.empty(), "imported objects");
  add(!scenario.behaviours.empty(), "behaviours");
  add(scenario.kube_proxy_delay.has_value(), "settings of kube-proxy");
  add(scenario.is_start_instant, "instant pod starts");
  if (!ignored.empty()) {
    terminal.line("note: " + scenario.name + ": its " + ignored +
                  " are ignored, because it runs on an existing cluster");
  }
}

RunReport run_real_time(const RunCommand& command, const Scenario& scenario, Detail detail, bool is_live,
                        Terminal& terminal, bool& is_interrupted) {
  RunReport report;
  report.scenario = scenario.name;
  report.verdict = Verdict::kError;
  report.message = kInterruptedMessage;
  report_ignored_settings(command, scenario, terminal);
  announce_programs(scenario, terminal);
  int code = run_real([&](const Env& env, boost::asio::io_context& context) -> awaitable<int> {
    RealRunOptions options;
    options.seed = command.seed.value_or(scenario.seed);
    options.on = command.on;
    options.etcd = command.store.etcd;
    options.detail = detail;
    options.story_level = story_level(command.verbosity);
    options.story_width = story_width();
    options.keeps_cluster = command.keeps_cluster;
    options.bin_dir = program_folder();
    options.progress = [&](const std::string& text) {
      if (command.verbosity > 0) {
        terminal.begin(text);
      } else {
        terminal.begin_briefly(text);
      }
    };
    options.step_progress = [&terminal](std::int64_t done, std::int64_t all) { terminal.count(done, all, "objects"); };
    options.on_interruption = [&report](RunReport so_far) { report = std::move(so_far); };
    if (is_live) {
      options.print_story = [&terminal](const std::vector<Paragraph>& paragraphs) {
        terminal.done();
        print_paragraphs(paragraphs);
      };
    }
    if (scenario.runs_in_virtual_time && command.on.empty())
      options.on_long_step = [&terminal] {
        terminal.line("note: this waits in real time; --time virtual skips all waits");
      };
    if (const auto& pages = command_features().pages; pages && command.shows_page)
      options.beside = std::bind_front(pages->serve_live, std::cref(env), std::ref(context), command.page);
    auto result = co_await run_in_real_time(env, context, scenario, options);
    report = std::move(result.report);
    if (!result.kept_cluster.empty()) {
      terminal.line("the cluster is kept: kubeloop status --name " + result.kept_cluster + ", kubeloop down --name " +
                    result.kept_cluster);
    }
    co_return 0;
  });
  is_interrupted = code == kInterrupted;
  report.verdict == Verdict::kPassed ? terminal.done() : terminal.failed();
  return report;
}

std::string measurements(const RunReport& report) {
  std::string text;
  for (const auto& step : report.steps) {
    if (step.verdict == Verdict::kPassed && !step.message.empty()) text += "  " + step.message + "\n";
  }
  return text;
}

// "12 passed, 1 failed: NAME"
std::string summary(const std::vector<RunReport>& reports, std::size_t skipped_scenarios) {
  std::size_t skipped = 0;
  std::map<std::string, std::vector<std::string>> names;  // by the label of their verdict
  for (const auto& report : reports) {
    skipped += report.skipped().size();
    names[verdict_label(report.verdict)].push_back(report.scenario);
  }
  std::string text = fmt::format("{} passed", names[verdict_label(Verdict::kPassed)].size());
  for (const auto& [verdict, words] :
       {std::pair(Verdict::kAssertion, "failed"), std::pair(Verdict::kCannotTell, "cannot tell")}) {
    const auto& some = names[verdict_label(verdict)];
    if (!some.empty()) text += fmt::format(", {} {}: {}", some.size(), words, fmt::join(some, ", "));
  }
  if (skipped_scenarios > 0) text += fmt::format(", {} skipped", skipped_scenarios);
  if (skipped > 0) text += fmt::format("; steps and checks skipped under faults: {}", skipped);
  return text;
}

// With several runs, only those that fail have their story printed, unless the user asks for more.
bool prints_each_story(const RunCommand& command, bool is_only) {
  return is_only || !command.reports.empty() || command.verbosity > 0 || command.is_raw;
}

Detail detail_of_run(const RunCommand& command, const ReportFiles& wanted, bool is_only, bool is_virtual) {
  if (command.shows_page) return Detail::kObjects;
  const Detail detail = wanted.detail();
  if (detail != Detail::kPlainStory) return detail;
  // --twice compares the raw logs.
  if (text_verbosity(command) != Verbosity::kPlain || command.is_twice) return Detail::kStory;
  return prints_each_story(command, is_only) || is_played(command) || !is_virtual ? detail : Detail::kFailureStory;
}

void print_report(const RunCommand& command, RunReport& report, bool is_first, bool is_only) {
  if (prints_each_story(command, is_only) || report.verdict != Verdict::kPassed) {
    if (!is_first) print_text("\n");
    print_run_report(command, report);
  } else {
    print_text(verdict_line(report) + "\n");
  }
}

void make_warnings_fail(std::vector<SelectedRun>& runs) {
  for (SelectedRun& run : runs) {
    for (Step& step : run.scenario.steps) {
      if (auto* diagnose = std::get_if<DiagnoseStep>(&step.action)) diagnose->fails_on_warnings = true;
    }
  }
}

// Runs the selected scenarios, and prints their text in their order.
class RunList {
 public:
  RunList(const RunCommand& command, const std::vector<SelectedRun>& runs, const ReportFiles& wanted,
          Terminal& terminal)
      : command_(command), runs_(runs), wanted_(wanted), terminal_(terminal) {}

  // Returns false when the user has interrupted that.
  Result<bool> run_all() {
    // Programs may need the same port.
    const auto is_independent = [](const SelectedRun& run) {
      return run.is_virtual && run.scenario.programs.empty() &&
             scheduler_setup(run.scenario.components).program.line.empty();
    };
    if (runs_.size() > 1 && !is_played(command_) && std::ranges::all_of(runs_, is_independent)) return run_at_once();
    for (const SelectedRun& run : runs_) {
      announce(run);
      const bool is_live = runs_.size() == 1 && wanted_.has_text() && text_verbosity(command_) == Verbosity::kPlain &&
                           !is_benchmark(run);
      bool is_interrupted = false;
      take(run.is_virtual ? run_virtual(command_, run.scenario, options_of(run), terminal_)
                          : run_real_time(command_, run.scenario, detail_of(run), is_live, terminal_, is_interrupted));
      if (is_interrupted || Interruption::is_requested()) return false;
    }
    return true;
  }

  std::vector<RunReport> reports;

 private:
  Result<bool> run_at_once() {
    const Interruption interruption;
    const auto play = [this](std::size_t index) {
      return run_and_compare(runs_[index].scenario, options_of(runs_[index]), command_.is_twice);
    };
    const auto take_next = [this](RunReport report) {
      if (report.scenario.empty()) report.scenario = runs_[reports.size()].scenario.name;
      take(std::move(report));
      if (reports.size() < runs_.size()) announce(runs_[reports.size()]);
    };
    announce(runs_.front());
    const auto done = run_in_parallel({command_.workers, Interruption::is_requested}, runs_.size(), play, take_next);
    if (!done) return failure(done.error());
    return !Interruption::is_requested();
  }

  // It would spend most of its time on the story.
  [[nodiscard]] bool is_benchmark(const SelectedRun& run) const {
    return is_perf_workload(run.scenario) && command_.reports.empty() && !command_.shows_page;
  }
  [[nodiscard]] Detail detail_of(const SelectedRun& run) const {
    return is_benchmark(run) ? Detail::kSteps : detail_of_run(command_, wanted_, runs_.size() == 1, run.is_virtual);
  }
  [[nodiscard]] VirtualRunOptions options_of(const SelectedRun& run) const {
    return options_for_report(command_, run.scenario, detail_of(run), wanted_);
  }

  void announce(const SelectedRun& run) {
    if (runs_.size() == 1) return;
    const std::string left = time_left_text(std::ssize(reports), std::ssize(runs_), monotonic_time() - began_);
    terminal_.line(fmt::format("[{}/{}{}] {}", reports.size() + 1, runs_.size(), terminal_.is_interactive() ? left : "",
                               run.scenario.name));
  }

  void take(RunReport next) {
    const SelectedRun& run = runs_[reports.size()];
    RunReport& report = reports.emplace_back(std::move(next));
    report.command =
        repeating_command(command_, run.file, run.scenario, report.is_virtual, report.seed, report.shuffle_seed);
    if (!wanted_.has_text()) {
      terminal_.line(verdict_line(report));
    } else if (is_benchmark(run)) {
      print_text(verdict_line(report) + "\n" + measurements(report));
    } else {
      print_report(command_, report, reports.size() == 1, runs_.size() == 1);
    }
  }

  const RunCommand& command_;
  const std::vector<SelectedRun>& runs_;
  const ReportFiles& wanted_;
  Terminal& terminal_;
  Duration began_ = monotonic_time();
};

int select_and_run(const RunCommand& command, ReportFiles& wanted, std::vector<FileFinding>& findings) {
  Terminal terminal;
  if (command.files.empty() && command.manifests.kubectl.empty()) {
    terminal.error(
        "name your manifests or a scenario, as in `kubeloop run pod-creation`; `kubeloop run --list` shows the "
        "built-in ones");
    return static_cast<int>(Verdict::kUsage);
  }
  if (command.shows_page && command.seeds > 0) {
    terminal.error("--ui shows a single run; select one of the seeds with --seed");
    return static_cast<int>(Verdict::kUsage);
  }
  if (!command.shard.empty() && command.seeds == 0) {
    terminal.error("--shard divides the seeds of --seeds");
    return static_cast<int>(Verdict::kUsage);
  }
  const PageOptions& page = command.page;
  if (!command.shows_page && (page.port != 0 || page.opens_nothing || page.listens_everywhere)) {
    terminal.error("--port, --no-browser and --all-interfaces need --ui");
    return static_cast<int>(Verdict::kUsage);
  }
  const CommandFeatures& features = command_features();
  const auto& manifests = features.manifests;
  if (const auto code = manifests ? manifests->run_if_repository(command, wanted, terminal) : std::nullopt)
    return *code;
  auto selection = select_runs(command, terminal, &findings);
  if (!selection) return selection.error();
  std::vector<SelectedRun>& runs = selection->runs;
  wanted.set_skipped(std::move(selection->skipped));
  if (manifests && !runs.empty() && runs.front().file.empty())
    manifests->account_for_files(command, runs.front().scenario, wanted);
  if (manifests && command.manifests.declares) return manifests->declare(command, runs.front().scenario, terminal);
  if (command.fails_on_warnings) make_warnings_fail(runs);
  if (command.on.empty() && std::ranges::any_of(runs, &Scenario::is_start_instant, &SelectedRun::scenario))
    terminal.line(kInstantStartNote);
  if (features.each_write && (!command.faulted_program.empty() || !command.fault_points.empty()))
    return features.each_write->run(command, runs, wanted, terminal);
  if (const auto saved = write_postponed_files(); !saved) return terminal.fail(saved.error());
  if (command.seeds > 0) return run_sweep(command, runs, wanted, terminal);
  RunList list(command, runs, wanted, terminal);
  const auto ran = list.run_all();
  if (!ran) return terminal.fail(ran.error());
  const bool is_complete = *ran;
  const std::vector<RunReport>& reports = list.reports;
  const Verdict verdict = judgement_of(reports).verdict();
  if (runs.size() > 1 || !wanted.skipped().empty()) {
    const std::size_t unrun = runs.size() - reports.size();
    terminal.line(summary(reports, wanted.skipped().size()) + (unrun > 0 ? fmt::format("; {} not run", unrun) : ""));
  }
  if (manifests && is_complete && verdict == Verdict::kAssertion)
    manifests->point_to_declare(command, runs.front(), terminal);
  auto written = wanted.write(reports, is_complete ? "" : kInterruptedMessage);
  if (!written) terminal.error(written.error().message());
  for (const RunReport& report : reports) {
    if (!report.stage.cut.empty())
      terminal.line("note: " + (reports.size() > 1 ? "for " + report.scenario + ", " : "") + report.stage.cut);
  }
  auto failed = std::ranges::find_if(reports, [](const auto& r) { return verdict_label(r.verdict) == "FAIL"; });
  if (is_complete && !command.shrink_to.empty() && failed != reports.end()) {
    const SelectedRun& run = runs[static_cast<std::size_t>(failed - reports.begin())];
    auto shrunk = shrink_failure(command, run, virtual_options(command, run.scenario), *failed, terminal);
    if (!shrunk) terminal.error(shrunk.error().message());
  }
  if (!is_complete) return kInterrupted;
  if (const auto& pages = features.pages; pages && command.shows_page) {
    if (const int code = pages->serve_recording(pages->html_of(reports), command.page); code != 0) return code;
  }
  return exit_code_for(worse(verdict, written ? Verdict::kPassed : Verdict::kError));
}

}  // namespace

void announce_programs(const Scenario& scenario, Terminal& terminal) {
  for (const ProgramSpec& program : scenario.programs) {
    std::string line = "note: the scenario runs a program on this machine:";
    for (const std::string& word : program.command) line += " " + shell_word(word);
    terminal.line(line);
  }
}

int run_run(const RunCommand& command) {
  if (command.lists_built_in) return list_scenarios(command.selector, command.output == "json");
  auto wanted = ReportFiles::open(command);
  if (!wanted) return wanted.error();
  std::vector<FileFinding> findings;
  int code = select_and_run(command, *wanted, findings);
  const auto saved = code == static_cast<int>(Verdict::kUsage) ? Result<void>() : write_postponed_files();
  if (!saved) code = Terminal().fail(saved.error());
  return wanted->finish(code, std::move(findings));
}

}  // namespace kubeloop::cli
