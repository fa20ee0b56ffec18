// Replays the `jobs` step of a scenario. Its scheduler and its programs run on a private API server, in real time,
// while the replay's clock stands still. When they are quiet, the clock jumps to the next arrival or end of a job.
#pragma once
#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {

// The scenario must have such a step. Fails if it has a step that cannot run here, if the API server rejects an object,
// or if a program fails.
Result<RecordedRun> replay_jobs(const Scenario& scenario, const Spectator& spectator);

}  // namespace kubeloop::simulator
