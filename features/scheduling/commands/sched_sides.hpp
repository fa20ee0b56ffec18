// The two sides of `kubeloop sched diff`, and how each is made to record. A side is a recording, or a run of scenarios:
// by our scheduler with a configuration, by another build of kubeloop, or by a scheduler that is a program of its own.
#pragma once
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/regression/recording.hpp"
#include "kubeloop/run/run.hpp"

namespace kubeloop::cli {

struct Side {
  std::string recording;  // a file; "" = the scenarios are run
  std::string scenario;   // a file; if set, only that replay of jobs is run, and the other side runs another
  std::string config, build;
  std::string configuration;  // as text, in the place of `config`
  std::optional<KubernetesRelease> release;  // absent: that of the scenario
  simulator::SchedulerCommand program;
  int own_queue = 0;     // see RecordOptions
  bool is_ours = false;  // even if a scenario names a program
  int workers = 0;       // see SchedCommand

  std::string own_programs;  // the file of a replay of jobs that names programs; it stands for them in name()

  std::string name() const;
};

// `line` and `config` are the values of --scheduler and --scheduler-config, or "".
Side side_with(const SchedCommand& command, const std::string& line, const std::string& config,
               std::optional<KubernetesRelease> release);
// Takes the recordings out of the files. They come first; a single configuration, build or scheduler belongs to B.
// So does a single version, unless one of these makes the sides. Without any of them, two files are a side
// each. Nothing if that does not make two sides.
std::optional<std::array<Side, 2>> choose_sides(SchedCommand& command);

KubernetesRelease release_of_side(const Side& side, const simulator::Scenario& scenario);
// The scenario's setup of the scheduler, with what the side changes.
Result<simulator::ComponentSetup> setup_of_side(const Side& side, const simulator::Scenario& scenario);

// Whether a program of the user takes part in the side's run, so that a second run may differ.
bool runs_programs(const Side& side, const simulator::Scenario& scenario);

// What the runs are compared with. At most one pointer is set.
struct Counterpart {
  const simulator::SchedRecording* other = nullptr;   // of a free run
  const simulator::SchedRecording* leader = nullptr;  // in lockstep, A; the side is B
  const Side* follower = nullptr;                     // in lockstep, B; the side is A
  bool is_repetition = false;                         // the same has run before
  int further_run = 0;                                // its number, if it is one of RecordedRun::further
};

// An incomplete recording would pass for a complete one, so after Ctrl-C it is only summed up.
Result<simulator::SchedRecording> record_here(std::vector<SelectedRun> runs, const Side& side,
                                              const Counterpart& counterpart, Terminal& terminal);
// `runs` is its --runs, or 0.
Result<simulator::SchedRecording> record_by_build(const RunCommand& selection, const Side& side,
                                                  simulator::SchedRecording other, int runs);
// Runs the side again until `first`, its run of that scenario, stands for so many runs.
Result<void> add_runs_here(simulator::RecordedRun& first, int runs, const SelectedRun& run, Side side,
                           Terminal& terminal);

// "web: 3 placed, 1 Pending"
std::string placement_line(const simulator::RecordedRun& run);

// The caller removes it.
Result<std::string> make_temporary_directory();

}  // namespace kubeloop::cli
