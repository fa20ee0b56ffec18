// Proves that a lab works, for `kubeloop lab lint`: it gives no points at the start, its solution earns all of them
// step by step, a reboot changes neither grade, each of its constraints can be broken, and its other solutions are
// graded as their names say. This is the only part that runs a lab's programs on the host.
// Each line of an error names a file and a line.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "lab-runner/attempt.hpp"

namespace kubeloop::lab {

inline constexpr const char* kOwnSolution = "solution.sh";

struct TrialPlan {
  std::vector<Solution> solutions;  // from solutions_to_try()
  std::uint64_t seed = 0;           // with which the lab was loaded
  int jobs = 1;                     // clusters at a time
  bool breaks_constraints = true;
  std::function<void(const std::string&)> note;  // gets a line for each check that is seen to fail
};

// Finds errors in setup.yaml and play.yaml, without running them.
Result<void> lint_scenarios(const Lab& lab);
// solution.sh and those in solutions/, or `only` the one with that name. A wrong one always comes after solution.sh,
// which sets its pace. 404 when there is no such script.
Result<std::vector<Solution>> solutions_to_try(const Lab& lab, const std::string& only);
// `lab` and `plan` must outlive the call.
awaitable<Result<void>> try_lab(Host host, const Lab& lab, const TrialPlan& plan);

}  // namespace kubeloop::lab
