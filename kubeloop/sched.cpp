// `kubeloop sched record` and `kubeloop sched diff`: record where the pods of scenarios go, and compare two sides. A
// side is a recording, or a run with a configuration of the scheduler, by this build of kubeloop or by another.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "kubeloop/built_in_files.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/run.hpp"
#include "libs/base/real_clock.hpp"
#include "simulator/cluster/component_options.hpp"
#include "simulator/launcher/cluster_directory.hpp"
#include "simulator/regression/recording.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr std::size_t kListedPods = 20;  // of each scenario, without --all

struct Side {
  std::string recording;  // a file; "" = the scenarios are run
  std::string config, build;

  std::string name() const {
    if (!recording.empty()) return recording;
    return (build.empty() ? "this build" : build) + (config.empty() ? "" : " with " + config);
  }
};

// "-" is stdout.
Result<void> write_output(const std::string& path, const std::string& text) {
  if (path == "-") {
    print_text(text);
  } else if (!(std::ofstream(path) << text << std::flush)) {
    return failure(500, "InternalError", path + " cannot be written: " + std::strerror(errno));
  }
  return {};
}

std::expected<std::vector<SelectedRun>, int> select_recorded(RunCommand selection, Terminal& terminal) {
  if (selection.files.empty()) return {};
  selection.time = "virtual";
  auto runs = select_runs(selection, terminal);
  if (!runs) return runs;
  std::set<std::string> names;
  for (auto& run : *runs) {
    run.scenario.seed = selection.seed.value_or(run.scenario.seed);
    if (names.insert(run.scenario.name).second) continue;
    terminal.error("two scenarios have the name " + run.scenario.name);
    return std::unexpected(static_cast<int>(Verdict::kUsage));
  }
  return runs;
}

std::string placement_line(const RecordedRun& run) {
  const auto pending = std::ranges::count(run.pods, "", &PodDecision::node);
  return fmt::format("{}: {} placed, {} Pending", run.scenario, std::ssize(run.pods) - pending, pending);
}

// An incomplete recording would pass for a complete one, so after Ctrl-C it is only summed up.
Result<SchedRecording> record_here(std::vector<SelectedRun> runs, const std::string& config_file,
                                   const SchedRecording& other, Terminal& terminal) {
  const auto config = config_file.empty() ? Result<std::string>() : load_scheduler_config(config_file);
  if (!config) return failure(config.error());
  const Interruption interruption;
  const Duration began = monotonic_time();
  SchedRecording recording;
  for (auto& run : runs) {
    if (!config_file.empty()) run.scenario.components["scheduler"].config = *config;
    const std::string left = time_left_text(std::ssize(recording), std::ssize(runs), monotonic_time() - began);
    const std::string title = fmt::format("[{}/{}{}] {}", recording.size() + 1, runs.size(), left, run.scenario.name);
    const Spectator spectator = progress_spectator(terminal, title, run.scenario.steps.size());
    auto recorded = record_run(run.scenario, other, &spectator);
    terminal.done();
    if (recorded) recording.push_back(std::move(*recorded));
    if (Interruption::is_requested()) {
      for (const auto& known : recording) terminal.line(placement_line(known));
      return failure(500, kInterruptedReason, "interrupted; nothing was written");
    }
    if (!recorded) return failure(recorded.error());
  }
  return recording;
}

// The command with which another build records. The two recordings lie in `folder`.
ProgramCall recording_call(const RunCommand& selection, const Side& side, const std::string& folder) {
  std::filesystem::path program = std::filesystem::absolute(side.build);
  for (const char* inside : {"build/bin/kubeloop", "bin/kubeloop", "kubeloop"}) {
    if (std::error_code error; is_regular_file(program / inside, error)) program /= inside;
  }
  ProgramCall call;
  call.folder = ".";
  call.within = 24h;
  call.command = {program, "sched", "record", "--against", folder + "/other.json", "-o", folder + "/own.json"};
  if (!side.config.empty()) call.command.push_back("--config=" + side.config);
  if (!selection.selector.empty()) call.command.push_back("--selector=" + selection.selector);
  if (selection.seed) call.command.push_back(fmt::format("--seed={}", *selection.seed));
  for (const auto& setting : selection.settings) call.command.push_back("--set=" + setting);
  call.command.insert(call.command.end(), selection.files.begin(), selection.files.end());
  return call;
}

Result<SchedRecording> record_by_build(const RunCommand& selection, const Side& side, const SchedRecording& other) {
  std::error_code error;
  std::string folder = std::filesystem::temp_directory_path(error) / "kubeloop-diff-XXXXXX";
  if (!mkdtemp(folder.data())) return failure(500, "InternalError", folder + ": " + std::strerror(errno));
  Result<ProgramEnd> end = failure(500, kInterruptedReason, "interrupted");
  if (auto written = write_output(folder + "/other.json", recording_text(other)); !written) {
    end = failure(written.error());
  } else {
    run_real([&](const Env& env, boost::asio::io_context&) -> awaitable<int> {
      end = co_await run_program(env, recording_call(selection, side, folder));
      co_return 0;
    });
  }
  auto recording = load_recording(folder + "/own.json");
  std::filesystem::remove_all(folder, error);
  if (recording) return recording;
  if (!end && end.error().reason == kInterruptedReason) return failure(end.error());
  const std::string why = end ? fmt::format("exit code {} {}", end->exit_code, end->err) : end.error().message;
  return failure(500, "InternalError",
                 "--build " + side.build + " has recorded nothing: " + why.substr(0, why.find_last_not_of(" \n") + 1));
}

// Takes the recordings out of the files. They come first; a single --config or --build belongs to B.
std::optional<std::array<Side, 2>> choose_sides(SchedCommand& command) {
  std::vector<std::string> recordings;
  auto& files = command.selection.files;
  std::ranges::copy_if(files, std::back_inserter(recordings), is_recording_file);
  std::erase_if(files, is_recording_file);
  const std::size_t given = recordings.size() + std::max(command.configs.size(), command.builds.size());
  if (given == 0 || given > 2 || files.empty() != (recordings.size() == 2)) return std::nullopt;
  recordings.resize(2);
  for (auto* list : {&command.configs, &command.builds}) list->insert(list->begin(), 2 - list->size(), "");
  return {{Side{recordings[0], command.configs[0], command.builds[0]},
           Side{recordings[1], command.configs[1], command.builds[1]}}};
}

bool has_estimates(const std::vector<RunDifference>& runs) {
  return std::ranges::any_of(
      runs, [](const auto& run) { return std::ranges::any_of(run.changed, &PodDifference::is_estimated); });
}

}  // namespace

int run_sched_record(const SchedCommand& command) {
  Terminal terminal;
  const auto runs = select_recorded(command.selection, terminal);
  if (!runs) return runs.error();
  const auto other = command.against.empty() ? SchedRecording() : load_recording(command.against);
  const auto recording = other ? record_here(*runs, command.config, *other, terminal) : other;
  if (!recording) return terminal.fail(recording.error());
  if (auto written = write_output(command.file, recording_text(*recording)); !written)
    return terminal.fail(written.error());
  Verdict verdict = Verdict::kPassed;
  for (const auto& run : *recording) {
    terminal.line(placement_line(run));
    if (run.failure.empty()) continue;
    terminal.error(run.scenario + " fails: " + run.failure);
    verdict = Verdict::kAssertion;
  }
  return static_cast<int>(verdict);
}

int run_sched_diff(SchedCommand command) {
  Terminal terminal;
  const auto sides = choose_sides(command);
  if (!sides) {
    terminal.error(
        "sched diff compares two recordings, a recording with scenarios, or scenarios with one or two --config or "
        "--build");
    return static_cast<int>(Verdict::kUsage);
  }
  for (const auto& file : command.configs) {  // before anything runs
    if (file.empty() || command.builds != std::vector<std::string>(2)) continue;
    if (auto config = load_scheduler_config(file); !config) return terminal.fail(config.error());
  }
  // Another build gets paths, so that both run the same scenarios.
  auto paths = with_built_in_scenarios(command.selection.files);
  if (!paths) return terminal.fail(paths.error());
  command.selection.files = std::move(*paths);
  const auto runs = select_recorded(command.selection, terminal);
  if (!runs) return runs.error();
  auto obtain = [&](const Side& side, const SchedRecording& other) {
    if (!side.recording.empty()) return load_recording(side.recording);
    return side.build.empty() ? record_here(*runs, side.config, other, terminal)
                              : record_by_build(command.selection, side, other);
  };
  const auto& [side_a, side_b] = *sides;
  auto a = obtain(side_a, {});
  const auto b = a ? obtain(side_b, *a) : a;
  if (!b) return terminal.fail(b.error());
  // Only now is it known which other nodes A should rate.
  if (side_a.recording.empty() && has_estimates(compare_recordings(*a, *b))) a = obtain(side_a, *b);
  if (!a) return terminal.fail(a.error());

  const auto differences = compare_recordings(*a, *b);
  command.reports.push_back(command.format + "=-");
  for (const auto& report : command.reports) {
    const std::string text =
        report.starts_with("json=") ? differences_json(differences)
        : report.starts_with("junit=")
            ? differences_junit(differences)
            : fmt::format("A: {}\nB: {}\n{}", side_a.name(), side_b.name(),
                          differences_text(differences, command.lists_all ? SIZE_MAX : kListedPods));
    if (auto written = write_output(report.substr(report.find('=') + 1), text); !written)
      return terminal.fail(written.error());
  }
  return std::ranges::any_of(differences, &RunDifference::differs) ? static_cast<int>(Verdict::kAssertion) : 0;
}

}  // namespace kubeloop::cli
