// What the verbs of `kubeloop lab` do differently for a lab with steps, and for a Killercoda scenario.
#pragma once
#include <string>

#include "features/labs/commands/lab_commands.hpp"

namespace kubeloop::cli {

// The verb that leaves a step without its points.
AttemptVerb lab_skip;
// Begins the next step, or finishes what an interrupted command has begun (features/labs/daemons/step_entry.hpp).
awaitable<Result<void>> enter_next_step(LabCall& call, lab::Attempt& attempt, bool is_passed);
// The same, and then prints the step unless the output is JSON. Returns the exit code.
awaitable<Result<int>> show_next_step(LabCall& call, lab::Attempt& attempt, bool is_passed);
// What the learner of a Killercoda scenario can do next.
std::string killercoda_advice(const lab::Attempt& attempt);
// Prints the tips or the solution that the present step of a Killercoda scenario folds away. Returns the exit code.
Result<int> print_folded_tips(const lab::Attempt& attempt);
Result<int> print_folded_solution(lab::Attempt& attempt);

}  // namespace kubeloop::cli
