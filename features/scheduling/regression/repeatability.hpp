// Tells a regression from chance. A user's program may break ties at random, or depend on timing. So before a diff
// reports its changes, the sides that have programs run once more. Pure, apart from the runs that it asks for.
#pragma once
#include <functional>

#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {

// Whether the diff of these two runs of one scenario would show no change.
bool have_same_decisions(const RecordedRun& first, const RecordedRun& second);

// Runs one side again. Null for a side that is a recording, or has no program.
using RunAgain = std::function<Result<RecordedRun>()>;

// For two independent runs that differ: sets `doubt` if the changes may be due to chance. They are real if both
// sides repeat themselves, or if A does and no run of B agrees with it. `runs` counts the first run of each side.
Result<void> check_repeatability(RunDifference& difference, int runs, const RunAgain& a, const RunAgain& b);

// The same in lockstep, where `both` runs the two sides together. The changes are real if every run has some.
Result<void> check_lockstep_repeatability(RunDifference& difference, int runs, const RunAgain& both);

// Makes the run with this number, from 1 on: see RecordedRun::further.
using RunFurther = std::function<Result<RecordedRun>(int number)>;
// Adds runs until `first` stands for `runs` of them, is exact, or one of them fails or binds illegally.
Result<void> add_further_runs(RecordedRun& first, int runs, const RunFurther& further);

}  // namespace kubeloop::simulator
