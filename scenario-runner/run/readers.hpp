// Finds what the steps and checks of a scenario may read besides objects, so that a run knows what it must not leave
// out. Pure.
#pragma once
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// Whether a check reads the history of requests and writes, and so every heartbeat.
bool reads_history(const Scenario& scenario);

// Whether a step, a check or a pod of the scenario may read Events.
bool may_read_events(const Scenario& scenario);

// Null for a step that checks nothing.
const Check* check_of_step(const Step& step);

}  // namespace kubeloop::simulator
