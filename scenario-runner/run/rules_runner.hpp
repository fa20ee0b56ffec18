// The feature `scheduling` sets this before the first run. It takes the place of run_in_virtual_time() for a scenario
// with the step `scheduling-rules`.
#pragma once
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

using RulesRunner = Result<RunReport> (*)(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end);

inline RulesRunner& rules_runner() {
  static RulesRunner runner = nullptr;
  return runner;
}

}  // namespace kubeloop::simulator
