// Grades a learner's attempt for `lab check` and `exam finish`, once its cluster has acted on their last commands.
#pragma once
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/grading/settling.hpp"

namespace kubeloop::cli {

// Returns the first grade that settled_at() calls fair, or an error of lab::grade(). Tells the learner if that takes
// more than a moment. `attempt` must outlive the call. `last_command` is raised to the time of the learner's last one.
awaitable<Result<lab::TaskResult>> grade_when_settled(LabCall& call, lab::Attempt& attempt, lab::Patience patience,
                                                      WallTime* last_command = nullptr);

}  // namespace kubeloop::cli
