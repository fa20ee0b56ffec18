// Tests the checks logs, exec-in, reaches, can and cannot in running scenarios: what they say when they fail, and that
// a kubelet that dies or freezes in the middle of a request harms nobody.
#include <doctest/doctest.h>

#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

const std::string kBoxes = R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: boxes}
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - wait: {objects: nodes, condition: Ready, count: 1, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: box, labels: {app: box}}
        spec:
          containers:
          - {name: main, image: busybox, command: [sh, -c, "echo one; echo two; sleep 60; echo late; sleep 9999"]}
          - {name: side, image: nginx}
      - apiVersion: v1
        kind: Pod
        metadata: {name: astray, labels: {app: box}}
        spec: {nodeSelector: {disk: none}, containers: [{name: main, image: nginx}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: box}, ports: [{port: 80}]}}
  - wait: {reachable: {service: web}, within: 60s}
  - sleep: 2s
)";

RunReport run_boxes(const std::string& rest, VirtualRunOptions options = {}) {
  auto scenario = parse_scenario("boxes.yaml", kBoxes + rest);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  options.detail = Detail::kSteps;
  return run_in_virtual_time(*scenario, options);
}

// Each row is a check and the beginning of its problem; "" = it holds.
void check_sentences(const std::vector<std::pair<std::string, std::string>>& rows) {
  std::string checks = "  checks:\n";
  for (std::size_t i = 0; i < rows.size(); ++i)
    checks += "  - {name: c" + std::to_string(i) + ", " + rows[i].first + "}\n";
  for (auto fidelity : {Fidelity::kDirect, Fidelity::kWire}) {
    VirtualRunOptions options;
    options.fidelity = fidelity;
    auto report = run_boxes(checks, options);
    REQUIRE_MESSAGE(report.checks.size() == rows.size(), report.message);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const auto &problem = report.checks[i].problem, &expected = rows[i].second;
      CHECK_MESSAGE((expected.empty() ? problem.empty() : problem.starts_with(expected)), report.checks[i].text, ": ",
                    problem);
    }
  }
}

TEST_CASE("can and cannot name the first request that is decided otherwise") {
  check_sentences({
      {"can: {serviceAccount: kube-system/deployment-controller, verb: update, resource: [rs, deploy/status]}", ""},
      {"can: {user: jane, verb: get, resource: [/version, pods], namespace: dev}", "jane cannot get pods in dev"},
      {"cannot: {user: jane, verb: [put, get], resource: /apis}", "jane can get /apis at the cluster scope: RBAC: "},
      {"cannot: {user: jane, groups: 'system:masters', verb: get, resource: a.b.c}", "jane can get a.b.c"},
      // A RoleBinding gives the scheduler this right in kube-system.
      {"cannot: {user: 'system:kube-scheduler', verb: get, resource: cm, name: extension-apiserver-authentication, "
       "outside: default}",
       "system:kube-scheduler can get cm named extension-apiserver-authentication in kube-system"},
      {"cannot: {user: 'system:kube-scheduler', verb: get, resource: cm, name: extension-apiserver-authentication, "
       "outside: kube-system}",
       ""},
      {"cannot: {user: 'system:kube-scheduler', verb: get, resource: cm, outside: default}", ""},
      {"cannot: {user: 'system:kube-scheduler', verb: get, resource: cm, name: '*', outside: default}",
       "system:kube-scheduler can get cm named extension-apiserver-authentication in kube-system"},
      {"cannot: {user: 'system:kube-scheduler', verb: update, resource: leases, name: '*'}",
       "system:kube-scheduler can update leases named kube-scheduler"},
      {"cannot: {user: 'system:kube-scheduler', verb: get, resource: [/none, cm], name: '*', namespace: default}", ""},
      {"can: {user: 'system:kube-scheduler', verb: get, resource: cm, name: '*', namespace: kube-system}",
       "system:kube-scheduler cannot get cm in kube-system"},
  });
}

TEST_CASE("a logs check says what is wrong") {
  check_sentences({
      {"logs: {selector: app=box, contains: [one, two], lacks: late}", ""},
      {"logs: {pod: box, tail: 1, equals: two}", ""},
      {"logs: {pod: box, contains: ready}", R"(the log of pod default/box does not contain "ready"; it is "one\ntwo")"},
      {"logs: {pod: box, lacks: one}", "the log of pod default/box must not contain \"one\""},
      {"logs: {pod: box, container: side, equals: x}", "the log of container side of pod default/box is not \"x\""},
      {"logs: {pod: box, container: app, lacks: x}", "pod default/box has no container app, only main, side"},
      {"logs: {pod: box, previous: true, lacks: x}", "the previous log of pod default/box cannot be read: previous"},
      {"logs: {pod: astray, lacks: x}", "the log of pod default/astray cannot be read: it has no node: "},
      {"logs: {pod: box, namespace: team, lacks: x}", "pod team/box does not exist"},
      {"say: Start it, logs: {selector: app=db, lacks: x}", "Start it: there is no pod with app=db in default"},
  });
}

TEST_CASE("an exec-in check says what is wrong") {
  check_sentences({
      {"exec-in: {selector: app=box, command: [hostname], stdout: {equals: box}}", ""},
      {"exec-in: {pod: box, command: [sh, -c, 'echo no >&2; exit 7'], exitCode: 7, stderr: {equals: 'no'}}", ""},
      {"exec-in: {pod: box, command: [cat], stdout: {contains: xy}, stdin: " + std::string(600'000, 'x') + "y}", ""},
      {"exec-in: {pod: box, command: [cat, /none]}",
       "`cat /none` in pod default/box: exit code 1, expected 0; stderr is \"cat: can't open '/none'"},
      {"exec-in: {pod: box, command: [echo, a], stdout: {equals: b}}",
       R"(`echo a` in pod default/box: stdout is not "b"; stdout is "a")"},
      {"exec-in: {pod: box, command: [sleep, '9'], within: 2s}",
       "`sleep 9` in pod default/box: it did not finish within 2s"},
      {"exec-in: {pod: box, command: [nonsense]}", "`nonsense` in pod default/box: "},
      {"exec-in: {pod: astray, command: [ls]}", "container main of pod default/astray is not running: "},
  });
}

TEST_CASE("a reaches check says what is wrong") {
  check_sentences({
      {"reaches: {selector: app=box, to: 'web:80'}", ""},
      {"reaches: {to: 'http://web.default/'}", ""},
      {"reaches: {pod: box, to: 'web:81', blocked: true, reason: '81'}", ""},
      {"reaches: {to: 'web:81'}", "a pod without labels in default does not reach web:81: "},
      {"reaches: {pod: box, to: 'web:80', blocked: true}", "pod default/box reaches web:80, but must not: "},
      {"reaches: {pod: box, to: 'db:80', blocked: true, reason: Policy}",
       "pod default/box does not reach db:80, but not because of \"Policy\": "},
      {"reaches: {pod: astray, to: 'web:80', blocked: true}", "pod default/astray is not running"},
  });
}

TEST_CASE("checks over a span of time see a log change while no object does") {
  const std::vector<std::pair<std::string, Verdict>> rows = {
      {"always: {logs: {pod: box, lacks: late}, for: 2m}", Verdict::kAssertion},
      {"always: {logs: {pod: box, lacks: late}, for: 10s}\n  - sleep: 70s", Verdict::kPassed},
      {"always: {logs: {pod: box, contains: one}}\n  - node: {stop: node-1}\n  - sleep: 5s", Verdict::kPassed},
      {"node: {stop: node-1}\n  - never: {logs: {pod: box, contains: one}}", Verdict::kError},
      {"never: {logs: {pod: box, contains: late}}\n  - exec-in: {pod: box, command: [sleep, '99'], within: 2m}",
       Verdict::kAssertion},
      {"eventually: {logs: {pod: box, contains: late}}", Verdict::kAssertion},
      {"eventually: {logs: {pod: box, contains: late}}\n  - sleep: 70s", Verdict::kPassed},
      {"sustained: {logs: {pod: box, contains: late}, for: 5s, within: 70s}\n  - sleep: 5s", Verdict::kPassed},
      {"sustained: {logs: {pod: box, lacks: late}, for: 65s, within: 70s}", Verdict::kTimeout},
  };
  for (const auto& row : rows) {
    auto report = run_boxes("  - " + row.first);
    CHECK_MESSAGE(report.verdict == row.second, row.first, ": ", report.message);
  }
}

TEST_CASE("a command is repeated when a component dies or freezes while it runs") {
  const std::string step =
      "  - {at: 30s, exec-in: {pod: box, command: [sh, -c, 'sleep 9; cat'], stdin: a, within: 10s}}\n";
  for (std::string fault : {"kubelet-sim, kind: kill", "kubelet-sim, kind: freeze", "apiserver, kind: kill"}) {
    for (std::uint64_t seed = 1; seed <= seed_count(2); ++seed) {
      VirtualRunOptions options;
      options.shuffle_seed = seed;
      options.fidelity = seed % 2 == 0 ? Fidelity::kWire : Fidelity::kDirect;
      auto report = run_boxes(step + "  faults: [{at: 35s, for: 40s, component: " + fault + "}]", options);
      REQUIRE_MESSAGE(report.verdict == Verdict::kPassed, fault, ": ", report.message);
      if (fault.starts_with("kubelet")) CHECK(report.steps.back().ended - report.steps.back().started > 45s);
    }
  }
}

TEST_CASE("mistakes in checks of containers are found before the run") {
  const std::vector<std::pair<std::string, std::string>> rows = {
      {"exec-in: {command: [ls]}", "\"pod\" or \"selector\" is missing"},
      {"exec-in: {pod: a, selector: a=b, command: [ls]}", "either \"pod\" or \"selector\""},
      {"exec-in: {pod: default/a, command: [ls]}", "\"pod\" is only the name"},
      {"exec-in: {pod: a, command: ls}", "\"command\" is a list of strings"},
      {"assert: {logs: {pod: a}}", "needs one of contains, lacks, equals, matches"},
      {"assert: {logs: {pod: a, matches: '('}}", "not a valid regular expression"},
      {"assert: {reaches: {pod: a}}", "\"to\""},
  };
  for (const auto& row : rows) {
    auto scenario = parse_scenario("boxes.yaml", kBoxes + "  - " + row.first);
    REQUIRE_MESSAGE(!scenario.has_value(), row.first);
    CHECK_MESSAGE(scenario.error().message().contains(row.second), scenario.error().message());
  }
}

}  // namespace
}  // namespace kubeloop::simulator
