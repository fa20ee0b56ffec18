// Runs the steps that check the cluster. While faults are injected, checks get more time, and some are skipped.
#include "scenario-runner/steps/check_steps.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenario-runner/checks/stale_status.hpp"

namespace kubeloop::simulator {
namespace {

const Check* check_of(const Step& step) {
  if (auto* wait = std::get_if<WaitStep>(&step.action)) return &wait->expected;
  if (auto* now = std::get_if<AssertStep>(&step.action)) return &now->expected;
  if (auto* eventually = std::get_if<EventuallyStep>(&step.action)) return &eventually->check;
  return nullptr;
}

// Whether the check can fail under faults although the cluster behaves correctly: faults affect it directly, or it
// needs the history, which broken watches deliver incompletely.
bool is_unreliable_under_faults(const Check& check) {
  return check.is_affected_by_faults() || needs_history(check);
}

Verdict verdict_of_error(const Status& error, Verdict otherwise) {
  return is_cannot_tell(error) ? Verdict::kCannotTell : otherwise;
}

CheckSteps::Judged skipped() {
  CheckSteps::Judged judged;
  judged.is_skipped = true;
  return judged;
}

}  // namespace

bool follows_changes(const Scenario& scenario) {
  const auto follows = [](const Step& step) {
    const Check* check = check_of(step);
    return (check && needs_history(*check)) || std::holds_alternative<InvariantStep>(step.action) ||
           std::holds_alternative<EventuallyStep>(step.action) || std::holds_alternative<SustainedStep>(step.action);
  };
  return !scenario.checks.empty() || std::ranges::any_of(scenario.steps, follows);
}

CheckSteps::CheckSteps(const StepContext& context, client::ClientIdentity identity)
    : context_(context),
      tasks_(context.env),
      runner_(context.env, context.cluster.admin(), client::ApiClient(context.cluster.admin(), std::move(identity)),
              context.flow, tasks_) {}

CheckSteps::Judged CheckSteps::judged(const Result<void>& result, const Check* check) const {
  if (!result) {
    const Status& error = result.error();
    return Judged(verdict_of_error(error, error.code() == 504 ? Verdict::kTimeout : Verdict::kError), error.message());
  }
  Judged passed;
  if (check != nullptr) passed.output = runner_.found_by(*check);
  return passed;
}

awaitable<CheckSteps::Judged> CheckSteps::prepare(const Scenario& scenario) {
  std::vector<const Check*> checks;
  if (runs_under_faults()) co_return Judged();
  for (const auto& step : scenario.steps) {
    if (const auto* check = check_of(step)) checks.push_back(check);
  }
  for (const auto& named : scenario.checks) checks.push_back(&named.check);
  auto remembered = co_await runner_.follow_history(checks);
  co_return judged(remembered);
}

awaitable<CheckSteps::Judged> CheckSteps::run(const WaitStep& step) {
  if (runs_under_faults() && is_unreliable_under_faults(step.expected)) co_return skipped();
  Instant began = context_.env.clock.now();
  Instant deadline = context_.wait_policy.deadline(began, step.within);
  auto result = co_await runner_.wait_until_true(step.expected, step.within, deadline);
  // After a fault, a program may have to start and to do everything again, so the time limit counts from the fault.
  if (const auto struck = context_.fault_time ? context_.fault_time() : std::nullopt; struck && !result) {
    deadline = context_.env.clock.now() + (*struck + step.within - context_.env.clock.wall());
    result = co_await runner_.wait_until_true(step.expected, step.within, deadline);
  }
  Duration took = context_.env.clock.now() - began;
  if (result && step.not_before && took < *step.not_before && !context_.wait_policy.is_lenient) {
    std::string early = "held after " + format_duration(took) + ", not before " + format_duration(*step.not_before);
    co_return Judged(Verdict::kAssertion, with_say(step.expected, early));
  }
  co_return judged(result, &step.expected);
}

awaitable<CheckSteps::Judged> CheckSteps::run(const AssertStep& step) {
  if (runs_under_faults() && is_unreliable_under_faults(step.expected)) co_return skipped();
  if (context_.wait_policy.is_lenient) {
    Instant deadline = context_.wait_policy.deadline(context_.env.clock.now(), context_.wait_policy.assert_within);
    auto result = co_await runner_.assert_in_time(step.expected, context_.wait_policy.assert_within, deadline);
    co_return judged(result, &step.expected);
  }
  auto found = co_await runner_.check_now(step.expected);
  if (!found) co_return Judged(verdict_of_error(found.error(), Verdict::kError), found.error().message());
  if (found->problem.empty()) co_return judged(Result<void>(), &step.expected);
  co_return Judged(Verdict::kAssertion, found->problem);
}

awaitable<CheckSteps::Judged> CheckSteps::run(const InvariantStep& step, std::size_t number) {
  if (runs_under_faults() && is_unreliable_under_faults(step.check)) co_return skipped();
  auto mode = step.is_never ? SpanCheck::Mode::kNever : SpanCheck::Mode::kAlways;
  std::function<void()> on_update = [this] { find_violation(); };
  auto span = co_await runner_.start_span(step.check, mode, on_update);
  if (!span) co_return judged(failure(span.error()));
  if (!(*span)->violation().empty()) {
    co_return Judged(Verdict::kAssertion, with_say(step.check, "violated " + (*span)->violation()));
  }
  if (step.span) (*span)->ignore_changes_from(context_.env.clock.now() + *step.span);
  BackgroundCheck background;
  background.span = *span;
  background.check = &step.check;
  background.number = number;
  background_checks_.push_back(background);
  co_return Judged();
}

awaitable<CheckSteps::Judged> CheckSteps::run(const EventuallyStep& step, std::size_t number) {
  if (runs_under_faults() && is_unreliable_under_faults(step.check)) co_return skipped();
  BackgroundCheck background;
  background.check = &step.check;
  background.number = number;
  background.is_eventual = true;
  if (!needs_history(step.check)) {
    const auto mode = needs_current_status(step.check) ? SpanCheck::Mode::kEventually : SpanCheck::Mode::kFollow;
    auto span = co_await runner_.start_span(step.check, mode, nullptr);
    if (!span) co_return judged(failure(span.error()));
    background.span = *span;
  }
  background_checks_.push_back(background);
  co_return Judged();
}

awaitable<CheckSteps::Judged> CheckSteps::run(const SustainedStep& step) {
  Instant deadline = context_.wait_policy.deadline(context_.env.clock.now(), step.within);
  auto result = co_await runner_.wait_until_sustained(step.check, step.span, step.within, deadline);
  co_return judged(result, &step.check);
}

void CheckSteps::find_violation() {
  for (auto& background : background_checks_) {
    if (violated_ || background.is_eventual || background.span->violation().empty()) continue;
    if (!background.violated_at) background.violated_at = context_.env.clock.wall();
    if (context_.outlasts_failed_checks) continue;
    violated_ = background;
    if (gate_) gate_->cancel();
  }
  updated_.notify();
}

void CheckSteps::set_step_verdict(ScenarioOutcome& outcome, std::size_t number, Verdict verdict,
                                  std::string message) const {
  outcome.verdict = worse(outcome.verdict, verdict);
  outcome.steps.at(number).verdict = verdict;
  outcome.steps.at(number).message = std::move(message);
  if (context_.outlasts_failed_checks) outcome.steps.at(number).ended = context_.env.clock.wall();
}

bool CheckSteps::record_violation(ScenarioOutcome& outcome) const {
  for (const auto& background : background_checks_) {
    // A check that has just begun has no outcome yet.
    if (!background.violated_at || background.number >= outcome.steps.size()) continue;
    StepOutcome& step = outcome.steps[background.number];
    if (step.verdict != Verdict::kPassed) continue;
    std::string message = with_say(*background.check, "violated " + background.span->violation());
    set_step_verdict(outcome, background.number, Verdict::kAssertion,
                     runner_.with_decisions(*background.check, std::move(message)));
    if (context_.outlasts_failed_checks) step.ended = *background.violated_at;
  }
  return violated_.has_value();
}

awaitable<void> CheckSteps::wait_for_spans(Instant end) {
  for (const auto& background : background_checks_) {
    if (background.span && background.span->end()) end = std::max(end, *background.span->end());
  }
  while (!violated_ && context_.env.clock.now() < end) co_await updated_.wait_until(context_.env, end);
}

awaitable<void> CheckSteps::finish(const Scenario& scenario, ScenarioOutcome& outcome) {
  // The faults that a scenario lists are part of it, also those that come after its last step.
  const Instant end_of_faults = scenario.faults.empty() ? Instant() : context_.wait_policy.healed_at;
  co_await wait_for_spans(end_of_faults);
  for (const auto& background : background_checks_) {
    const bool is_open = background.is_eventual && background.span && !background.span->has_held();
    if (is_open && needs_current_status(*background.check))
      std::ignore = co_await runner_.check_now(*background.check);  // may wait
  }
  co_await runner_.catch_up();
  if (record_violation(outcome)) co_return;
  for (const auto& background : background_checks_) {
    std::string problem;
    if (background.is_eventual && !background.span) {
      auto found = co_await runner_.check_now(*background.check);
      if (!found && is_cannot_tell(found.error())) {
        set_step_verdict(outcome, background.number, Verdict::kCannotTell, found.error().message());
        continue;
      }
      problem = found ? found->problem : found.error().message();
    } else if (background.is_eventual && !background.span->has_held()) {
      problem = with_say(*background.check, background.span->problem());
    }
    if (!problem.empty()) {
      set_step_verdict(outcome, background.number, Verdict::kAssertion, "did not come true before the end: " + problem);
    } else if (const auto missed = runner_.missed_changes(); !background.is_eventual && !missed.empty()) {
      if (runs_under_faults()) {
        outcome.steps.at(background.number).message = "judged in part: " + missed;
      } else {
        set_step_verdict(outcome, background.number, Verdict::kError, "cannot be judged: " + missed);
      }
    }
  }
  Duration at_least = context_.wait_policy.is_lenient ? context_.wait_policy.assert_within : Duration::zero();
  for (const auto& named : scenario.checks) {
    if (runs_under_faults() && is_unreliable_under_faults(named.check)) {
      outcome.skipped_checks.push_back(named.name);
      continue;
    }
    auto judged = co_await runner_.judge(named, at_least);
    outcome.verdict = worse(outcome.verdict, judged.verdict());
    outcome.checks.push_back(std::move(judged));
  }
}

}  // namespace kubeloop::simulator
