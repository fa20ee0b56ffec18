// A long `wait` follows a watch: it ends when its check comes true, and sends few requests until then.
#include <doctest/doctest.h>

#include <string>

#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {
namespace {

// A Job runs for 70 s, and is deleted with its pod 10 s later. A wait reads again after about 30, 60 and 120 s.
RunReport run_beside_job(const std::string& steps, const std::string& faults = "") {
  const auto scenario = parse_scenario("wait.yaml", R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: wait}
spec:
  cluster: {nodes: 1}
  faults: [)" + faults + R"(]
  steps:
  - apply:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: task}
      spec:
        ttlSecondsAfterFinished: 10
        template:
          metadata: {labels: {app: task}}
          spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleep, "70"]}]}
  - )" + steps);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  VirtualRunOptions options;
  options.plays_all_heartbeats = true;  // so that only the steps make a difference in the number of requests
  return run_in_virtual_time(*scenario, options);
}

void check_last_step_ends(const RunReport& report, Verdict verdict, Duration after) {
  REQUIRE_MESSAGE(report.verdict == verdict, report.message);
  const Duration took = report.steps.back().ended - report.steps.front().started;
  CHECK(took >= after);
  CHECK(took < after + 8s);
}

TEST_CASE("a wait ends when the watch of its objects shows that the check holds") {
  for (const std::string check :
       {"object: job/default/task, condition: Complete", "objects: jobs, condition: Complete, count: 1",
        "objects: pods, namespace: '*', selector: 'app in (task)', matches: {status: {phase: Succeeded}}, count: 1",
        "object: job/default/task, event: {reason: Completed}", "events: {reason: Completed}"}) {
    CAPTURE(check);
    check_last_step_ends(run_beside_job("wait: {" + check + ", within: 10m}"), Verdict::kPassed, 70s);
  }
  for (const std::string check : {"object: job/default/task, absent: true", "objects: jobs, count: 0"}) {
    CAPTURE(check);
    check_last_step_ends(run_beside_job("wait: {" + check + ", within: 10m}"), Verdict::kPassed, 80s);
  }
}

TEST_CASE("a wait outlives the API server") {
  const auto report = run_beside_job("wait: {objects: jobs, condition: Complete, count: 1, within: 10m}",
                                     "{component: apiserver, kind: kill, at: 63s, for: 2s}");
  CHECK(report.faults.size() == 1);
  check_last_step_ends(report, Verdict::kPassed, 70s);
}

TEST_CASE("a violation ends a wait and its watch") {
  const auto report = run_beside_job(
      "never: {object: job/default/task, condition: Complete}\n  - wait: {objects: jobs, count: 2, within: 10m}");
  CHECK_MESSAGE(report.verdict == Verdict::kAssertion, report.message);
  CHECK(report.message.contains("violated at revision"));
}

TEST_CASE("a wait that times out tells the last state, and has not read its objects after every commit") {
  const auto waited = run_beside_job("wait: {objects: jobs, count: 2, within: 20m}");
  check_last_step_ends(waited, Verdict::kTimeout, 20min);
  CHECK_MESSAGE(waited.message.contains("0 of 0 jobs match, expected 2"), waited.message);
  const auto slept = run_beside_job("sleep: 20m\n  - wait: {objects: jobs, count: 2, within: 1ms}");
  CHECK(waited.flow_events < slept.flow_events + 500);
}

}  // namespace
}  // namespace kubeloop::simulator
