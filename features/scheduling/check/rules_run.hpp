// Runs a scenario that has the step `scheduling-rules`. One with a bare cluster is played as `sched check` plays its
// histories, so a program runs its own queue. In any other, the rules only watch the usual run.
#pragma once
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

Result<RunReport> run_with_rules(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end);

}  // namespace kubeloop::simulator
