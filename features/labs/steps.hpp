// A lab with steps is taken one step at a time. Only the checks of the present step are judged: those of earlier steps
// keep their result, since a later step may undo their work. Constraints apply from their step to the end.
// A lab without steps behaves like one with a single step.
#pragma once
#include <optional>
#include <string>

#include "features/labs/lab_cluster.hpp"

namespace kubeloop::lab {

inline constexpr Duration kStepScriptTimeout = 4min;  // longer than Killercoda's scripts are waited for

// ---- Pure.
bool has_next_step(const Lab& lab, const StepProgress& steps);
// The problem of a check that is not judged in the present step: "" if it holds. Nothing if it is judged.
std::optional<std::string> settled_problem(const LabCheck& check, const StepProgress& steps);
// Replaces the sentences of later steps, which would give their tasks away, and those of skipped ones.
void mark_other_steps(const Lab& lab, const StepProgress& steps, TaskResult& result);
// The first check of the present step, or constraint, that does not hold. Null: the step is done.
// A constraint with a cost holds up only the last step.
const CheckResult* find_open_check(const Lab& lab, const StepProgress& steps, const TaskResult& result);
bool is_of_later_step(const Lab& lab, const StepProgress& steps, const Question& question);
// The heading and the text of the present step, and what its scripts have printed. "" in a lab without steps.
std::string step_text(const Lab& lab, const StepProgress& steps);
// Whether that command of a solution is the one between two steps.
bool ends_step(std::string_view command);
// Adds what a script of the present step has printed. If it has failed, the error names it.
Result<void> add_script_result(StepProgress& steps, const NodeScript& script, const Result<simulator::CommandEnd>& end);

// ---- These save the progress. An error names the script that has failed, and then the progress is as before.
// Runs the scripts of the first step, if the lab has steps.
awaitable<Result<void>> begin_first_step(LabCluster& cluster);
// Runs those of the next one, which must exist. Unless `is_passed`, the present one earns no points.
awaitable<Result<void>> begin_next_step(LabCluster& cluster, bool is_passed);

// For trials: waits until the present step is done, and begins the next one, if there is one. A wrong solution skips a
// step that stays undone; for a right one that is an error. So it is if the lab's own solution finds the next one done.
awaitable<Result<void>> pass_step(LabCluster& cluster, const Solution& solution);

}  // namespace kubeloop::lab
