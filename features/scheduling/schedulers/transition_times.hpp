// Puts the simulated time into the conditions that a user's program writes during a replay of jobs. Kueue evicts the
// workload that it admitted last, and by its own clock it would be chance which two workloads share a second. Pure.
#pragma once
#include <string>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

// `body` is that of a request: an object or a patch, in JSON. Each status.conditions[].lastTransitionTime of this
// century becomes `now`; times of the replay begin in 2100, and stay. A body without such a time is returned as it is.
std::string with_simulated_transition_times(std::string body, WallTime now);

}  // namespace kubeloop::simulator
