// Tests the warnings that the API server sends for pods and pod templates. The rules are those of Kubernetes'
// GetWarningsForPod that the server implements.
#include "apiserver/kinds/strategies/pods/pods.hpp"

#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

using Warnings = std::vector<std::string>;

Warnings warnings_of(const char* spec) {
  auto pod = Json::object();
  pod["metadata"]["name"] = "web";
  pod["spec"] = Json::parse(spec);
  return warn_of_pod(pod);
}

TEST_CASE("warnings: terms without a label selector match no pod") {
  const std::string at = "spec.affinity.podAffinity.";
  const std::string why = ".labelSelector: a null labelSelector results in matching no pod";
  CHECK(warnings_of(R"({"topologySpreadConstraints":[{"topologyKey":"zone"}]})") ==
        Warnings{"spec.topologySpreadConstraints[0]" + why});
  CHECK(warnings_of(R"({"affinity":{"podAffinity":{
            "requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{}},{}],
            "preferredDuringSchedulingIgnoredDuringExecution":[{"podAffinityTerm":{}}]}}})") ==
        Warnings{at + "requiredDuringSchedulingIgnoredDuringExecution[1]" + why,
                 at + "preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm" + why});
}

TEST_CASE("warnings: deprecated node labels") {
  CHECK(
      warnings_of(R"({"nodeSelector":{"beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64"}})") ==
      Warnings{R"(spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead)"});
  CHECK(warnings_of(R"({"topologySpreadConstraints":[{"labelSelector":{},)"
                    R"("topologyKey":"failure-domain.beta.kubernetes.io/zone"}]})") ==
        Warnings{"spec.topologySpreadConstraints[0].topologyKey: failure-domain.beta.kubernetes.io/zone is deprecated "
                 R"(since v1.17; use "topology.kubernetes.io/zone" instead)"});
}

TEST_CASE("warnings: pods that no selector selects") {
  const std::string why = ".labelSelector: a null labelSelector results in matching no pod";
  CHECK(warnings_of(R"({"topologySpreadConstraints":[{"labelSelector":{}},{}]})") ==
        Warnings{"spec.topologySpreadConstraints[1]" + why});
  CHECK(warnings_of(R"({"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{}]}}})") ==
        Warnings{"spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]" + why});
  CHECK(warnings_of(R"({"affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":)"
                    R"([{"podAffinityTerm":{"labelSelector":{}}},{"podAffinityTerm":{}}]}}})") ==
        Warnings{"spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[1].podAffinityTerm" +
                 why});
}

TEST_CASE("warnings: an environment variable that hides another, unless it refers to it") {
  CHECK(warnings_of(R"({"containers":[{"env":[{"name":"A","value":"1"},{"name":"A","value":"2"}]}]})") ==
        Warnings{
            R"(spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply)"});
  CHECK(warnings_of(R"({"containers":[{"env":[{"name":"A","value":"1"},{"name":"A","value":"$(A):2"}]}]})").empty());
  CHECK(warnings_of(R"x({"containers":[{"env":[{"name":"A","value":"1"},{"name":"A","value":"$(A)"}]}]})x").size() ==
        1);
  CHECK(warnings_of(R"({"containers":[{"env":[{"name":"A"},{"name":"A","valueFrom":{}}]}]})").size() == 1);
}

TEST_CASE("warnings: duplicate ports, in one container or in two") {
  CHECK(warnings_of(R"({"containers":[{"ports":[{"containerPort":80,"protocol":"TCP"},
                                               {"containerPort":80,"protocol":"UDP"}]},
                                     {"ports":[{"containerPort":80,"protocol":"TCP"}]}]})") ==
        Warnings{"spec.containers[1].ports[0]: duplicate port definition with spec.containers[0].ports[0]"});
  CHECK(warnings_of(R"({"containers":[{"ports":[{"containerPort":80,"hostPort":80},{"containerPort":80}]}]})") ==
        Warnings{"spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]"});
  CHECK(warnings_of(R"({"containers":[{"ports":[{"containerPort":80,"hostPort":80},
                                               {"containerPort":80,"hostPort":81}]}]})")
            .empty());
  CHECK(
      warnings_of(R"({"containers":[{"ports":[{"containerPort":80,"name":"p"}]},
                                     {"ports":[{"containerPort":81,"name":"p"}]}]})") ==
      Warnings{"spec.containers[1].ports[0]: duplicate port name \"p\" with spec.containers[0].ports[0], services and "
               "probes that select ports by name will use spec.containers[0].ports[0]"});
}

TEST_CASE("warnings: very many ports that all conflict, or that only look similar, give few warnings") {
  for (int host_port : {0, 1}) {
    auto ports = Json::array();
    for (int i = 0; i < 50'000; ++i) ports.push_back({{"containerPort", 80}, {"hostPort", host_port * (i + 1)}});
    Json pod = {{"spec", {{"containers", {{{"ports", ports}}}}}}};
    CHECK(warn_of_pod(pod).size() < 300);
  }
}

TEST_CASE("warnings: amounts, grace periods, pull secrets, names") {
  CHECK(
      warnings_of(R"({"containers":[{"resources":{"limits":{"memory":"1Gi"},"requests":{"memory":"100m"}}}]})") ==
      Warnings{R"(spec.containers[0].resources.requests[memory]: fractional byte value "100m" is invalid, must be an )"
               "integer"});
  CHECK(warnings_of(R"({"terminationGracePeriodSeconds":-1})") ==
        Warnings{"spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated "
                 "as 1"});
  CHECK(warnings_of(R"({"imagePullSecrets":[{"name":"a"},{},{"name":"a"}]})") ==
        Warnings{R"(spec.imagePullSecrets[2].name: duplicate name "a")",
                 R"(spec.imagePullSecrets[1].name: invalid empty name "")"});
  auto pod = Json::parse(R"({"metadata":{"name":"web.shop"}})");
  CHECK(warn_of_pod(pod) ==
        Warnings{"metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS "
                 "label is recommended: [must not contain dots]"});
}

TEST_CASE("warnings: for a workload on creation and when its generation changes") {
  HubFixture hub;
  const std::string path = "/apis/apps/v1/namespaces/default/deployments";
  auto body = Json::parse(R"({"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},
    "spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[
      {"name":"c","image":"nginx","ports":[{"containerPort":80},{"containerPort":80}]}]}}}})");
  const std::string expected =
      "299 - \"spec.template.spec.containers[0].ports[1]: duplicate port definition with "
      "spec.template.spec.containers[0].ports[0]\"";
  CHECK(hub.post(path, body).header("Warning") == expected);
  auto scaled = hub.patch(path + "/web", Json::parse(R"({"spec":{"replicas":2}})"), "merge-patch");
  CHECK(scaled.header("Warning") == expected);
  auto labelled = hub.patch(path + "/web", Json::parse(R"({"metadata":{"labels":{"x":"y"}}})"), "merge-patch");
  CHECK(labelled.code == 200);
  CHECK(labelled.header("Warning").empty());
}

}  // namespace
}  // namespace kubeloop::apiserver
