// Proves that a lab works, for `kubeloop lab lint`: it gives no points at the start, its solution earns all of them
// step by step, a reboot changes neither grade, each of its constraints can be broken, and its other solutions are
// graded as their names say. Each line of an error names a file and a line.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "features/labs/lab_cluster.hpp"

namespace kubeloop::lab {

inline constexpr const char* kOwnSolution = "solution.sh";
inline constexpr Duration kCommandTimeout = std::chrono::minutes(3);  // for each command of a solution

struct TrialPlan {
  std::vector<Solution> solutions;  // from solutions_to_try()
  std::uint64_t seed = 0;           // with which the lab was loaded
  int jobs = 1;                     // clusters at a time
  bool breaks_constraints = true;
  std::function<void(const std::string&)> note;  // gets a line for each check that is seen to fail
  // Only on daemons: scripts whose commands may fail, and who gets the grade of each, with its index.
  std::vector<Solution> mutants = {};
  std::function<void(std::size_t, Result<TaskResult>)> take_grade = nullptr;
};

// Finds errors in setup.yaml and play.yaml, without running them.
Result<void> lint_scenarios(const Lab& lab);
// solution.sh and those in solutions/, or `only` the one with that name. A wrong one always comes after solution.sh,
// which sets its pace. 404 when there is no such script.
Result<std::vector<Solution>> solutions_to_try(const Lab& lab, const std::string& only);
// On real daemons (daemon_trials.cpp). This is the only part that runs a lab's programs on the host. `lab` and `plan`
// must outlive the call.
awaitable<Result<void>> try_lab(Host host, const Lab& lab, const TrialPlan& plan);

// ---- For those who start the clusters.

// How solution.sh has fared. The wrong solutions get as much time.
struct Pace {
  std::optional<Duration> in_all, after_end;  // until all points were earned: from its first command, from its last
  bool has_failed = false;
};

// The same lab, in which every check says what it has found.
Lab with_details(Lab lab);
// What is wrong, with what was found.
std::string sentence_of(const CheckResult& check);
// `cluster` must be as at the start of the lab. All arguments must outlive the call.
awaitable<Result<void>> try_solution(LabCluster& cluster, const Solution& solution, const TrialPlan& plan, Pace& pace);
// The same for a mutant: goes on after a command that fails, and grades when the cluster has settled.
awaitable<Result<TaskResult>> grade_mutant(LabCluster& cluster, const Solution& mutant, const TrialPlan& plan,
                                           Pace& pace);
// One error for all. `problems` has a message or "" for each solution of the plan.
Result<void> trials_result(const std::vector<std::string>& problems, const Pace& pace);

struct CarelessRun {
  Result<TaskResult> grade;
  Duration longest_command{};
};
// Runs a script as a careless learner would: goes on after a command that fails, interrupts one that takes longer than
// `patience`, and asks for the grade a minute after the last.
awaitable<CarelessRun> run_carelessly(LabCluster& cluster, std::string script, Duration patience);

}  // namespace kubeloop::lab
