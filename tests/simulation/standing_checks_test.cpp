// Tests the checks `always`, `never`, `eventually` and `sustained` in scenarios. They see every revision of the
// cluster, so they find even a violation that lasts for one revision only.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "features/web/report/html.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

const std::string kStandingHead = R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: standing}
spec:
  times: [virtual]
  cluster: {nodes: 2}
)";

const std::string kReplicaSet = R"(
  steps:
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - apply:
      inline:
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {objects: pods, selector: app=web, count: 3, condition: Ready, within: 60s}
)";

Scenario standing_scenario(const std::string& steps, const std::string& before = kReplicaSet) {
  auto scenario = parse_scenario("standing.yaml", kStandingHead + before + steps);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  return *scenario;
}

RunReport run_standing(const Scenario& scenario, std::uint64_t seed = 1,
                       std::optional<std::uint64_t> shuffle = std::nullopt) {
  VirtualRunOptions options;
  options.seed = seed;
  options.shuffle_seed = shuffle;
  return run_in_virtual_time(scenario, options);
}

// Sets the ReplicaSet to 0 replicas for one revision only: the next write follows at once and sets it back.
const std::string kFlap = R"(
  - scale: {object: replicaset/default/web, replicas: 0}
  - scale: {object: replicaset/default/web, replicas: 3}
  - sleep: 30s
)";

TEST_CASE("a violation that lasts for one revision is found in every order of the tasks") {
  auto scenario =
      standing_scenario("  - always: {object: replicaset/default/web, matches: {spec: {replicas: {$gte: 1}}}}" + kFlap);
  for (std::uint64_t seed = 1; seed <= seed_count(2, 10); ++seed) {
    auto report = run_standing(scenario, seed, seed % 2 == 0 ? std::optional(seed) : std::nullopt);
    CHECK(report.verdict == Verdict::kAssertion);
    CHECK_MESSAGE(
        report.message.find("replicaset/default/web: spec.replicas is 0, expected at least 1") != std::string::npos,
        report.message);
    CHECK(report.message.find("violated at revision ") != std::string::npos);
    CHECK(report.message.find(": from now on always: replicaset/default/web has spec.replicas at least 1: ") !=
          std::string::npos);
    CHECK(report.steps.back().verdict != Verdict::kTimeout);
    CHECK_FALSE(report.unrun.empty());  // the violation ended the run during the sleep or before it
  }
}

TEST_CASE("never fails when its condition is true once") {
  auto scenario = standing_scenario(
      "  - never: {object: replicaset/default/web, matches: {spec: {replicas: 0}}, say: Keep it up}" + kFlap);
  auto report = run_standing(scenario);
  CHECK(report.verdict == Verdict::kAssertion);
  CHECK_MESSAGE(report.message.find("Keep it up: violated at revision ") != std::string::npos, report.message);
  CHECK(report.message.find("replicaset/default/web has spec.replicas=0") != std::string::npos);
  auto quiet = standing_scenario(
      "  - never: {object: replicaset/default/web, matches: {spec: {replicas: 0}}}\n  - sleep: 30s\n");
  CHECK(run_standing(quiet).verdict == Verdict::kPassed);
}

TEST_CASE("a check that does not hold when it begins fails at its own step") {
  auto scenario = standing_scenario("  - always: {objects: pods, selector: app=web, count: 4}\n  - sleep: 10s\n");
  auto report = run_standing(scenario);
  CHECK(report.verdict == Verdict::kAssertion);
  CHECK_MESSAGE(report.message.find("violated when it began: 3 of 3 pods match, expected 4") != std::string::npos,
                report.message);
}

TEST_CASE("always with `for` waits until that time is over, and ignores later changes") {
  auto scenario = standing_scenario(
      "  - always: {object: replicaset/default/web, matches: {spec: {replicas: 3}}, for: 20s}\n  - sleep: 25s\n" +
      kFlap);
  CHECK(run_standing(scenario).verdict == Verdict::kPassed);
  auto waits = standing_scenario("  - always: {objects: pods, selector: app=web, count: 3, for: 40s}\n");
  auto report = run_standing(waits);
  CHECK(report.verdict == Verdict::kPassed);
}

TEST_CASE("eventually passes when its condition is true once, and fails when it never is") {
  auto scenario =
      standing_scenario("  - eventually: {object: replicaset/default/web, matches: {spec: {replicas: 0}}}" + kFlap);
  CHECK(run_standing(scenario).message == "");
  CHECK(run_standing(scenario).verdict == Verdict::kPassed);
  auto report =
      run_standing(standing_scenario("  - eventually: {objects: pods, selector: app=web, count: 9}\n  - sleep: 1s\n"));
  CHECK(report.verdict == Verdict::kAssertion);
  CHECK_MESSAGE(
      report.message.find("did not come true before the end: 3 of 3 pods match, expected 9") != std::string::npos,
      report.message);
}

TEST_CASE("sustained starts again when its condition becomes false") {
  auto breaks = [](const std::string& within) {
    return standing_scenario(
        "  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: late, annotations: "
        "{kubeloop.dev/run: 20s}}, spec: {restartPolicy: Never, containers: [{name: c, image: 'busybox:1.36'}]}}}\n"
        "  - wait: {object: pod/default/late, condition: Ready, within: 60s}\n"
        "  - sustained: {objects: pods, selector: app=web, count: {$gte: 3}, condition: Ready, for: 30s, within: 60s}\n"
        "  - sustained: {object: pod/default/late, matches: {status: {phase: Running}}, for: 30s, within: " +
        within + "}\n");
  };
  auto report = run_standing(breaks("60s"));
  CHECK(report.verdict == Verdict::kTimeout);
  CHECK_MESSAGE(report.message.find("not for 30s without interruption within 1m: pod/default/late: status.phase is "
                                    "\"Succeeded\"") != std::string::npos,
                report.message);
}

TEST_CASE("the checks at the end of a run are all evaluated, with their points") {
  const std::string checks = R"(
  checks:
  - {name: three-pods, points: 3, objects: pods, selector: app=web, count: 3, condition: Ready}
  - {name: a-service, points: 2, say: Expose it, reachable: {service: default/web}}
  - {name: stays, sustained: 5s, objects: pods, selector: app=web, count: 3}
  - name: order
    order:
    - {object: replicaset/default/web, created: true}
    - {object: replicaset/default/web, matches: {status: {readyReplicas: 3}}}
  - {name: writes, writes: {by: controller-manager/replicaset, resource: pods, count: 3}}
  - {name: fast, latency: {from: created, to: ready, of: {selector: app=web}, max: 30s}}
)";
  auto report = run_standing(standing_scenario("", checks + kReplicaSet));
  REQUIRE(report.checks.size() == 6);
  CHECK(report.verdict == Verdict::kAssertion);
  CHECK(report.message == "check a-service: Expose it: Service default/web does not exist");
  for (const auto& check : report.checks) {
    CHECK_MESSAGE(check.is_passed() == (check.name != "a-service"), check.name, ": ", check.problem);
  }
  std::string text = to_text(report);
  CHECK(text.find("FAIL a-service: Expose it: Service default/web does not exist [0 of 2 points]") !=
        std::string::npos);
  CHECK(text.find("5 of 6 checks passed, 3 of 5 points") != std::string::npos);
}

TEST_CASE("checks miss no violation when the hub restarts") {
  const std::string restart = R"(
  - component: {kill: apiserver}
  - sleep: 3s
  - component: {start: apiserver}
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
)";
  auto scenario = standing_scenario(
      "  - always: {object: replicaset/default/web, matches: {spec: {replicas: {$gte: 1}}}}\n"
      "  - never: {objects: pods, selector: app=web, count: {$gt: 3}}\n" +
      restart);
  auto broken = scenario;
  for (const auto& step : standing_scenario(kFlap).steps) {
    if (std::holds_alternative<ScaleStep>(step.action)) broken.steps.push_back(step);
  }
  broken.steps.push_back(standing_scenario("  - sleep: 30s\n").steps.back());
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    auto report = run_standing(scenario, seed, seed);
    CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
    report = run_standing(broken, seed, seed);
    CHECK_MESSAGE(report.message.find("spec.replicas is 0, expected at least 1") != std::string::npos, report.message);
  }
}

TEST_CASE("under random faults, no check of events is judged") {
  VirtualRunOptions options;
  options.draws_faults = true;
  for (const std::string kind : {"events", "ev", "events.events.k8s.io"}) {
    const auto scenario = standing_scenario("  - assert: {objects: " + kind + ", count: 1000}\n");
    CHECK(run_standing(scenario).verdict == Verdict::kAssertion);
    CHECK(run_in_virtual_time(scenario, options).verdict == Verdict::kPassed);
  }
}

TEST_CASE("what is left out under random faults is reported as skipped, and the story does not confirm it") {
  const auto scenario = standing_scenario(R"(
  - {name: left out, underFaults: false, sleep: 1s}
  - {name: many events, assert: {objects: events, count: 1000}}
  - {name: two nodes, wait: {objects: nodes, count: 2, within: 60s}}
  checks:
  - {name: no events, objects: events, count: 0}
)",
                                          "  steps:");
  VirtualRunOptions options;
  options.draws_faults = true;
  const auto report = run_in_virtual_time(scenario, options);
  REQUIRE_MESSAGE(report.verdict == Verdict::kPassed, report.message);
  CHECK(report.unrun.empty());
  CHECK(verdict_line(report).ends_with("passed, 3 steps (2 skipped under faults), 1 check skipped under faults"));

  const std::string story = to_text(report, Verbosity::kPlain);
  CHECK(story.contains("confirms: two nodes"));
  CHECK_FALSE(story.contains("many events"));
  CHECK_FALSE(story.contains("left out"));
  CHECK(story.contains("skip no events: skipped under fault injection"));
  CHECK(to_text(report, Verbosity::kRequests).contains("  skip l."));

  const auto written = nlohmann::json::parse(to_json_text({report}))["scenarios"][0];
  CHECK(written["steps"][0].value("skipped", false));
  CHECK(written["steps"][1].value("skipped", false));
  CHECK(written["steps"][1].value("verdict", "") == "skipped");
  CHECK_FALSE(written["steps"][2].contains("skipped"));
  CHECK(written["skippedChecks"] == nlohmann::json::array({"no events"}));
  CHECK(to_junit({report}).contains(R"(tests="4" failures="0" errors="0" skipped="3")"));
  CHECK(to_html({report}).contains("3 steps, 2 skipped under faults"));
}

TEST_CASE("a check that the scenario's own faults always skip is no pass") {
  const auto verdict = [](const std::string& steps) {
    return run_standing(standing_scenario(steps, "  steps:")).verdict;
  };
  const std::string faults = "  faults: [{at: 1s, component: scheduler, kind: kill, for: 2s}]\n";
  const std::string check = "assert: {objects: events, count: 1000}}\n";
  CHECK(verdict("\n  - {" + check + faults) == Verdict::kCannotTell);
  CHECK(verdict("\n  - {underFaults: false, " + check + faults) == Verdict::kPassed);
  CHECK(verdict("\n  - fault: {component: scheduler, kind: kill, for: 2s}\n  - {" + check) == Verdict::kAssertion);
}

TEST_CASE("states that nobody could see are an error, but under random faults only a remark") {
  const std::string begin = R"(
  steps:
  - apply:
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: sites.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Site, plural: sites}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    - {apiVersion: example.com/v1, kind: Site, metadata: {name: shop}}
  - always: {objects: sites, count: {$lte: 1}}
  - sleep: 1s
)";
  VirtualRunOptions options;
  options.faults = {{PlannedFault{0s, {.kind = FaultKind::kDiskSlow, .duration = 100ms, .amount = 1ms}}}};
  int gaps = 0;
  for (int call = 1; call <= 12 && gaps == 0; ++call) {
    const auto scenario = standing_scenario(
        "  - fault: {disk: power-cut, carriedOut: true, for: 1s, atCall: " + std::to_string(call) +
            "}\n  - delete: {object: crd/sites.example.com}\n  - sleep: 30s\n",
        begin);
    if (!run_standing(scenario).message.contains("cannot be judged: not every state of sites")) continue;
    ++gaps;
    const auto report = run_in_virtual_time(scenario, options);
    CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
    CHECK(report.steps.at(1).message.starts_with("judged in part: not every state of sites"));
  }
  CHECK(gaps == 1);
}

TEST_CASE("the same seed gives the same report, also of violations found in the background") {
  auto scenario =
      standing_scenario("  - always: {object: replicaset/default/web, matches: {spec: {replicas: {$gte: 1}}}}" + kFlap);
  auto calm = standing_scenario(
      "  - always: {noDowntime: {selector: app=web, minReady: 1}}\n  - never: {events: {reason: FailedScheduling}}\n"
      "  - scale: {object: replicaset/default/web, replicas: 1}\n  - scale: {object: replicaset/default/web, replicas: "
      "5}\n"
      "  - sleep: 60s\n");
  for (const auto* one : {&scenario, &calm}) {
    for (std::uint64_t seed = 1; seed <= effort(1u, 3u); ++seed) {
      auto first = run_standing(*one, seed, seed), second = run_standing(*one, seed, seed);
      CHECK(to_json_text({first}) == to_json_text({second}));
      if (one == &calm) CHECK_MESSAGE(first.verdict == Verdict::kPassed, first.message);
    }
  }
}

}  // namespace
}  // namespace kubeloop::simulator
