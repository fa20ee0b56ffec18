// Runs the steps that check the cluster (wait, assert, always, never, eventually, sustained), and evaluates spec.checks
// at the end. Checks of always, never and eventually continue in the background; a violation of always or never cancels
// the current step. Owned by run_steps in engine.cpp.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "libs/base/cancellable.hpp"
#include "libs/base/task_group.hpp"
#include "scenario-runner/checks/check_runner.hpp"
#include "scenario-runner/steps/engine.hpp"

namespace kubeloop::simulator {

// Whether a check of the scenario may watch the cluster's changes, instead of only reading its objects.
bool follows_changes(const Scenario& scenario);

class CheckSteps {
 public:
  struct Judged {
    Verdict verdict = Verdict::kPassed;
    std::string message;
    bool is_skipped = false;
    std::string output;  // what a check that holds has found

    Judged() = default;
    Judged(Verdict v, std::string m) : verdict(v), message(std::move(m)) {}
  };

  // Everything in `context` must outlive this, and so must the scenario.
  CheckSteps(const StepContext& context, client::ClientIdentity identity);

  // Call before the first step: starts to record the changes that checks about the past need.
  awaitable<Judged> prepare(const Scenario& scenario);

  awaitable<Judged> run(const WaitStep& step);
  awaitable<Judged> run(const AssertStep& step);
  // These two start a background check. `number` is the index of the step in the outcomes.
  awaitable<Judged> run(const InvariantStep& step, std::size_t number);
  awaitable<Judged> run(const EventuallyStep& step, std::size_t number);
  awaitable<Judged> run(const SustainedStep& step);

  // Runs the task and returns its value, or cancels it and returns nullopt when a background check is violated.
  template <class T>
  awaitable<std::optional<T>> run_unless_violated(awaitable<T> task) {
    std::optional<T> value;
    if (background_checks_.empty()) {
      value.emplace(co_await std::move(task));
      co_return value;
    }
    if (violated_) co_return value;
    gate_ = std::make_shared<CancelGate>();
    std::exception_ptr error;
    try {
      value.emplace(co_await run_cancellable(context_.env.executor, std::move(task), gate_));
    } catch (...) {
      error = std::current_exception();
    }
    gate_.reset();
    if (error && !violated_) std::rethrow_exception(error);
    co_return value;
  }

  // If a background check has been violated, writes that into the outcome of its step and returns true if the
  // run is over.
  bool record_violation(ScenarioOutcome& outcome) const;
  // Call after the last step if all steps have passed: waits for background checks with a time span, judges the others,
  // then spec.checks.
  awaitable<void> finish(const Scenario& scenario, ScenarioOutcome& outcome);
  // Must be called before this is destroyed.
  awaitable<void> stop() { return tasks_.stop_and_join(); }

 private:
  struct BackgroundCheck {
    SpanCheck* span = nullptr;  // null: judged once, at the end
    const Check* check = nullptr;
    std::size_t number = 0;
    bool is_eventual = false;
    std::optional<WallTime> violated_at;
  };

  Judged judged(const Result<void>& result, const Check* check = nullptr) const;
  // Whether faults or kills are injected that are not steps of the scenario. Checks of what always holds, of durations
  // and of orders are then unreliable, and are skipped.
  bool runs_under_faults() const { return context_.wait_policy.is_lenient || context_.wait_policy.factor > 1; }
  awaitable<void> wait_for_spans(Instant end);  // at least until `end`, unless a check is violated
  void find_violation();
  void set_step_verdict(ScenarioOutcome& outcome, std::size_t number, Verdict verdict, std::string message) const;

  const StepContext& context_;
  TaskGroup tasks_;
  CheckRunner runner_;
  std::vector<BackgroundCheck> background_checks_;
  std::optional<BackgroundCheck> violated_;  // the first one, if it ends the run
  std::shared_ptr<CancelGate> gate_;         // cancels the current step
  Signal updated_;
};

}  // namespace kubeloop::simulator
