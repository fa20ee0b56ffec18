// Takes a scenario step by step, and types its commands on the nodes.
#include "features/labs/killercoda/trial.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>

#include "features/labs/daemons/daemon_lab.hpp"
#include "features/labs/node_console.hpp"
#include "features/labs/steps.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/quoting.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::lab::killercoda {
namespace {

constexpr Duration kTypedCommandTimeout = 3min, kVerifyPatience = 90s;
constexpr Duration kFirstVerifyPause = 1s, kLongestVerifyPause = 15s;
constexpr Duration kPodStartTimeout = 20s, kRetypePause = 4s;
constexpr std::size_t kQuotedCommandError = 200;  // bytes

// Each command has a shell of its own, and a file carries the variables and the directory to the next one.
std::string with_terminal_state(const std::string& command) {
  return fmt::format(R"(set -a; touch /run/typed; . /run/typed
trap '{{ export -p; printf "cd %q\n" "$PWD"; }} > /run/typed' EXIT
eval {})",
                     kubelet_sim::in_single_quotes(command));
}

// Whether the command needs a container that does not run yet. A learner would wait, and type it again.
bool has_come_too_early(std::string_view command, std::string_view error) {
  if (!command.contains(" exec ") && !command.contains(" logs ")) return false;
  return error.contains("(NotFound): pods") || error.contains("does not have a host assigned") ||
         error.contains("container not found") || error.contains("is waiting to start");
}

class ScenarioTrial {
 public:
  ScenarioTrial(LabCluster& cluster, const Reporter& reporter) : cluster_(cluster), reporter_(reporter) {
    const auto& steps = cluster_.lab().steps;
    proof_.checked = static_cast<int>(std::ranges::count_if(steps, [](auto& one) { return !one.verify_file.empty(); }));
  }

  awaitable<Result<Proof>> run() {
    Result<void> done;
    while (done) {
      steps_ = cluster_.progress().steps;
      for (const auto line : split(steps_.warnings, '\n')) {
        if (!line.empty()) reporter_.warn(std::string(line));
      }
      if (proof_.solved < proof_.checked) done = co_await try_step();
      if (!done || !proof_.untried.empty() || !has_next_step(cluster_.lab(), steps_)) break;
      done = co_await begin_next_step(cluster_, true);
    }
    if (!done) co_return failure(done.error());
    co_return proof_;
  }

 private:
  const Step& step() const { return cluster_.lab().steps[steps_.present()]; }

  awaitable<Result<void>> try_step() {
    const std::string place = step().verify_file + ":1: ";
    if (step().verify_file.empty()) {
      co_await type_commands();
      co_return Result<void>();
    }
    auto problem = co_await verify();
    if (!problem) co_return failure(problem.error());
    if (problem->empty())
      co_return failure(400, "BadRequest", place + "it passes before the learner has done anything");
    reporter_.note("says: " + *problem);
    if (step().commands.empty()) {
      proof_.untried = place + "it fails at first, but its step has no commands that solve it";
      co_return Result<void>();
    }
    co_await type_commands();
    problem = co_await verify_until_it_passes();
    if (!problem) co_return failure(problem.error());
    if (problem->empty()) {
      ++proof_.solved;
    } else if (step().needs_editor) {
      proof_.untried = place + "it fails at first, but its solution needs an editor";
    } else {
      co_return failure(400, "BadRequest", place + "it still fails after the commands of its step: " + *problem);
    }
    co_return Result<void>();
  }

  awaitable<void> type_commands() {
    for (const auto& command : step().commands) {
      const std::string script = with_terminal_state(command.text);
      const Instant deadline = cluster_.env().clock.now() + kPodStartTimeout;
      auto end = co_await run_in_console(cluster_, command.node, script, kTypedCommandTimeout);
      while (end && has_come_too_early(command.text, end->err) && cluster_.env().clock.now() < deadline) {
        co_await sleep_for(cluster_.env(), kRetypePause);
        end = co_await run_in_console(cluster_, command.node, script, kTypedCommandTimeout);
      }
      if (end && end->exit_code == 0) continue;
      std::string said = end ? simulator::end_of_text(end->err, kQuotedCommandError) : end.error().message();
      std::ranges::replace(said, '\n', ' ');
      reporter_.note(fmt::format("{}: this command fails: {}", command.place, said));
    }
  }

  // What the verify script of the step says; "" if it passes.
  awaitable<Result<std::string>> verify() {
    const auto result = co_await grade(cluster_);
    if (!result) co_return failure(result.error());
    const CheckResult* open = find_open_check(cluster_.lab(), steps_, *result);
    co_return open ? open->detail : std::string();
  }

  awaitable<Result<std::string>> verify_until_it_passes() {
    const Instant deadline = cluster_.env().clock.now() + kVerifyPatience;
    for (Duration pause = kFirstVerifyPause;; pause = std::min(2 * pause, kLongestVerifyPause)) {
      const bool is_last = cluster_.env().clock.now() >= deadline;
      auto problem = co_await verify();
      if (!problem || problem->empty() || is_last) co_return problem;
      co_await sleep_for(cluster_.env(), pause);
    }
  }

  LabCluster& cluster_;
  const Reporter& reporter_;
  StepProgress steps_;
  Proof proof_;
};

}  // namespace

awaitable<Result<Proof>> try_scenario(LabCluster& cluster, const Reporter& reporter) {
  ScenarioTrial trial(cluster, reporter);
  co_return co_await trial.run();
}

awaitable<Result<Proof>> try_on_daemons(Host host, const Lab& lab, const Reporter& reporter) {
  const std::string name = fmt::format("lint-{}-0", getpid());
  auto attempt = plan_attempt(name, lab.folder, 1);
  if (!attempt) co_return failure(attempt.error());
  attempt->lab.choose_release(lab.release);
  const auto begun = co_await begin_attempt(host, *attempt);
  DaemonLab cluster(host, *attempt);
  Result<Proof> proof;
  if (begun) proof = co_await try_scenario(cluster, reporter);
  const auto ended = co_await end_attempt(host, name);
  if (!begun) co_return failure(begun.error());
  if (proof && !ended) co_return failure(ended.error());
  co_return proof;
}

}  // namespace kubeloop::lab::killercoda
