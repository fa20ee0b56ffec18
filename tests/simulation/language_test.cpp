// Tests the scenario language by running scenarios in virtual time: each step does to the cluster what it says, and the
// same seed gives the same history.
#include <doctest/doctest.h>

#include <string>

#include "clusters/cluster/virtual_cluster.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/scenario-runner/samples.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::simulator {
namespace {

Scenario scenario_with_spec(const std::string& spec) {
  return valid_scenario(kScenarioHead + spec);
}

RunReport run_with_seed(const Scenario& scenario, std::uint64_t seed) {
  VirtualRunOptions options;
  options.seed = seed;
  options.detail = Detail::kSteps;
  return run_in_virtual_time(scenario, options);
}

// The scenario must pass with every seed, and a repeated run must have the same history.
void check_passes(const std::string& spec) {
  auto scenario = scenario_with_spec(spec);
  for (std::uint64_t seed = 1; seed <= effort(1u, 2u); ++seed) {
    auto report = run_with_seed(scenario, seed);
    CHECK_MESSAGE(report.verdict == Verdict::kPassed, "seed ", seed, ": ", report.message);
    CHECK(run_with_seed(scenario, seed).history == report.history);
  }
}

const std::string kReady = R"(  steps:
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
)";
const std::string kWebTemplate = R"(  templates:
    web: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: "a/web:1"}]}}
)";

TEST_CASE("one step creates many objects, and one step deletes them") {
  check_passes("  cluster: {nodePools: [{name: big, count: 2, capacity: {cpu: 64, pods: 200}}]}\n" + kWebTemplate +
               kReady + R"(
  - create: {template: web, count: 150, set: {"metadata.labels.number": "n{i}"}}
  - assert: {object: pod/default/web-150, matches: {metadata: {labels: {number: n150, app: web}}}}
  - wait: {objects: pods, selector: app=web, count: 150, condition: Ready, within: 10m}
  - delete: {objects: pods, selector: app=web}
  - wait: {objects: pods, count: 0, within: 2m}
)");
}

TEST_CASE("a load creates objects and deletes them after their lifetime") {
  for (const char* distribution : {"constant", "poisson", "uniform"}) {
    check_passes("  cluster: {nodes: 2}\n" + kWebTemplate + kReady +
                 "  - load: {template: web, rate: 1/s, distribution: " + distribution + R"(, for: 10s, lifetime: 4s±1s}
  - wait: {objects: pods, count: 0, within: 1m}
  - assert: {object: pod/default/web-1, absent: true}
)");
  }
}

TEST_CASE("a constant load creates as many objects as its rate says") {
  check_passes("  cluster: {nodes: 2}\n" + kReady + R"(
  - load: {object: {apiVersion: v1, kind: ConfigMap}, name: "map-{i}", rate: 3/s, for: 10s, set: {data.number: "{i}"}}
  - assert: {objects: configmaps, count: 31}  # one is kube-root-ca.crt
  - assert: {object: configmap/default/map-30, matches: {data: {number: "30"}}}
)");
}

TEST_CASE("a load goes on after a restart of the hub, but ends when the hub refuses its objects") {
  check_passes("  cluster: {nodes: 2}\n" + kWebTemplate + kReady + R"(
  - load: {template: web, rate: 5/s, for: 10s, lifetime: 3s, background: true}
  - sleep: 3s
  - component: {kill: apiserver}
  - sleep: 2s
  - component: {start: apiserver}
  - sleep: 10s
  - wait: {objects: pods, count: 0, within: 1m}
)");
  auto refused = scenario_with_spec("  cluster: {nodes: 2}\n" + kWebTemplate + kReady + R"(
  - load: {template: web, rate: 5/s, for: 10s, set: {spec.containers: []}, background: true}
  - sleep: 3s
  - sleep: 3s
)");
  auto report = run_with_seed(refused, 1);
  CHECK(report.verdict == Verdict::kError);
  CHECK_MESSAGE(
      report.message.find("a load in the background ended: web-1: Pod \"web-1\" is invalid") != std::string::npos,
      report.message);
}

// The verdict and message of a scenario that creates a pod and then has this step.
RunReport run_with_pod(const std::string& step) {
  auto scenario = scenario_with_spec("  cluster: {nodes: 2}\n" + kWebTemplate + kReady +
                                     "  - create: {template: web, name: web}\n"
                                     "  - wait: {object: pod/default/web, condition: Ready, within: 60s}\n  - " +
                                     step + "\n  - sleep: 10s\n");
  return run_with_seed(scenario, 1);
}

TEST_CASE("a step that must be refused fails when the API server accepted it, or refuses it for another reason") {
  const std::string renamed = "patch: {object: pod/default/web, with: {spec: {nodeName: node-9}}}, refused: ";
  CHECK(run_with_pod("{" + renamed + "{code: 422, message: pod updates may not change fields}}").verdict ==
        Verdict::kPassed);
  auto other = run_with_pod("{" + renamed + "{code: 409}}");
  CHECK(other.verdict == Verdict::kError);
  CHECK_MESSAGE(other.message.find("rejected with 422: ") != std::string::npos, other.message);
  auto accepted = run_with_pod("{delete: {object: pod/default/web, evict: true}, refused: {code: 429}}");
  CHECK(accepted.verdict == Verdict::kAssertion);
  CHECK_MESSAGE(accepted.message.find("the API server accepted it") != std::string::npos, accepted.message);
}

TEST_CASE("a wait fails when its check holds too early, and always when a field changes") {
  auto early = run_with_pod("wait: {object: pod/default/web, condition: Ready, notBefore: 5s, within: 10s}");
  CHECK(early.verdict == Verdict::kAssertion);
  CHECK_MESSAGE(early.message.find("held after 0s, not before 5s") != std::string::npos, early.message);
  const std::string kept = "always: {object: pod/default/web, unchanged: [metadata.uid, metadata.labels]}\n  - ";
  CHECK(run_with_pod(kept + "patch: {object: pod/default/web, with: {metadata: {annotations: {a: b}}}}").verdict ==
        Verdict::kPassed);
  auto changed = run_with_pod(kept + "patch: {object: pod/default/web, with: {metadata: {labels: {app: x}}}}");
  CHECK(changed.verdict == Verdict::kAssertion);
  CHECK_MESSAGE(changed.message.find("metadata.labels was {\"app\":\"web\"}, is {\"app\":\"x\"}") != std::string::npos,
                changed.message);
}

TEST_CASE("a patch of a subresource changes only that part") {
  check_passes("  cluster: {nodes: 2}\n" + kReady + R"(
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: c, image: "shop/web:1", resources: {requests: {cpu: 1}}}]}
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - patch:
      object: pod/default/web
      subresource: resize
      with: {spec: {containers: [{name: c, resources: {requests: {cpu: 2}}}]}}
  - assert: {object: pod/default/web, matches: {spec: {containers: [{resources: {requests: {cpu: "2"}}}]}}}
)");
}

TEST_CASE("a step with `at` begins at that time") {
  auto scenario = scenario_with_spec(R"(  steps:
  - sleep: 1s
  - {sleep: 1s, at: 10s}
  - {sleep: 1s, at: 5s}
)");
  auto report = run_with_seed(scenario, 1);
  REQUIRE(report.steps.size() == 3);
  CHECK(report.steps[1].started - report.steps[0].started == 10s);
  CHECK(report.steps[2].started - report.steps[0].started == 11s);  // its time is past
}

TEST_CASE("a component that is off runs when a step has started it") {
  check_passes("  cluster: {nodes: 2, components: {scheduler: off}}\n" + kWebTemplate + kReady + R"(
  - create: {template: web, name: web}
  - sleep: 30s
  - assert: {object: pod/default/web, matches: {spec: {nodeName: null}}}
  - component: {start: scheduler}
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
)");
}

TEST_CASE("the flags of components have their effect in virtual time too") {
  check_passes(R"(  cluster:
    nodes: 2
    components:
      controller-manager: {flags: {node-monitor-grace-period: 12s, node-monitor-period: 1s}}
      kubelet-sim: {flags: {node-lease-renew-interval: 3s}}
      apiserver: {flags: {default-unreachable-toleration-seconds: 7}}
)" + kWebTemplate +
               kReady +
               R"(
  - create: {template: web, name: web}
  - assert:
      object: pod/default/web
      matches: {spec: {tolerations: [{key: node.kubernetes.io/unreachable, tolerationSeconds: 7}]}}
  - node: {stop: node-1}
  - wait: {object: node/node-1, condition: Ready=Unknown, within: 15s}
  - assert: {object: node/node-2, condition: Ready}
)");
}

TEST_CASE("node pools have the same nodes after a restart of kubelet-sim") {
  check_passes(R"(  cluster:
    nodePools:
    - name: a
      count: 2
      zones: [east, west]
      capacity: {example.com/gpu: 3}
      taints: [{key: t, effect: NoExecute}]
)" + kReady + R"(
  - component: {kill: kubelet-sim}
  - delete: {object: node/a-2}
  - component: {start: kubelet-sim}
  - wait: {object: node/a-2, condition: Ready, within: 60s}
  - assert:
      object: node/a-2
      matches:
        metadata: {labels: {topology.kubernetes.io/zone: west, kubernetes.io/hostname: a-2}}
        spec: {taints: [{key: t, effect: NoExecute}]}
        status: {capacity: {cpu: "4", example.com/gpu: "3"}, allocatable: {example.com/gpu: "3"}}
  - assert: {objects: nodes, count: 2}
)");
}

TEST_CASE("the annotations of a pod take precedence over the behaviours of images") {
  check_passes("  cluster: {nodes: 2, behaviours: [{image: \"web:*\", run: \"1s exit 4\"}]}\n" + kWebTemplate + kReady +
               R"(
  - create: {template: web, name: web, set: {spec.restartPolicy: Never}}
  - wait: {object: pod/default/web, matches: {status: {phase: Failed}}, within: 60s}
  - create: {template: web, name: fine, set: {spec.restartPolicy: Never, "metadata.annotations[kubeloop.dev/run]": 2s}}
  - wait: {object: pod/default/fine, matches: {status: {phase: Succeeded}}, within: 60s}
)");
}

TEST_CASE("no check believes the status from before a change") {
  const std::string rollout = R"(  steps:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
  - wait: {object: deployment/web, rolledOut: true, within: 1m}
  - patch: {object: deployment/web, with: {spec: {template: {spec: {containers: [{name: web, image: ngnix}]}}}}}
  - )";
  for (const char* check : {"object: deployment/web, rolledOut: true",
                            "objects: deployments, rolledOut: true, count: 1",
                            "object: deployment/web, matches: {status: {updatedReplicas: 2}}",
                            "object: deployment/web, expr: self.status.updatedReplicas == 2",
                            "object: deployment/web, shows: {UP-TO-DATE: 2}"}) {
    for (const char* step : {"wait: {within: 20s, ", "assert: {", "eventually: {"}) {
      const auto report = run_with_seed(scenario_with_spec(fmt::format("{}{}{}}}\n", rollout, step, check)), 1);
      REQUIRE(report.steps.size() == 4);
      CHECK_MESSAGE(report.steps[3].verdict != Verdict::kPassed, report.steps[3].text);
    }
  }
  const auto report =
      run_with_seed(scenario_with_spec(rollout + "assert: {object: deployment/web, condition: Available}\n"), 1);
  CHECK(report.verdict == Verdict::kPassed);  // the old pods still run

  std::string unobserved = rollout;
  unobserved.insert(unobserved.find("  - patch"), "  - component: {kill: controller-manager}\n");
  const auto verdict_of = [&](const std::string& step) {
    return run_with_seed(scenario_with_spec(unobserved + step + ", object: deployment/web}\n"), 1).verdict;
  };
  CHECK(verdict_of("eventually: {matches: {status: {replicas: 2}}") == Verdict::kAssertion);
  CHECK(verdict_of("assert: {condition: Available") == Verdict::kAssertion);
  CHECK(verdict_of("assert: {matches: {status: {replicas: 2}}") == Verdict::kPassed);
  CHECK(verdict_of("sleep: 1s\n  checks:\n  - {name: a, within: 5s, matches: {status: {replicas: 2}}") ==
        Verdict::kPassed);
}

TEST_CASE("in the mode kubectl, an unchanged port for two protocols is applied again, and no Secret is shown") {
  const std::string dns =
      "  - apply: {apiVersion: v1, kind: Service, metadata: {name: a}, "
      "spec: {ports: [{name: u, port: 53, protocol: UDP}, {name: t, port: 53}]}}\n";
  const auto report = run_with_seed(scenario_with_spec("  applyMode: kubectl\n  steps:\n" + dns + dns + R"(
  - apply: {apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: sesame}}
  - assert: {object: secret/a, matches: {metadata: {annotations: null}}}
)"),
                                    1);
  REQUIRE(report.steps.size() == 4);
  CHECK(report.steps[3].message.ends_with("(the values of Secrets are not shown)"));
}

TEST_CASE("a second apply works for a Service with a node port, and keeps a field only in the mode merge") {
  const auto apply = [](const char* labels) {
    return fmt::format("  - apply: {{apiVersion: v1, kind: Service, metadata: {{name: a, labels: {{{}}}}}, {}}}\n",
                       labels, "spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}");
  };
  const std::string steps = "  steps:\n" + apply("old: a") + apply("new: a") +
                            "  - assert: {object: service/a, matches: {metadata: {labels: {new: a, old: ";
  CHECK(run_with_seed(scenario_with_spec(steps + "a}}}}\n  applyMode: merge\n"), 1).verdict == Verdict::kPassed);
  CHECK(run_with_seed(scenario_with_spec(steps + "null}}}}\n"), 1).verdict == Verdict::kPassed);
}

TEST_CASE("the horizon ends a run") {
  auto report = run_with_seed(scenario_with_spec("  horizon: 1m\n  steps: [{wait: {object: pod/a, within: 2m}}]\n"), 1);
  CHECK(report.verdict == Verdict::kTimeout);
  CHECK(report.message == "the virtual clock reached its horizon");
}

TEST_CASE("sleeps beyond the horizon fail before the run begins") {
  const auto report = run_with_seed(scenario_with_spec("  steps: [{sleep: 25h}]\n"), 1);
  CHECK(report.verdict == Verdict::kTimeout);
  CHECK(report.message.ends_with("; raise spec.horizon"));
  CHECK(report.loop_steps == 0);
}

TEST_CASE("whenever the kubelets crash, each write of a container to a volume happens once") {
  const std::vector<std::string> volumes = {"emptyDir: {}", "hostPath: {path: /srv/data}", "nfs: {server: a, path: /b}",
                                            "persistentVolumeClaim: {claimName: data}"};
  for (std::size_t run = 0; run < 12; ++run) {
    const std::string crash = fmt::format(
        "  - sleep: {}ms\n  - component: {{kill: kubelet-sim}}\n  - sleep: 7s\n  - component: {{start: kubelet-sim}}\n",
        1 + run * 650);
    std::string spec = R"(  steps:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: box}
      spec:
        initContainers:
        - name: a
          image: busybox
          command: [sh, -c, "printf i > /d/f; echo 0 > /d/n; mkdir /d/in; touch /d/in/x"]
          volumeMounts: [{name: d, mountPath: /d}]
        containers:
        - name: b
          image: busybox
          command:
          - sh
          - -ec
          - |
            mkdir /d/lock; mv /d/in /d/out; cat /d/out/x; i=$(cat /d/n); exec >> /d/f
            while [ $i -lt 9 ]; do sleep 1; i=$((i+1)); echo $i > /d/n; printf $i; done; sleep 9999
          volumeMounts: [{name: d, mountPath: /d}]
        - {name: c, image: busybox, command: [tail, -f, /d/f], volumeMounts: [{name: d, mountPath: /d}]}
        volumes: [{name: d, )";
    spec += volumes[run % volumes.size()] + "}]\n  - wait: {object: pod/box, condition: Ready, within: 1m}\n";
    spec.append(crash).append(crash).append("  - sleep: 20s\n");
    spec += "  - exec-in: {pod: box, container: b, command: [cat, /d/f], stdout: {equals: i123456789}}\n";
    spec += "  - assert: {logs: {pod: box, container: c, equals: i123456789}}\n";
    const auto report = run_with_seed(scenario_with_spec(spec), run + 1);
    CHECK_MESSAGE(report.verdict == Verdict::kPassed, run, ": ", report.message, report.steps.back().message);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
