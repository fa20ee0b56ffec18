// Starts a VirtualLab for each solution.
#include "features/labs/virtual-time/virtual_trials.hpp"

#include "features/labs/virtual-time/server_flags.hpp"

namespace kubeloop::lab {

std::string virtual_obstacle(const Lab& lab) {
  const std::string lacking = ", which virtual time does not have";
  for (const auto& program : lab.needs) {
    if (program != "helm") return "needs " + program + lacking;
  }
  for (const auto& flag : lab.apiserver_flags) {
    if (!is_virtual_server_flag(flag.text)) return "needs the API server's flag " + flag.text + lacking;
  }
  return "";
}

Result<void> try_lab_in_virtual_time(const LabStart& start, const TrialPlan& plan) {
  if (!start.lab.play.empty()) {
    if (auto played = run_play(start.lab, plan.seed); !played) return failure(played.error());
  }
  Pace pace;
  std::vector<std::string> problems;
  for (const Solution& solution : plan.solutions) {
    const auto tried = run_virtual_lab(start, [&](VirtualLab& lab) { return try_solution(lab, solution, plan, pace); });
    problems.push_back(tried ? "" : tried.error().message());
    pace.has_failed = !tried && solution.file == kOwnSolution;
    if (pace.has_failed) break;
  }
  return trials_result(problems, pace);
}

}  // namespace kubeloop::lab
