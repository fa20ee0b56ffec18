// Decides which labs `kubeloop exam start` uses: those that it names, or a draw.
#pragma once
#include <string>
#include <vector>

#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/learner/exam_plan.hpp"

namespace kubeloop::cli {

struct ChosenTasks {
  std::vector<lab::PlannedTask> tasks;  // at least one
  int minutes = 0;
  std::string notes;  // lines for the learner; they name no lab
};

// `catalogue` has the track of the command. 400 or 404 when a named lab cannot be a task, or there is no lab to draw.
Result<ChosenTasks> choose_tasks(LabCall& call, const lab::Catalogue& catalogue, std::uint64_t seed);

}  // namespace kubeloop::cli
