// Tests scenarios with a MutatingAdmissionPolicy: their stories, and the release that they need.
#include <doctest/doctest.h>

#include "scenario-runner/language/lint.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

std::string scenario_with_mutating_policy(const std::string& cluster) {
  return R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: mutated}
spec:
  cluster: )" +
         cluster + R"(
  steps:
  - apply:
      inline:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingAdmissionPolicy
        metadata: {name: team}
        spec:
          matchConstraints:
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
          reinvocationPolicy: Never
          mutations:
          - patchType: ApplyConfiguration
            applyConfiguration: {expression: 'Object{metadata: Object.metadata{labels: {"team": "a"}}}'}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingAdmissionPolicyBinding
        metadata: {name: everywhere}
        spec: {policyName: team}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: "nginx:1.27"}]}}
  - wait: {object: pod/default/web, matches: {metadata: {labels: {team: a}}}, within: 10s}
  - wait: {object: mutatingadmissionpolicy/team, matches: {spec: {failurePolicy: Fail}}, within: 10s}
)";
}

TEST_CASE("both stories say which policy has changed an object, and how") {
  const std::string text = scenario_with_mutating_policy(R"({nodes: 1, kubernetesVersion: "1.36"})");
  CHECK(lint_scenario("mutated.yaml", text).empty());
  const auto scenario = parse_scenario("mutated.yaml", text);
  REQUIRE(scenario);
  const RunReport report = run_in_virtual_time(*scenario, VirtualRunOptions());
  std::string plain, complete;
  for (const auto& sentence : report.plain_story.sentences) plain += sentence.subject + " " + sentence.predicate;
  for (const auto& line : report.story) {
    for (const auto& detail : line.details) complete += detail;
  }
  for (const std::string& story : {plain, complete}) {
    CHECK_MESSAGE(story.contains(R"(the policy "team", binding "everywhere")"), story);
    CHECK_MESSAGE(story.contains(R"(+ metadata.labels.team: "a")"), story);
  }
}

TEST_CASE("lint names the release that a kind needs, in manifests and in other steps") {
  const auto findings = lint_scenario("mutated.yaml", scenario_with_mutating_policy("{nodes: 1}"));
  REQUIRE(findings.size() == 3);
  for (const auto& finding : findings) {
    CHECK(finding.code == "KL202");
    CHECK(finding.message.ends_with(" needs Kubernetes 1.36"));
    CHECK(finding.suggestion == R"(set kubernetesVersion: "1.36" in spec.cluster)");
  }
}

}  // namespace
}  // namespace kubeloop::simulator
