// Tests the check that a Service can be reached: its message names the first thing that is wrong, such as a selector
// without pods.
#include "tests/scenario-runner/check_world.hpp"

namespace kubeloop::simulator {
namespace {

const std::string kCheck = "reachable: {service: default/web}";

void put_service(CheckWorld& world, const std::string& spec) {
  world.put("{kind: Service, metadata: {name: web}, spec: {" + spec + "}}");
}

void put_web_pod(CheckWorld& world, const std::string& labels, const std::string& status) {
  world.put(
      "{kind: Pod, metadata: {name: web-1, labels: {" + labels +
      "}}, spec: {nodeName: node-1, containers: [{name: app, ports: [{name: http, containerPort: 80}]}]}, status: " +
      status + "}");
}

const std::string kReadyStatus = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";

TEST_CASE("a Service that does not exist, has no selector, or has the type ExternalName") {
  CheckWorld world;
  CHECK(world.says(kCheck) == "Service default/web does not exist");
  put_service(world, "ports: [{port: 80}]");
  CHECK(world.says(kCheck) == "Service default/web has no selector, and no ready endpoint was added manually");
  put_service(world, "type: ExternalName, externalName: example.com");
  CHECK(world.says(kCheck) == "Service default/web is of type ExternalName: it leads to example.com, not to pods");
}

TEST_CASE("a selector that matches no pod") {
  CheckWorld world;
  put_service(world, "selector: {app: web}, ports: [{port: 80}]");
  CHECK(world.says(kCheck) == "Service selector is app=web, there are no pods in namespace default");
  put_web_pod(world, "app: webs", kReadyStatus);
  CHECK(world.says(kCheck) == "Service selector is app=web, the pods are labelled app=webs");
  put_web_pod(world, "tier: front", kReadyStatus);
  CHECK(world.says(kCheck) == "Service selector is app=web, the pods are labelled tier=front");
  put_web_pod(world, "", kReadyStatus);
  CHECK(world.says(kCheck) == "Service selector is app=web, the pods have no labels");
}

TEST_CASE("pods that are not ready, a missing EndpointSlice, and a port name that no container has") {
  CheckWorld world;
  put_service(world, "selector: {app: web}, ports: [{port: 80, targetPort: http}]");
  put_web_pod(world, "app: web",
              "{phase: Running, conditions: [{type: Ready, status: 'False', message: 'containers with "
              "unready status: [app]'}]}");
  CHECK(world.says(kCheck) ==
        "Service default/web: its only pod default/web-1 is not ready: containers with unready status: [app]");
  put_web_pod(world, "app: web", kReadyStatus);
  CHECK(world.says(kCheck) == "Service default/web: its pods are ready, but no EndpointSlice lists one as ready yet");
  put_service(world, "selector: {app: web}, ports: [{port: 80, targetPort: web}]");
  CHECK(world.says(kCheck) ==
        "Service default/web: targetPort web of port 80 is the name of no container port of the pods (they have http)");
}

TEST_CASE("a Service that can be reached") {
  CheckWorld world;
  auto& tracker = world.follow(kCheck);
  put_service(world, "selector: {app: web}, ports: [{port: 80, targetPort: 80}]");
  put_web_pod(world, "app: web", kReadyStatus);
  CHECK(tracker.problem(world.view) != "");
  world.put(
      "{kind: EndpointSlice, metadata: {name: web-1, labels: {kubernetes.io/service-name: web}}, endpoints: "
      "[{conditions: {ready: true}}]}");
  CHECK(tracker.problem(world.view) == "");
  CHECK(world.says(kCheck) == "");
}

}  // namespace
}  // namespace kubeloop::simulator
