// Says which checks count in a step, and moves an attempt from step to step.
#include "features/labs/steps.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/labs/node_console.hpp"
#include "features/labs/trials/trial.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::lab {
namespace {

constexpr Duration kStepSettleTimeout = 1min;
constexpr std::size_t kMaxStepOutput = 4000, kQuotedStepError = 300;  // bytes

void add_output(std::string& all, const std::string& text) {
  if (!trim(text).empty()) all += simulator::end_of_text(text, kMaxStepOutput) + "\n";
}

awaitable<Result<void>> begin_step(LabCluster& cluster, std::vector<bool> passed) {
  StepProgress steps;
  steps.passed = std::move(passed);
  for (const auto& script : cluster.lab().steps[steps.present()].scripts) {
    const auto end = co_await run_in_console(cluster, script.node, script.text, kStepScriptTimeout);
    if (auto added = add_script_result(steps, script, end); !added) co_return added;
  }
  co_return cluster.save_steps(std::move(steps));
}

}  // namespace

bool has_next_step(const Lab& lab, const StepProgress& steps) {
  return steps.present() + 1 < lab.steps.size();
}

std::optional<std::string> settled_problem(const LabCheck& check, const StepProgress& steps) {
  const bool is_constraint = check.weight == 0;
  if (check.step > steps.present()) return is_constraint ? "" : "its step has not started";
  if (check.step == steps.present() || is_constraint) return std::nullopt;
  return steps.passed[check.step] ? "" : "its step was skipped";
}

void mark_other_steps(const Lab& lab, const StepProgress& steps, TaskResult& result) {
  const std::size_t present = steps.present();
  for (std::size_t i = 0; i < result.checks.size(); ++i) {
    const std::size_t step = lab.checks[i].step;
    CheckResult& check = result.checks[i];
    if (step == present || (step < present && check.is_constraint)) continue;
    check.detail.clear();
    check.is_pending = step > present;
    if (!check.holds)
      check.sentence = fmt::format("Step {} {}.", step + 1, step > present ? "has not started" : "was skipped");
  }
}

const CheckResult* find_open_check(const Lab& lab, const StepProgress& steps, const TaskResult& result) {
  for (std::size_t i = 0; i < result.checks.size(); ++i) {
    const CheckResult& check = result.checks[i];
    if (check.cost > 0 && has_next_step(lab, steps)) continue;
    if (!check.holds && (check.is_constraint || lab.checks[i].step == steps.present())) return &check;
  }
  return nullptr;
}

bool is_of_later_step(const Lab& lab, const StepProgress& steps, const Question& question) {
  return std::ranges::any_of(lab.checks, [&](const LabCheck& check) {
    return std::get_if<Question>(&check.what) == &question && check.step > steps.present();
  });
}

std::string step_text(const Lab& lab, const StepProgress& steps) {
  if (lab.steps.empty()) return "";
  const Step& step = lab.steps[steps.present()];
  std::string text = fmt::format("\n## Step {} of {}{}{}\n", steps.present() + 1, lab.steps.size(),
                                 before_any(": ", step.title), step.title);
  if (!trim(step.text).empty()) text += "\n" + paragraph(step.text);
  if (!steps.output.empty()) text += "\nOutput of this step's setup:\n" + steps.output;
  for (const auto line : split(steps.warnings, '\n')) {
    if (!line.empty()) text += fmt::format("\n{}{}\n", line.starts_with("Warning: ") ? "" : "Warning: ", line);
  }
  return text;
}

bool ends_step(std::string_view command) {
  return trim(command) == "kubeloop lab check --watch";
}

Result<void> add_script_result(StepProgress& steps, const NodeScript& script,
                               const Result<simulator::CommandEnd>& end) {
  if (!end) return failure(400, "BadRequest", script.place + ": " + end.error().message());
  if (end->exit_code != 0) {
    std::string said = simulator::end_of_text(end->out + end->err, kQuotedStepError);
    std::ranges::replace(said, '\n', ' ');
    return failure(400, "BadRequest",
                   fmt::format("{}: step {} cannot start: {}", script.place, steps.present() + 1, said));
  }
  add_output(steps.output, end->out);
  add_output(steps.warnings, end->err);
  return {};
}

awaitable<Result<void>> begin_first_step(LabCluster& cluster) {
  if (cluster.lab().steps.empty()) co_return Result<void>();
  co_return co_await begin_step(cluster, std::vector<bool>());
}

awaitable<Result<void>> begin_next_step(LabCluster& cluster, bool is_passed) {
  std::vector<bool> passed = cluster.progress().steps.passed;
  passed.push_back(is_passed);
  co_return co_await begin_step(cluster, std::move(passed));
}

awaitable<Result<void>> pass_step(LabCluster& cluster, const Solution& solution) {
  const Lab& lab = cluster.lab();
  StepProgress steps = cluster.progress().steps;
  if (!has_next_step(lab, steps)) co_return Result<void>();
  const auto error = [&](const std::string& what) {
    return failure(400, "BadRequest",
                   fmt::format("{}/{}:1: step {} {}", lab.folder, solution.file, steps.present() + 1, what));
  };
  const Instant deadline = cluster.env().clock.now() + kStepSettleTimeout;
  const GoesOn goes_on = [&](const TaskResult& result, Instant) {
    return find_open_check(lab, steps, result) && cluster.env().clock.now() < deadline;
  };
  auto result = co_await grade(cluster, goes_on);
  if (!result) co_return failure(result.error());
  const CheckResult* open = find_open_check(lab, steps, *result);
  if (open && solution.is_right) co_return error("is not done: " + open->sentence);
  const auto begun = co_await begin_next_step(cluster, open == nullptr);
  if (!begun || solution.file != kOwnSolution) co_return begun;
  steps = cluster.progress().steps;
  const auto gives_points = [&steps](const LabCheck& one) { return one.step == steps.present() && one.weight > 0; };
  if (std::ranges::none_of(lab.checks, gives_points)) co_return Result<void>();
  result = co_await grade(cluster);
  if (!result) co_return failure(result.error());
  if (!find_open_check(lab, steps, *result)) co_return error("is done before the learner has done anything");
  co_return Result<void>();
}

}  // namespace kubeloop::lab
