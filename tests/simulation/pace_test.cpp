// Tests the pace of the components, and when a step begins. The times are those of the real programs at their
// defaults, which tests/differential/pace measures.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {
namespace {

RunReport run_paced(const std::string& cluster, const std::string& steps) {
  const auto text = fmt::format(
      "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {{name: paced}}\nspec:\n  restless: true\n"
      "  cluster: {{{}}}\n  steps:{}",
      cluster, steps);
  const auto scenario = parse_scenario("paced.yaml", text);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  return run_in_virtual_time(*scenario, VirtualRunOptions());
}

// From the beginning of the last step but one to the end of the last.
double seconds_of_last_steps(const std::string& cluster, const std::string& steps) {
  const RunReport report = run_paced("nodes: 2, podStart: instant, " + cluster, steps);
  REQUIRE_MESSAGE(report.verdict == Verdict::kPassed, report.message);
  return std::chrono::duration<double>(report.steps.back().ended - report.steps.rbegin()[1].started).count();
}

// `least` is what the limit allows. The rest is for starting, and for writing statuses.
void check_takes(double seconds, double least) {
  CHECK(seconds >= least);
  CHECK(seconds < least + 0.4);
}

constexpr const char* kCreation = R"(
  - kubectl: create deployment web --image=nginx:1.27 --replicas=200
  - wait: {objects: pods, count: 200, within: 5m}
)";

constexpr const char* kBinding = R"(
  - kubectl: create deployment web --image=nginx:1.27 --replicas=200
  - wait: {objects: pods, count: 200, within: 5m}
  - component: {start: scheduler}
  - wait: {objects: pods, count: 200, condition: PodScheduled, within: 5m}
)";

TEST_CASE("a controller sends 20 requests a second after a burst of 30, unless its flags say otherwise") {
  // Besides the 200 pods, it writes the 25 Events that the spam filter allows for one ReplicaSet.
  check_takes(seconds_of_last_steps("", kCreation), 9.75);
  const char* faster = "components: {controller-manager: {flags: {kube-api-qps: 100, kube-api-burst: 50}}}";
  check_takes(seconds_of_last_steps(faster, kCreation), 1.75);
  CHECK(seconds_of_last_steps("pace: unlimited", kCreation) < 0.3);
}

TEST_CASE("the scheduler sends 50 requests a second after a burst of 100; a configuration outranks its flags") {
  const auto with = [](const std::string& setup) { return "components: {scheduler: {start: false, " + setup + "}}"; };
  check_takes(seconds_of_last_steps(with(""), kBinding), 2);
  const std::string flags = "flags: {kube-api-qps: 10}";
  check_takes(seconds_of_last_steps(with(flags), kBinding), 10);
  const std::string config =
      ", config: {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, "
      "clientConnection: {qps: 25}}";
  check_takes(seconds_of_last_steps(with(flags + config), kBinding), 4);
  CHECK(seconds_of_last_steps("pace: unlimited, " + with(flags + config), kBinding) < 0.3);
}

TEST_CASE("a node that refuses its pods gets new ones no faster than the controller may write") {
  const RunReport report = run_paced("nodes: 1", R"(
  - apply:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeName: node-1
            containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 200}}}]
  - sleep: 10s
  - assert: {objects: pods, count: {$gte: 50, $lte: 230}}
)");
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("a step sees what the components have made of the step before it, unless it has a time of its own") {
  const std::string before = R"(
  - kubectl: run api --image=nginx:1.27 --port=80 --expose
  - kubectl: run client --image=busybox:1.36 -- sleep 3600
  - kubectl: wait --for=condition=Ready pod --all
  - assert: {reaches: {pod: client, to: "api:80"}}
  - apply: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}
)";
  const std::string check = R"(assert: {reaches: {pod: client, to: "api:80"}})";
  const RunReport patient = run_paced("", before + "  - " + check);
  CHECK(patient.verdict == Verdict::kAssertion);
  CHECK(patient.steps.size() == 6);
  CHECK(run_paced("", before + "  - {at: 0s, " + check + "}").verdict == Verdict::kPassed);
  const std::string named = R"(  checks: [{name: open, reaches: {pod: client, to: "api:80"}}])";
  CHECK(run_paced("", before + named).verdict == Verdict::kAssertion);
}

TEST_CASE("a sleep counts towards the pause after a write, and a check needs none after it") {
  const RunReport report = run_paced("", R"(
  - kubectl: create configmap one
  - sleep: 5s
  - assert: {object: configmap/one}
  - kubectl: create configmap two
)");
  REQUIRE(report.steps.size() == 4);
  CHECK(report.steps[3].started - report.steps[0].ended < 5010ms);
}

}  // namespace
}  // namespace kubeloop::simulator
