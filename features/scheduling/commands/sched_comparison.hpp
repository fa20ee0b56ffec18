// Runs the two sides of `kubeloop sched diff` as often as its answer needs: in lockstep where that is possible, and
// with limits in rounds of runs with other seeds and orders of arrival, until the noise leaves no doubt.
#pragma once
#include <array>
#include <vector>

#include "features/scheduling/commands/sched_sides.hpp"
#include "features/scheduling/regression/repeatability.hpp"

namespace kubeloop::cli {

// Of a replay of jobs whose programs do not repeat themselves; each may take minutes.
inline constexpr int kUsualJobRuns = 4;

class Comparison {
 public:
  // `command` and `terminal` must outlive it.
  Comparison(const SchedCommand& command, std::array<Side, 2> sides, std::vector<SelectedRun> runs, Terminal& terminal)
      : command_(command), sides_(std::move(sides)), runs_(std::move(runs)), terminal_(terminal) {}

  // The result points into this object.
  Result<std::vector<simulator::RunDifference>> run();
  [[nodiscard]] bool is_in_lockstep() const { return is_in_lockstep_; }

 private:
  using Differences = std::vector<simulator::RunDifference>;

  Result<void> obtain(const Side& side, const simulator::SchedRecording& other, simulator::SchedRecording& into);
  void share_name_of_jobs(simulator::SchedRecording& loaded);
  void take_releases_of(const simulator::SchedRecording& recording);
  [[nodiscard]] std::vector<SelectedRun> runs_of(const Side& side) const;
  simulator::RunAgain again(const Side& side, const std::string& scenario, Counterpart counterpart);
  [[nodiscard]] int repetitions() const { return command_.runs == 1 ? 1 : 2; }

  Result<Differences> freely();
  Result<void> judge_limits(simulator::RunDifference& difference, const std::vector<simulator::OutcomeLimit>& limits);
  Result<void> judge_changes(simulator::RunDifference& difference);

  [[nodiscard]] bool can_use_lockstep() const;
  Result<Differences> in_lockstep(const std::array<Side, 2>& sides);
  Differences take_unmatched(std::vector<SelectedRun>& runs) const;
  Result<void> add_outcomes(Differences& differences);

  const SchedCommand& command_;
  std::array<Side, 2> sides_;
  std::vector<SelectedRun> runs_;
  Terminal& terminal_;
  simulator::SchedRecording a_, b_, both_;  // the last in lockstep
  bool is_in_lockstep_ = false;
};

// sched_shrink.cpp
bool can_shrink(const std::array<Side, 2>& sides, const std::vector<SelectedRun>& runs);
// Writes the smallest cluster that it finds to fail as `found` does, to the directory of --shrink.
Result<void> shrink_difference(SchedCommand command, std::array<Side, 2> sides, SelectedRun run,
                               const simulator::RunDifference& found, Terminal& terminal);

}  // namespace kubeloop::cli
