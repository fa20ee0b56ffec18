// Tests that a run which may leave out Normal events has the same pods, at the same times, as one that is shown.
#include <doctest/doctest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "clusters/cluster/virtual_cluster.hpp"
#include "scenario-runner/run/readers.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

// Three pods start, and one fits nowhere.
Scenario scenario_with_events(const std::string& more_steps = "") {
  auto scenario = parse_scenario("events.yaml", R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: events}
spec:
  steps:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: 99}}}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
  - sleep: 30s
)" + more_steps);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  return *scenario;
}

struct RunWithEvents {
  std::map<std::string, int> events;  // by type and reason
  nlohmann::json pods;                // the uid, node and conditions of each
};

RunWithEvents run_that_may_skip_events(Detail detail) {
  RunWithEvents run;
  VirtualRunOptions options;
  options.detail = detail;
  options.may_skip_normal_events = true;
  options.after_steps = [&run](VirtualCluster& cluster) {
    REQUIRE(cluster.read_store());
    for (const auto& [key, stored] : cluster.stored_objects()) {
      const nlohmann::json object = stored->copy_document();
      if (object.at("kind") == "Event") ++run.events[object.value("type", "") + " " + object.value("reason", "")];
      if (object.at("kind") != "Pod") continue;
      run.pods[key] = {object.at("metadata").at("uid"), object.at("spec").value("nodeName", ""),
                       object.at("status").at("conditions")};
    }
  };
  const RunReport report = run_in_virtual_time(scenario_with_events(), options);
  REQUIRE_MESSAGE(report.verdict == Verdict::kPassed, report.message);
  return run;
}

TEST_CASE("a run that nobody looks at leaves out Normal events, and has the same pods as one that is shown") {
  const auto unseen = run_that_may_skip_events(Detail::kSteps);
  const auto shown = run_that_may_skip_events(Detail::kObjects);
  for (const char* name : {"Normal Scheduled", "Normal Started", "Normal SuccessfulCreate"}) {
    CAPTURE(name);
    CHECK_FALSE(unseen.events.contains(name));
    CHECK(shown.events.at(name) == 3);
  }
  CHECK(unseen.events.contains("Warning FailedScheduling"));
  CHECK(unseen.pods.size() == 4);
  CHECK(unseen.pods == shown.pods);
}

TEST_CASE("a scenario that may read Events needs all of them") {
  CHECK_FALSE(may_read_events(scenario_with_events()));
  CHECK_FALSE(may_read_events(scenario_with_events("  - assert: {object: pod/large, shows: {STATUS: Pending}}")));
  CHECK(may_read_events(scenario_with_events("  - assert: {object: pod/large, event: {reason: FailedScheduling}}")));
  CHECK(may_read_events(scenario_with_events("  - kubectl: get events")));
}

}  // namespace
}  // namespace kubeloop::simulator
