// Chooses the sides of a diff from the command line, and runs the scenarios for one of them.
#include "features/scheduling/commands/sched_sides.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/spec/component_options.hpp"
#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/batch/job_replay.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/regression/job_outcome.hpp"
#include "features/scheduling/regression/repeatability.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/results/result_file.hpp"
#include "libs/base/real_clock.hpp"
#include "scenario-runner/language/job_trace.hpp"
#include "scenario-runner/sweep/worker_messages.hpp"

namespace kubeloop::cli {
namespace {

using simulator::ComponentSetup;
using simulator::SchedRecording;

constexpr const char* kOurScheduler = "kubeloop";

std::filesystem::path program_of_build(const std::string& build) {
  std::filesystem::path program = std::filesystem::absolute(build);
  for (const char* inside : {"build/bin/kubeloop", "bin/kubeloop", "kubeloop"}) {
    if (std::error_code error; is_regular_file(program / inside, error)) program /= inside;
  }
  return program;
}

// The command of the daemon `scheduler` that belongs to this kubeloop.
std::string scheduler_daemon_of(const std::filesystem::path& program, KubernetesRelease release) {
  std::error_code ignored;
  const auto daemon =
      simulator::daemon_program(std::filesystem::canonical(program, ignored).parent_path(), "scheduler");
  return shell_word(daemon) + " --kubernetes-version=" + release.text();
}

// The command with which another build records. The two recordings lie in `folder`.
simulator::ProgramCall recording_call(const RunCommand& selection, const Side& side, const std::string& folder) {
  simulator::ProgramCall call;
  call.folder = ".";
  call.within = std::chrono::days(1);
  call.command = {program_of_build(side.build), "sched", "record", "--against", folder + "/other.json", "--out",
                  folder + "/own.json"};
  if (!side.config.empty()) call.command.push_back("--scheduler-config=" + side.config);
  if (side.release) call.command.push_back("--kubernetes-version=" + side.release->text());
  if (!selection.selector.empty()) call.command.push_back("--selector=" + selection.selector);
  if (selection.allows_host_access) call.command.emplace_back("--allow-host-access");
  if (selection.seed) call.command.push_back(fmt::format("--seed={}", *selection.seed));
  for (const auto& setting : selection.settings) call.command.push_back("--set=" + setting);
  call.command.insert(call.command.end(), selection.files.begin(), selection.files.end());
  return call;
}

awaitable<int> run_to_end(const Env* env, simulator::ProgramCall call, Result<simulator::ProgramEnd>* end) {
  *end = co_await simulator::run_program(*env, std::move(call));
  co_return 0;
}

// A recording of a state of format 1 has its nodes and pods in the order of their names, and does not say so. The
// differences from it would not be the scheduler's.
Result<void> check_state_format(const simulator::StateFile& state) {
  if (state.path.empty() || simulator::peek_state_header(state).format >= 2) return {};
  simulator::Dump dump;
  if (auto read = simulator::read_dump(state.path, dump); !read) return read;
  return failure(400, "BadRequest",
                 fmt::format("{0} is a dump, or an import of format 1; import again with "
                             "`kubeloop import {0} --out DIR`, and record again",
                             state.path));
}

Result<simulator::RecordedRun> record_one(simulator::Scenario& scenario, const Side& side,
                                          const Counterpart& counterpart, const simulator::Spectator& spectator) {
  if (auto checked = check_state_format(scenario.state); !checked) return failure(checked.error());
  simulator::RecordOptions options{.spectator = &spectator, .own_queue = side.own_queue};
  options.is_further_run = counterpart.further_run > 0;
  scenario.seed += static_cast<std::uint64_t>(counterpart.further_run);
  if (counterpart.other != nullptr) options.other = simulator::find_run(*counterpart.other, scenario.name);
  if (counterpart.leader != nullptr) options.leader = simulator::find_run(*counterpart.leader, scenario.name);
  if (counterpart.follower != nullptr) {
    auto follower = setup_of_side(*counterpart.follower, scenario);
    if (!follower) return failure(follower.error());
    options.follower_release = release_of_side(*counterpart.follower, scenario);
    // Extenders are asked only by a scheduler that runs as a whole.
    if (follower->program.line.empty() && simulator::configuration_of(*follower).value().contains("extenders")) {
      follower->program.line = scheduler_daemon_of("/proc/self/exe", options.follower_release);
    }
    options.follower = std::move(*follower);
  }
  auto setup = setup_of_side(side, scenario);
  if (!setup) return failure(setup.error());
  scenario.components["scheduler"] = std::move(*setup);
  if (side.release) scenario.release = side.release;
  if (simulator::job_trace_of(scenario) == nullptr) return simulator::record_run(scenario, options);
  if (counterpart.leader == nullptr && counterpart.follower == nullptr) return replay_jobs(scenario, spectator);
  return failure(400, "BadRequest",
                 scenario.name + ": --lockstep does not work with jobs, which each side starts at its own times");
}

// What add_further_runs() takes from a run without jobs.
struct FurtherRun {
  std::uint64_t seed = 0;
  std::string failure;
  simulator::IllegalBindings illegal;
  std::optional<simulator::RunOutcome> outcome;
};

Result<void> add_runs_in_workers(simulator::RecordedRun& first, int runs, const SelectedRun& run, const Side& side,
                                 Terminal& terminal) {
  const int known = static_cast<int>(first.further.size()) + 1;
  if (known >= runs || !first.outcome || !first.failure.empty() || first.illegal.count > 0) return {};
  const auto play = [&](std::size_t job) -> Result<FurtherRun> {
    simulator::Scenario scenario = run.scenario;
    auto one = record_one(scenario, side, {.is_repetition = true, .further_run = known + static_cast<int>(job)}, {});
    if (!one) return failure(one.error());
    return FurtherRun{one->seed, std::move(one->failure), std::move(one->illegal), std::move(one->outcome)};
  };
  Result<void> added;
  const auto take = [&](Result<FurtherRun> one) {
    const std::size_t before = first.further.size();
    added = add_further_runs(first, static_cast<int>(before) + 2, [&one](int) -> Result<simulator::RecordedRun> {
      if (!one) return failure(one.error());
      return simulator::RecordedRun{
          .seed = one->seed, .failure = one->failure, .outcome = std::move(one->outcome), .illegal = one->illegal};
    });
    terminal.count(std::ssize(first.further) + 1, runs, "runs");
    return added && first.further.size() > before;
  };
  const Interruption interruption;
  terminal.begin_briefly(run.scenario.name);
  const auto done = simulator::take_results_in_order<FurtherRun>({side.workers, Interruption::is_requested}, "",
                                                                 static_cast<std::size_t>(runs - known), play, take);
  terminal.done();
  if (Interruption::is_requested()) return failure(500, kInterruptedReason, "interrupted; nothing was written");
  return done ? added : done;
}

// A scenario may come from somebody else.
void name_programs(const simulator::Scenario& scenario, Terminal& terminal) {
  const std::string note = "note: the scenario runs a program on this machine: ";
  const std::string scheduler = simulator::scheduler_setup(scenario.components).program.line;
  if (!scheduler.empty()) terminal.line(note + scheduler);
  for (const auto& program : scenario.programs)
    terminal.line(fmt::format("{}{}", note, fmt::join(program.command, " ")));
}

}  // namespace

std::string Side::name() const {
  if (!recording.empty()) return recording;
  if (!scenario.empty()) return scenario;
  if (!own_programs.empty() && program.line.empty() && build.empty() && !is_ours)
    return own_programs + (config.empty() ? "" : " with " + config);
  const std::string own = build.empty() ? "built-in scheduler" : build;
  const std::string version = release ? " on Kubernetes " + release->text() : "";
  return (program.line.empty() ? own : program.line) + (config.empty() ? "" : " with " + config) + version;
}

Side side_with(const SchedCommand& command, const std::string& line, const std::string& config,
               std::optional<KubernetesRelease> release) {
  Side side{.config = config, .own_queue = command.own_queue, .is_ours = line == kOurScheduler};
  side.release = release;
  side.workers = command.workers;
  if (side.is_ours) return side;
  side.program.line = line;
  side.program.names.insert(command.scheduler_names.begin(), command.scheduler_names.end());
  side.program.patience = command.scheduler_timeout;
  return side;
}

std::optional<std::array<Side, 2>> choose_sides(SchedCommand& command) {
  std::vector<std::string> recordings;
  auto& files = command.selection.files;
  std::ranges::copy_if(files, std::back_inserter(recordings), simulator::is_recording_file);
  std::erase_if(files, simulator::is_recording_file);
  auto& versions = command.kubernetes_versions;
  const std::size_t others = std::max({command.configs.size(), command.builds.size(), command.schedulers.size()});
  if (recordings.empty() && others > 0 && versions.size() == 1) versions.push_back(versions.front());
  const std::size_t given = recordings.size() + std::max(others, versions.size());
  if (given == 0 && files.size() == 2) {
    std::array<Side, 2> sides;
    for (std::size_t i = 0; i < sides.size(); ++i) sides.at(i).scenario = files[i];
    return sides;
  }
  if (given == 0 || given > 2 || files.empty() != (recordings.size() == 2)) return std::nullopt;
  // A program names its own configuration, so beside one, a single --scheduler-config is for ours.
  if (recordings.empty() && command.configs.size() == 1 && !command.schedulers.empty() &&
      command.schedulers.back() != kOurScheduler) {
    command.configs.emplace_back();
  }
  recordings.resize(2);
  for (auto* list : {&command.configs, &command.builds, &command.schedulers, &versions}) {
    list->insert(list->begin(), 2 - list->size(), "");
  }
  std::array<Side, 2> sides;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto release = versions[i].empty() ? std::nullopt : std::optional(parse_release(versions[i]).value());
    sides.at(i) = side_with(command, command.schedulers[i], command.configs[i], release);
    sides.at(i).recording = recordings[i];
    sides.at(i).build = command.builds[i];
    if (!sides.at(i).build.empty() && !sides.at(i).program.line.empty()) return std::nullopt;
  }
  return sides;
}

KubernetesRelease release_of_side(const Side& side, const simulator::Scenario& scenario) {
  return side.release ? *side.release : simulator::release_of(scenario);
}

Result<ComponentSetup> setup_of_side(const Side& side, const simulator::Scenario& scenario) {
  ComponentSetup setup = simulator::scheduler_setup(scenario.components);
  if (side.is_ours || !side.program.line.empty()) setup.program = side.program;
  // Only in lockstep: otherwise another build records by itself.
  if (!side.build.empty())
    setup.program = {scheduler_daemon_of(program_of_build(side.build), release_of_side(side, scenario))};
  if (!side.configuration.empty()) setup.config = side.configuration;
  if (side.config.empty()) return setup;
  if (setup.program.line.empty() || !side.build.empty()) {
    auto config = simulator::load_scheduler_config(side.config);
    if (!config) return failure(config.error());
    setup.config = std::move(*config);
  } else if (setup.program.line.contains("--config")) {
    return failure(400, "BadRequest",
                   "--scheduler-config " + side.config + ": the scheduler's command has a --config of its own");
  } else {
    setup.program.line += " --config " + shell_word(std::filesystem::absolute(side.config).string());
  }
  return setup;
}

bool runs_programs(const Side& side, const simulator::Scenario& scenario) {
  if (!side.recording.empty() || !side.build.empty()) return false;
  const auto setup = setup_of_side(side, scenario);
  return !scenario.programs.empty() || (setup && !setup->program.line.empty());
}

Result<SchedRecording> record_here(std::vector<SelectedRun> runs, const Side& side, const Counterpart& counterpart,
                                   Terminal& terminal) {
  const Interruption interruption;
  const Duration began = monotonic_time();
  SchedRecording recording;
  for (auto& run : runs) {
    const std::string left = time_left_text(std::ssize(recording), std::ssize(runs), monotonic_time() - began);
    std::string title = fmt::format("[{}/{}{}] {}", recording.size() + 1, runs.size(), left, run.scenario.name);
    if (counterpart.is_repetition)
      title += counterpart.further_run > 0 ? fmt::format(", run {}", counterpart.further_run + 1) : ", once more";
    if (!counterpart.is_repetition) name_programs(run.scenario, terminal);
    auto recorded =
        record_one(run.scenario, side, counterpart, progress_spectator(terminal, title, run.scenario.steps.size()));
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

Result<void> add_runs_here(simulator::RecordedRun& first, int runs, const SelectedRun& run, Side side,
                           Terminal& terminal) {
  side.own_queue = 0;
  if (first.has_jobs() || runs_programs(side, run.scenario)) {
    return simulator::add_further_runs(first, runs, [&](int number) -> Result<simulator::RecordedRun> {
      auto next = record_here({run}, side, {.is_repetition = true, .further_run = number}, terminal);
      if (!next) return failure(next.error());
      return std::move(next->front());
    });
  }
  return add_runs_in_workers(first, runs, run, side, terminal);
}

Result<std::string> make_temporary_directory() {
  std::error_code error;
  std::string path = std::filesystem::temp_directory_path(error) / "kubeloop-diff-XXXXXX";
  if (mkdtemp(path.data()) != nullptr) return path;
  return failure(500, "InternalError", path + ": " + std::generic_category().message(errno));
}

Result<SchedRecording> record_by_build(const RunCommand& selection, const Side& side, SchedRecording other, int runs) {
  for (auto& run : other) {  // an earlier build would refuse them
    run.further.clear();
    run.configuration.clear();
  }
  const auto made = make_temporary_directory();
  if (!made) return failure(made.error());
  const std::string& folder = *made;
  std::error_code error;
  Result<simulator::ProgramEnd> end = failure(500, kInterruptedReason, "interrupted");
  const auto written = write_result_file(folder + "/other.json", ResultKind::kRecording, recording_text(other));
  if (!written) {
    end = failure(written.error());
  } else {
    auto call = recording_call(selection, side, folder);
    if (runs > 0) call.command.push_back(fmt::format("--runs={}", runs));
    run_real([&](const Env& env, boost::asio::io_context&) { return run_to_end(&env, call, &end); });
  }
  auto recording = simulator::load_recording(folder + "/own.json");
  std::filesystem::remove_all(folder, error);
  if (recording) return recording;
  if (!end && end.error().reason() == kInterruptedReason) return failure(end.error());
  const std::string why = end ? fmt::format("exit code {} {}", end->exit_code, end->err) : end.error().message();
  return failure(500, "InternalError",
                 "--build " + side.build + " has recorded nothing: " + why.substr(0, why.find_last_not_of(" \n") + 1));
}

std::string placement_line(const simulator::RecordedRun& run) {
  if (run.outcome && run.outcome->batch) return run.scenario + ": " + simulator::batch_summary(*run.outcome);
  const auto pending = std::ranges::count(run.pods, "", &simulator::PodDecision::node);
  return fmt::format("{}: {} placed, {} Pending", run.scenario, std::ssize(run.pods) - pending, pending);
}

}  // namespace kubeloop::cli
