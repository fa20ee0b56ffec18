// Tests that leaving out the heartbeats of nodes and leaders changes nothing that a scenario can see, by running it
// both ways.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "clusters/cluster/virtual_cluster.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

Scenario heartbeat_scenario(const std::string& steps, const std::string& components = "{}") {
  auto scenario = parse_scenario("heartbeats.yaml",
                                 "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: heartbeats}\n"
                                 "spec:\n  restless: true\n  horizon: 3h\n  cluster: {nodes: 3, components: " +
                                     components + "}\n  steps:\n" + steps);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  return *scenario;
}

struct HeartbeatRun {
  RunReport report;
  nlohmann::json seen;  // the conditions of the nodes and the specs of all Leases, after the last step
};

HeartbeatRun run_heartbeats(const std::string& steps, bool plays_all, std::uint64_t seed = 1) {
  HeartbeatRun run;
  VirtualRunOptions options;
  options.seed = seed;
  options.detail = Detail::kSteps;
  options.plays_all_heartbeats = plays_all;
  options.after_steps = [&run](VirtualCluster& cluster) {
    REQUIRE(cluster.read_store());
    for (const auto& [key, stored] : cluster.stored_objects()) {
      const nlohmann::json object = stored->copy_document();
      const std::string name = object.at("metadata").at("name");
      if (object.at("kind") == "Node") run.seen["nodes"][name] = object.at("status").at("conditions");
      if (object.at("kind") == "Lease") run.seen["leases"][name] = object.at("spec");
    }
  };
  const std::string look = R"(
  - assert: {objects: nodes, count: {$gt: 0}}
  - assert: {objects: leases, namespace: kube-node-lease, count: {$gt: 0}}
  - assert: {objects: leases, namespace: kube-system, count: 2})";
  run.report = run_in_virtual_time(heartbeat_scenario(steps + look), options);
  REQUIRE_MESSAGE(run.report.verdict == Verdict::kPassed, run.report.message);
  return run;
}

TEST_CASE("without the heartbeats of an idle hour, a stopped node is noticed at the same time") {
  for (const std::uint64_t seed : {1, 2, 3}) {
    const std::string steps = "  - sleep: 1h" + std::to_string(seed * 3) + R"(s
  - node: {stop: node-2}
  - wait: {object: node/node-2, shows: {STATUS: NotReady}, within: 2m})";
    const auto skipping = run_heartbeats(steps, false, seed), playing = run_heartbeats(steps, true, seed);
    CHECK(skipping.report.steps.back().ended == playing.report.steps.back().ended);
    CHECK(skipping.seen.at("leases").size() == 5);
    CHECK(skipping.seen.at("nodes").size() == 3);
    CHECK(skipping.seen == playing.seen);
    CHECK(skipping.report.flow_events < playing.report.flow_events / 10);
  }
}

TEST_CASE("in a quiet month with a probed pod, the clock stops no more often than in a quiet day") {
  const auto jumps_in = [](const std::string& time) {
    Scenario scenario = heartbeat_scenario(R"(
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [
      {name: web, image: nginx, readinessProbe: {httpGet: {port: 80}, periodSeconds: 3}}]}}}
  - sleep: )" + time);
    scenario.horizon = 1000h;
    std::uint64_t jumps = 0;
    VirtualRunOptions options;
    options.detail = Detail::kSteps;
    options.spectator.on_jump = [&jumps](Duration /*length*/) { ++jumps; };
    CHECK(run_in_virtual_time(scenario, options).verdict == Verdict::kPassed);
    return jumps;
  };
  CHECK(jumps_in("720h") < jumps_in("24h") * 11 / 10);
}

TEST_CASE("a kubelet that stops while heartbeats are left out is noticed at the same time") {
  const std::string steps = R"(
  - apply: {inline: {apiVersion: v1, kind: Node, metadata: {name: own}}}
  - sleep: 20m3s
  - patch: {object: node/own, with: {metadata: {annotations: {kubeloop.dev/kubelet: none}}}}
  - sleep: 20m)";
  const auto skipping = run_heartbeats(steps, false), playing = run_heartbeats(steps, true);
  CHECK(skipping.seen.at("nodes").at("own").back().at("status") == "Unknown");
  CHECK(skipping.seen == playing.seen);
}

TEST_CASE("status reports that are left out keep a node Ready, like those that are sent") {
  const Scenario scenario = heartbeat_scenario(R"(
  - sleep: 40m
  - assert: {events: {reason: NodeNotReady, count: 0}})",
                                               R"({kubelet-sim: {flags: {node-lease-renew-interval: 10m}},
    controller-manager: {flags: {node-monitor-grace-period: 6m}}})");
  VirtualRunOptions options;
  options.detail = Detail::kSteps;
  const RunReport report = run_in_virtual_time(scenario, options);
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("a node reports its shutdown at once, so that replacements go to other nodes") {
  const std::string steps = R"(
  - apply: {inline: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3,
      selector: {matchLabels: {a: b}},
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}}}
  - sleep: 20m
  - patch: {object: node/node-2, with: {metadata: {annotations: {kubeloop.dev/shutdown: 30s}}}}
  - wait: {object: node/node-2, condition: Ready=False, within: 100ms}
  - sleep: 1m
  - assert: {objects: pods, condition: Ready, count: 3}
  - assert: {objects: pods, count: 4})";
  CHECK(run_heartbeats(steps, false).seen == run_heartbeats(steps, true).seen);
}

TEST_CASE("after its Node is deleted, a kubelet sends its heartbeats, which may fail") {
  const std::string deletion = R"(
  - sleep: 12m
  - delete: {object: node/node-2}
  - sleep: 5s)";
  const std::string rejected = R"(
  - apply: {inline: {apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: kube-node-lease},
                     spec: {hard: {count/leases.coordination.k8s.io: "0"}}}})" +
                               deletion + R"(
  - apply: {inline: {apiVersion: v1, kind: Node, metadata: {name: node-2}}}
  - sleep: 20m
  - assert: {events: {reason: NodeNotReady, regarding: node/node-2, count: {$gte: 1}}})";
  const std::string later_pod = deletion + R"(
  - sleep: 1m
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: nginx}]}}}
  - wait: {object: pod/web, condition: Ready, within: 1m}
  - sleep: 20m)";
  for (const std::string& steps : {rejected, later_pod}) {
    const auto skipping = run_heartbeats(steps, false), playing = run_heartbeats(steps, true);
    CHECK(skipping.report.steps.back().ended == playing.report.steps.back().ended);
    CHECK(skipping.seen == playing.seen);
  }
}

TEST_CASE("whatever looks at heartbeats or breaks them in quiet time finds what it would find without skipping") {
  const std::string policy = R"(
  - apply: {inline: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: p},
      spec: {matchConstraints: {resourceRules: [{apiGroups: [coordination.k8s.io], apiVersions: [v1],
                                                 operations: [UPDATE], resources: [leases]}]},
             validations: [{expression: "object.metadata.name != 'node-1' ||
                                         object.spec.renewTime < '2026-01-01T00:25'"}]}}}
  - apply: {inline: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding,
      metadata: {name: p}, spec: {policyName: p, validationActions: [Deny]}}}
  - sleep: 8m
  - assert: {object: node/node-1, condition: Ready})";
  const std::vector<std::string> cases = {
      R"(
  - component: {kill: scheduler}
  - sleep: 7s
  - component: {start: scheduler}
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: nginx}]}}}
  - wait: {object: pod/web, condition: Ready, within: 1m})",
      R"(
  - component: {kill: controller-manager})",
      R"(
  - component: {kill: kubelet-sim})",
      R"(
  - component: {kill: apiserver}
  - sleep: 5s
  - component: {start: apiserver})",
      R"(
  - fault: {node: node-1, kind: partition})",
      R"(
  - delete: {object: lease/kube-node-lease/node-1})",
      R"(
  - delete: {object: lease/kube-system/kube-scheduler})",
      R"(
  - patch: {object: lease/kube-system/kube-scheduler, with: {spec: {holderIdentity: another}}})",
      R"(
  - always: {objects: leases, namespace: kube-node-lease, count: 3})",
      R"(
  - kubectl: cordon node-2)",
      policy};
  for (const std::string& middle : cases) {
    CAPTURE(middle);
    const std::string steps = "  - sleep: 20m3s" + middle + "\n  - sleep: 11m";
    const auto skipping = run_heartbeats(steps, false), playing = run_heartbeats(steps, true);
    CHECK(skipping.report.steps.back().ended == playing.report.steps.back().ended);
    CHECK(skipping.seen == playing.seen);
    CHECK(skipping.report.flow_events < playing.report.flow_events * 3 / 4);
  }
}

TEST_CASE("another quiet hour takes no request") {
  const auto events_after = [](const std::string& span) {
    return run_heartbeats("  - sleep: " + span, false).report.flow_events;
  };
  CHECK(events_after("2h50m") == events_after("1h50m"));
}

}  // namespace
}  // namespace kubeloop::simulator
