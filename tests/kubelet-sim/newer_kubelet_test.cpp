// What a kubelet of 1.36 does that one of 1.35 does not: it declares features, restarts all containers of a pod, and
// resizes init containers and whole pods. The expected values are from the source of the kubelet v1.36.
#include "kubelet-sim/kubelet/node/node_pods.hpp"
#include "tests/kubelet-sim/workload_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class NewerWorld : public WorkloadWorld {
 public:
  NewerWorld() : WorkloadWorld(KubernetesRelease{36}) {}

  Json status(const std::string& name) { return pod(name)["status"]; }
  void resize(const std::string& name, const std::string& spec) {
    const auto answer = hub.patch(api::kPods.path("default", name) + "/resize", Json{{"spec", Json::parse(spec)}});
    REQUIRE_MESSAGE(answer.code == 200, answer.body);
    run_for(15s);
  }
};

const std::string kRestartAllRule =
    "restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: "
    "[42]}}]";

TEST_CASE("only a node of 1.36 declares features") {
  CHECK(NewerWorld().node()["status"]["declaredFeatures"] ==
        Json::array({"ExtendWebSocketsToKubelet", "InPlacePodLevelResourcesVerticalScaling",
                     "InPlacePodVerticalScalingInitContainers", "RestartAllContainersOnContainerExits"}));
  CHECK_FALSE(WorkloadWorld().node()["status"].contains("declaredFeatures"));
}

TEST_CASE("a kubelet refuses a pod that needs a feature which it does not declare") {
  api::Pod pod;
  CHECK_FALSE(check_declared_features(pod, {"Other"}));
  pod.spec.initContainers.emplace_back().restartPolicyRules.emplace_back().action = "RestartAllContainers";
  CHECK_FALSE(check_declared_features(pod, {"RestartAllContainersOnContainerExits"}));
  const auto refused = check_declared_features(pod, {"Other"});
  REQUIRE(refused);
  CHECK(refused->reason == "PodFeatureUnsupported");
  CHECK(refused->message == "Pod requires node features that are not available: RestartAllContainersOnContainerExits");
}

TEST_CASE("an extended resource from a claim does not count against the capacity of the node") {
  api::Pod pod;
  pod.spec.containers.push_back({.name = "c", .resources = {.requests = {{"example.com/gpu", "1"}}}});
  const api::StringMap capacity = {{"pods", "10"}, {"example.com/gpu", "0"}};
  CHECK(check_admission(pod, {}, api::Node(), capacity).has_value());
  pod.status.extendedResourceClaimStatus.emplace().requestMappings.push_back({"c", "example.com/gpu", "request"});
  CHECK_FALSE(check_admission(pod, {}, api::Node(), capacity).has_value());
}

TEST_CASE("RestartAllContainers runs the init containers again, in the same sandbox and with the same volumes") {
  NewerWorld world;
  const std::string busybox = "image: busybox, volumeMounts: [{name: v, mountPath: /v}], command: [sh, -c, ";
  world.start("p", busybox + "'cat /v/runs; [ $(wc -l < /v/runs) = 2 ] || exit 42; sleep 1000'], " + kRestartAllRule,
              "volumes: [{name: v, emptyDir: {}}], initContainers: [{name: i, " + busybox +
                  "'echo run >> /v/runs']}, {name: s, restartPolicy: Always, " + busybox + "'sleep 1000']}]");
  world.run_for(30s);
  Json status = world.status("p");
  CHECK(status["phase"] == "Running");
  CHECK(status["podIP"] == "10.128.1.2");
  for (Json one :
       {status["initContainerStatuses"][0], status["initContainerStatuses"][1], status["containerStatuses"][0]}) {
    CHECK(one["restartCount"] == 1);
    CHECK(one["lastState"]["terminated"]["reason"] == "RestartingAllContainers");
    CHECK(one["lastState"]["terminated"]["exitCode"] == 137);
  }
  CHECK(world.condition(world.pod("p"), "AllContainersRestarting") == "False");
  CHECK(world.log("p") == "run\nrun\n");
  CHECK(std::ranges::any_of(world.transport.sent,
                            [](const Sent& one) { return one.body.contains("RestartAllContainersStarted"); }));
}

TEST_CASE("an exit code that no rule names ends the pod") {
  NewerWorld world;
  world.start("p", "image: busybox, command: [sh, -c, 'exit 1'], " + kRestartAllRule);
  CHECK(world.has_phase("p", "Failed"));
  CHECK(world.condition(world.pod("p"), "AllContainersRestarting", "reason") == "PodFailed");
}

TEST_CASE("the rules and the policy of an init container decide whether its failure ends the pod") {
  NewerWorld world;
  const std::string init = "initContainers: [{name: i, image: busybox, command: [sh, -c, 'exit 42'], ";
  const std::string rule =
      "restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: ";
  world.start("again", "image: nginx", init + rule + "[42]}}]}]");
  world.start("other", "image: nginx", init + rule + "[7]}}]}]");
  world.create(api::kPods.path("default", ""),
               "{metadata: {name: always}, spec: {nodeName: node-1, containers: [{name: c, image: nginx}], " + init +
                   "restartPolicy: Never}]}}");
  world.run_for(15s);
  CHECK(world.has_phase("again", "Pending"));
  CHECK(world.status("again")["initContainerStatuses"][0]["restartCount"] > 0);
  CHECK(world.has_phase("other", "Failed"));
  CHECK(world.has_phase("always", "Failed"));
}

TEST_CASE("a deferred resize that is taken back is no longer pending") {
  NewerWorld world;
  const std::string all = world.node()["status"]["allocatable"]["cpu"];
  for (const char* name : {"p", "q"}) world.start(name, "image: nginx, resources: {requests: {cpu: 100m}}");
  const auto asking = [](const std::string& cpu) {
    return R"({"containers": [{"name": "c", "resources": {"requests": {"cpu": ")" + cpu + R"("}}}]})";
  };
  world.resize("p", asking(all));
  CHECK(world.condition(world.pod("p"), "PodResizePending", "reason") == "Deferred");
  world.resize("p", asking("100m"));
  CHECK(world.condition(world.pod("p"), "PodResizePending") == "-");
}

TEST_CASE("a container without limits follows a resize of its pod, and restarts if its policy says so") {
  NewerWorld world;
  world.start("p", "image: nginx", "resources: {limits: {cpu: 500m, memory: 128Mi}}");
  world.resize("p", R"({"resources": {"requests": {"memory": "256Mi"}, "limits": {"memory": "256Mi"}}})");
  const Json amounts = {{"cpu", "500m"}, {"memory", "256Mi"}};
  CHECK(world.status("p")["allocatedResources"] == amounts);
  CHECK(world.status("p")["resources"] == Json{{"limits", amounts}, {"requests", amounts}});
  CHECK(world.status("p")["containerStatuses"][0]["restartCount"] == 0);
  CHECK(world.condition(world.pod("p"), "PodResizeInProgress") == "-");

  world.resize("p", R"({"resources": {"requests": {"memory": "10Ki"}, "limits": {"memory": "10Ki"}}})");
  CHECK(world.condition(world.pod("p"), "PodResizeInProgress", "message").contains("pod memory limit (10240) below"));
  CHECK(world.status("p")["resources"]["limits"] == amounts);

  world.create(api::kPods.path("default", ""),
               "{metadata: {name: q}, spec: {nodeName: node-1, resources: {limits: {memory: 128Mi}}, containers: "
               "[{name: c, image: nginx, command: [sh, -c, 'cat /sys/fs/cgroup/memory.max; sleep 1000'], "
               "resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}], "
               "terminationGracePeriodSeconds: 1}}");
  world.run_for(15s);
  world.resize("q", R"({"resources": {"limits": {"memory": "256Mi"}}})");
  CHECK(world.status("q")["containerStatuses"][0]["restartCount"] == 1);
  CHECK(world.log("q") == "268435456\n");
}

TEST_CASE("a running init container is resized") {
  NewerWorld world;
  world.start("p", "image: nginx",
              "initContainers: [{name: i, image: busybox, command: [sleep, '1000'], resources: {requests: {cpu: 1}}}]");
  world.resize("p", R"({"initContainers": [{"name": "i", "resources": {"requests": {"cpu": "2"}}}]})");
  CHECK(world.status("p")["initContainerStatuses"][0]["resources"]["requests"]["cpu"] == "2");
  CHECK(world.status("p")["allocatedResources"]["cpu"] == "2");
  CHECK(world.condition(world.pod("p"), "PodResizeInProgress") == "-");
}

TEST_CASE("the image of the conformance test for image volumes has the files that the test reads") {
  NewerWorld world;
  world.start(
      "p", "image: busybox, command: [cat, /v/data.json, /v/etc/os-release], volumeMounts: [{name: v, mountPath: /v}]",
      "volumes: [{name: v, image: {reference: 'registry.k8s.io/e2e-test-images/kitten:1.8'}}]");
  CHECK(world.log("p").contains("kitten.jpg"));
  CHECK(world.log("p").contains("Alpine Linux"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
