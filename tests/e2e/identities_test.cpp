// Tests that the components of a real cluster work under Kubernetes' identities, that their own ports are no way
// around the roles, and `kubeloop why`.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

TEST_CASE("the whole pod flow runs under the default roles, in real and in virtual time") {
  Home home;
  write_text(home.file("flow.yaml"), R"(
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: flow}
spec:
  cluster:
    nodePools: [{name: node, count: 1, labels: {node-role.kubernetes.io/worker: ""}}]  # which no kubelet may set
  steps:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}
  - wait: {object: deployment/default/web, condition: Available, within: 60s}
  - delete: {object: deployment/default/web}
  - wait: {objects: pods, count: 0, within: 60s}
  - assert: {object: clusterrole/cluster-admin, matches: {kind: ClusterRole}}
)");
  for (const char* time : {"virtual", "real"}) {
    const auto run =
        home.kubeloop({"run", home.file("flow.yaml"), "--time", time, "--report", "json=" + home.file("r")});
    REQUIRE_MESSAGE(run.code == 0, run.out, run.err);
    const auto report = read_text(home.file("r"));
    for (std::string access : {"as system:serviceaccount:kube-system:deployment-controller, ClusterRoleBinding",
                               "ClusterRole system:controller:replicaset-controller: create pods",
                               "as system:kube-scheduler, ClusterRoleBinding system:kube-scheduler",
                               "as system:node:node-1, Node authorizer: patch pods/status"}) {
      CHECK_MESSAGE(report.contains(access), access);
    }
    CHECK_FALSE(report.contains("no rule allows"));
    CHECK_FALSE(report.contains("clusterroles/system:"));
  }
}

TEST_CASE("kubeloop why answers for a running cluster, whose components' ports want a key that no Node shows") {
  RunningCluster cluster({"--nodes", "1"});
  REQUIRE(cluster.up.code == 0);
  const Home& home = cluster.home;
  CHECK(home.kubeloop({"why", "system:kube-scheduler", "create", "po/binding"}).code == 0);
  const auto refused = home.kubeloop({"why", "jane", "delete", "deploy/web", "-n", "dev"});
  CHECK(refused.code == 4);
  CHECK(refused.out.contains("-n dev --verb=delete --resource=deployments.apps --resource-name=web"));
  CHECK_FALSE(refused.out.contains("warning"));
  const auto swapped = home.kubeloop({"why", "jane", "pods", "delete"});
  CHECK(swapped.code == 4);
  CHECK(swapped.out.contains("\"pods\" is not a standard verb; did you mean `kubeloop why jane delete pods`?"));
  CHECK_FALSE(swapped.out.contains("kubectl create role"));
  CHECK(home.kubeloop({"why", "jane", "get", "podz"}).out.contains("nor a CRD; did you mean pods?"));
  const auto custom = home.kubeloop({"why", "jane", "remove", "pods", "--as-group", "system:masters"});
  CHECK(custom.code == 0);
  CHECK(custom.out.contains("warning: \"remove\" is not a standard verb"));
  CHECK_FALSE(home.kubeloop({"why", "jane", "impersonate", "users"}).out.contains("warning"));
  CHECK_FALSE(home.kubeloop({"why", "jane", "post", "/healthz"}).out.contains("warning"));

  const auto record = home.record();
  const auto pki = home.file("state/kubeloop/pki/");
  const auto node = run_command({"curl", "-sk", "--cert", pki + "admin.crt", "--key", pki + "admin.key",
                                 "https://127.0.0.1:" + record["port"].dump() + "/api/v1/nodes/node-1"});
  const std::string kubelet = nlohmann::json::parse(node.out)["metadata"]["annotations"]["kubeloop.dev/served-at"];
  const auto scheduler = "127.0.0.1:" + record["daemons"]["scheduler"]["port"].dump();
  for (const auto& url : {kubelet + "/containerLogs/default/web/c", kubelet + "/kubeloop/v1/nodes/node-1/stop",
                          scheduler + "/kubeloop/v1/faults/before-bind", scheduler + "/kubeloop/v1/explain"}) {
    CHECK_MESSAGE(run_command({"curl", "-si", url}).out.starts_with("HTTP/1.1 401"), url);
  }
}

}  // namespace
}  // namespace kubeloop::tests
