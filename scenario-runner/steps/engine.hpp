// Runs the steps of a scenario against a cluster, one after the other, and returns the outcome of each. The same
// code runs in real and in virtual time; scenario-runner/run/ calls it.
#pragma once
#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "clusters/cluster/cluster.hpp"
#include "clusters/cluster/fault_driver.hpp"
#include "clusters/flow/flow_record.hpp"
#include "libs/base/env.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/diagnosis/diagnosis.hpp"
#include "scenario-runner/language/check.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

struct StepOutcome {
  std::string text;  // Step::text
  int line = 0;
  Verdict verdict = Verdict::kPassed;
  std::string message;  // why the step failed, or the answer to `explain`
  WallTime started{}, ended{};
  std::uint64_t next_event = 0;  // of the flow log, when it began; in virtual time, many steps begin at one instant
  bool is_skipped = false;       // because of faults; its verdict is then kPassed, since it does not fail the run
  std::shared_ptr<const Diagnosis> diagnosis{};  // of the step `diagnose`; `message` has it as text
  std::shared_ptr<const Diagnosis> timeout_diagnosis{};  // of a `wait` that has timed out, if there are findings
  std::string command{};  // of the step `kubectl`: KubectlStep::shown
  std::string output{};   // likewise: its stdout and stderr as on a terminal; a long one is cut

  // Either of the two, or null.
  [[nodiscard]] const Diagnosis* findings() const { return diagnosis ? diagnosis.get() : timeout_diagnosis.get(); }
};

struct ScenarioOutcome {
  Verdict verdict = Verdict::kPassed;
  std::vector<StepOutcome> steps;           // only those that were reached
  std::vector<CheckOutcome> checks;         // of spec.checks; empty when a step failed
  std::vector<std::string> skipped_checks;  // the names of those that are left out because of faults
};

// How long steps may wait. While faults are injected that are not steps of the scenario, time limits count from the end
// of the faults.
struct WaitPolicy {
  int factor = 1;       // multiplies all time limits
  Instant healed_at{};  // when the faults end; time limits count from then on
  // Set while faults are injected: asserted checks may become true later, and refused requests are retried.
  bool is_lenient = false;
  Duration assert_within = std::chrono::minutes(2);  // how much later

  Instant deadline(Instant now, Duration within) const { return std::max(now, healed_at) + within * factor; }
};

// What steps act on. All references must outlive the run, and `flow` must be running.
struct StepContext {
  const Env& env;
  Cluster& cluster;
  FlowRecord& flow;
  FaultDriver& faults;
  WaitPolicy wait_policy;
  std::function<void(std::int64_t done, std::int64_t all)> progress = nullptr;  // during steps with many objects
  // When the fault of a sweep has struck, if it has.
  std::function<std::optional<WallTime>()> fault_time = nullptr;
  // Answers ExplainStep::target.
  std::function<awaitable<Result<std::string>>(const Env&, Cluster&, std::string)> explain = nullptr;
  bool outlasts_failed_checks = false;  // only an error ends the run, so that a story is told to its end
};

struct StepCode {
  std::function<awaitable<Result<void>>(const StepContext&)> run;
};

// Stops at the first step that fails, unless the context says otherwise. Calls `on_step` before each step, unless
// `underFaults: false` skips it.
awaitable<ScenarioOutcome> run_steps(StepContext context, const Scenario& scenario,
                                     std::function<void(const Step&)> on_step);

}  // namespace kubeloop::simulator
