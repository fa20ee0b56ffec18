// Tests `kubeloop check` and `kubeloop check --watch`, which compare a running cluster with the expectations in a file.
#include <doctest/doctest.h>

#include <csignal>
#include <nlohmann/json.hpp>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

const char* kLab = R"(apiVersion: kubeloop.dev/v1
kind: Checks
metadata: {name: lab}
spec:
  checks:
  - {name: service, points: 4, reachable: {service: default/web}, say: The service must lead to the pod}
  - {name: pod, points: 1, object: pod/default/web, condition: Ready, within: 30s}
  - {name: order, order: [{object: pod/default/web, created: true}, {object: pod/default/web, condition: Ready}]}
)";

// A scenario with these steps. The tests run it on the existing cluster, so that they need no kubectl.
std::string steps(const std::string& list) {
  return "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: steps}\nspec:\n  steps:\n" + list;
}

const std::string kMakeWrong = steps(R"(  - wait: {object: serviceaccount/default/default, within: 30s}
  - apply:
      inline:
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {app: webs}}
        spec: {containers: [{name: c, image: "nginx:1.27"}]}
  - wait: {object: pod/default/web, condition: Ready, within: 30s}
)");
const std::string kRepair = steps("  - patch: {object: pod/default/web, with: {metadata: {labels: {app: web}}}}\n");

TEST_CASE("check reports a problem, and with --watch it waits until the problem is repaired") {
  RunningCluster cluster;
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  const auto& home = cluster.home;
  write_text(home.file("lab.yaml"), kLab);
  write_text(home.file("wrong.yaml"), kMakeWrong);
  write_text(home.file("repair.yaml"), kRepair);
  auto made = home.kubeloop({"run", home.file("wrong.yaml"), "--name", "kubeloop"});
  REQUIRE_MESSAGE(made.code == 0, made.all());

  auto checked = home.kubeloop({"check", home.file("lab.yaml")});
  CHECK_MESSAGE(checked.code == 4, checked.all());
  CHECK(contains(checked.out,
                 "^FAIL service: The service must lead to the pod: Service selector is app=web, the pods are labelled "
                 "app=webs \\[0 of 4 points\\]\nok   pod: pod/default/web is Ready \\[1 points\\]\nok   order: "));
  CHECK(contains(checked.err, "2 of 3 checks passed, 1 of 5 points"));
  auto json = home.kubeloop({"check", home.file("lab.yaml"), "--name", "kubeloop", "-o", "json"});
  CHECK(json.code == 4);
  CHECK(nlohmann::json::parse(json.out.substr(0, json.out.find('\n')))["problem"] ==
        "The service must lead to the pod: Service selector is app=web, the pods are labelled app=webs");

  RunningCommand watching({program("kubeloop"), "check", home.file("lab.yaml"), "--watch"}, home.environment());
  CHECK(watching.wait_for_output("FAIL service"));
  RunningCommand interrupted({program("kubeloop"), "check", home.file("lab.yaml"), "--watch"}, home.environment());
  CHECK(interrupted.wait_for_output("FAIL service"));
  interrupted.kill(SIGINT);
  CHECK(interrupted.wait() == 4);  // the code of the last state
  auto repaired = home.kubeloop({"run", home.file("repair.yaml"), "--name", "kubeloop"});
  CHECK_MESSAGE(repaired.code == 0, repaired.all());
  CHECK(watching.wait_for_output("ok   service: service default/web reaches pods \\[4 points\\]\n"));
  CHECK(watching.wait() == 0);

  CHECK(home.kubeloop({"check", home.file("lab.yaml"), "--name", "nowhere"}).code == 1);
  CHECK(home.kubeloop({"check", home.file("missing.yaml")}).code == 1);
}

TEST_CASE("an `always` check in real time") {
  Home home;
  write_text(home.file("s.yaml"), R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: standing}
spec:
  times: [real]
  cluster: {nodes: 1}
  steps:
  - wait: {object: serviceaccount/default/default, within: 30s}
  - apply: {inline: {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: "1"}}}
  - always: {object: configmap/default/c, matches: {data: {a: "1"}}}
  - patch: {object: configmap/default/c, with: {data: {a: "2"}}}
  - patch: {object: configmap/default/c, with: {data: {a: "1"}}}
  - sleep: 60s
)");
  auto result = home.kubeloop({"run", home.file("s.yaml"), "--time", "real"});
  CHECK(result.code == 4);
  CHECK_MESSAGE(contains(result.out,
                         "violated at revision [0-9]+ \\(.*\\): configmap/default/c: data.a is \"2\", "
                         "expected \"1\""),
                result.all());
}

}  // namespace
}  // namespace kubeloop::tests
