// Leads a learner from step to step.
#include "features/labs/commands/lab_steps.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include "features/labs/daemons/step_entry.hpp"
#include "features/labs/steps.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

const lab::Step& present_step(const lab::Attempt& attempt) {
  return attempt.lab.steps[attempt.progress.steps.present()];
}

}  // namespace

awaitable<Result<void>> enter_next_step(LabCall& call, lab::Attempt& attempt, bool is_passed) {
  std::fflush(stdout);
  call.terminal.begin(fmt::format("Continuing with step {}", attempt.progress.steps.present() + 2));
  auto entered = co_await lab::enter_next_step(call.host, attempt, is_passed);
  if (entered) {
    call.terminal.done();
  } else if (const std::string down = lab::describe_down_components(attempt); !down.empty()) {
    entered.error().message().append("\n").append(trim(down));
  }
  co_return entered;
}

awaitable<Result<int>> show_next_step(LabCall& call, lab::Attempt& attempt, bool is_passed) {
  const auto entered = co_await enter_next_step(call, attempt, is_passed);
  if (!entered) co_return failure(entered.error());
  if (call.command.output != "json") print_text(task_text(attempt, false));
  co_return 0;
}

awaitable<Result<int>> lab_skip(LabCall& call, lab::Attempt& attempt) {
  if (!lab::has_next_step(attempt.lab, attempt.progress.steps))
    co_return failure(400, "BadRequest", "this lab has no next step to skip to");
  if (!attempt.has_begun())
    co_return failure(404, "NotFound", "this lab has no cluster; `kubeloop lab reset` restarts the lab");
  const auto runs = co_await lab::revive_attempt(call.host, attempt);
  if (!runs) co_return failure(runs.error());
  co_return co_await show_next_step(call, attempt, false);
}

std::string killercoda_advice(const lab::Attempt& attempt) {
  return fmt::format(
      "The terminal of this scenario is `kubeloop ssh controlplane`. In another one, `kubeloop lab check` {}.",
      lab::has_next_step(attempt.lab, attempt.progress.steps) ? "grades the step and continues" : "grades your work");
}

Result<int> print_folded_tips(const lab::Attempt& attempt) {
  const std::string& tips = present_step(attempt).tips;
  print_text(tips.empty() ? "This step has no tips.\n" : lab::paragraph(tips));
  return 0;
}

Result<int> print_folded_solution(lab::Attempt& attempt) {
  const std::string& solution = present_step(attempt).solution;
  if (solution.empty())
    return failure(404, "NotFound", "this step has no hidden solution; `kubeloop lab task` shows the whole text");
  attempt.progress.saw_solution = true;
  if (auto saved = attempt.save(); !saved) return failure(saved.error());
  // The solutions of other labs may be piped into a shell of the host. This one must not run there.
  if (isatty(STDOUT_FILENO) == 0) print_text("exit 1 # The commands below are for `kubeloop ssh controlplane`.\n\n");
  print_text(lab::paragraph(solution));
  return 0;
}

}  // namespace kubeloop::cli
