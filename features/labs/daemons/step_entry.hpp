// Moves an attempt on real daemons to its next step, so that an interrupted command can be repeated. The step's scripts
// run on their nodes without the command that started them, and a later command waits for the same run. A script that
// was cut off with its node runs again, past the errors that its first run causes, and the step warns of that.
#pragma once
#include "features/labs/attempt.hpp"

namespace kubeloop::lab {

// Whether a command has called enter_next_step(), and has not got its result.
bool is_entering_step(const Attempt& attempt);

// As begin_next_step() of steps.hpp. If is_entering_step(), the `is_passed` of the first call counts. 409 if another
// command holds the cluster or has changed the step. `attempt` must outlive the call.
awaitable<Result<void>> enter_next_step(Host host, Attempt& attempt, bool is_passed);

}  // namespace kubeloop::lab
