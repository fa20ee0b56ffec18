// Tests the life of pods on kubelet-sim against our API server: status updates, events, deletion, and restarts of the
// node and of the process.
#include <doctest/doctest.h>

#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string container_id(const Json& pod) {
  return pod.value("/status/containerStatuses/0/containerID"_json_pointer, "");
}

void make_ready(KubeletWorld& world, int nodes = 1) {
  world.run_for(1s);
  for (int i = 1; i <= nodes; ++i) world.give_network(fmt::format("node-{}", i), fmt::format("10.128.{}", i));
}

// Has the effect of another client's write that arrives just before the kubelet's first one that contains `text`.
void write_unseen(KubeletWorld& world, const std::string& text, const Json& status) {
  world.transport.changes = [=, is_done = false](http::Request& request) mutable {
    if (is_done || !request.target.contains("/pods/web/status") || !request.body.contains(text)) return;
    is_done = true;
    auto patch = Json::parse(request.body);
    patch["status"].update(status);
    request.body = patch.dump();
  };
}

}  // namespace

TEST_CASE("after a burst, a pod that lacks its Secret gets one Event of each type in five minutes") {
  KubeletWorld world;
  make_ready(world);
  auto body = world.pod_body("web", "nginx", "node-1");
  body["spec"]["containers"][0]["envFrom"] = Json::array({{{"secretRef", {{"name", "missing"}}}}});
  world.create_pod(body);
  world.run_for(30min);
  const auto before = world.count_sent("PATCH", "/events/web.");
  CHECK(before > 45);
  world.run_for(30min);
  CHECK(world.count_sent("PATCH", "/events/web.") - before == 2 * 6);
}

TEST_CASE("a bound pod starts to run: two status writes, five conditions, and the events in order") {
  KubeletWorld world;
  make_ready(world);
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web", "Running"); }));
  world.run_for(60s);
  CHECK(world.count_sent("PATCH", "/pods/web/status") == 2);
  auto pod = world.pod("web");
  const auto& status = pod["status"];
  CHECK(status["hostIP"] == "172.18.0.1");
  CHECK(status["podIP"] == "10.128.1.2");
  CHECK(status["podIPs"][0]["ip"] == "10.128.1.2");
  CHECK(status["qosClass"] == "BestEffort");
  CHECK(status["observedGeneration"] == pod["metadata"]["generation"]);
  std::vector<std::string> types;
  for (const auto& one : status["conditions"]) {
    types.push_back(one["type"]);
    CHECK(one["status"] == "True");
    CHECK_FALSE(one.contains("reason"));
  }
  CHECK(types == std::vector<std::string>{"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady",
                                          "PodScheduled"});
  const auto& container = status["containerStatuses"][0];
  CHECK(container["ready"] == true);
  CHECK(container["started"] == true);
  CHECK(container["image"] == "docker.io/library/nginx:latest");
  CHECK(container["state"].contains("running"));
  CHECK_FALSE(container["state"].contains("waiting"));
  CHECK(world.events_about("Pod", "web") ==
        std::vector<std::string>{
            "Pulling: Pulling image \"nginx\"",
            "Pulled: Successfully pulled image \"nginx\" in 2.1s (2.1s including waiting). Image size: "
            "72000000 bytes.",
            "Created: Container created", "Started: Container started"});
  CHECK(world.sim->runtime().nodes_that_ran(pod["metadata"]["uid"].get<std::string>()) ==
        std::set<std::string>{"node-1"});
  for (const auto& one : world.transport.sent) {
    if (one.target.find("/pods/web") != std::string::npos) CHECK(one.user == "system:node:node-1");
  }
}

TEST_CASE("deleting a pod: its containers stop, the final status is written, then the object is removed") {
  KubeletWorld world;
  make_ready(world);
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web", "Running"); }));
  auto uid = world.pod("web")["metadata"]["uid"].get<std::string>();
  CHECK(world.hub.remove("/api/v1/namespaces/default/pods/web").code == 200);
  REQUIRE(world.run_until(5s, [&] { return !world.exists("web"); }));
  world.run_for(5s);
  const auto& sent = world.transport.sent;
  auto removed = std::find_if(sent.begin(), sent.end(), [](const Sent& one) { return one.method == "DELETE"; });
  REQUIRE(removed != sent.end());
  auto options = Json::parse(removed->body);
  CHECK(options["gracePeriodSeconds"] == 0);
  CHECK(options["preconditions"]["uid"] == uid);
  CHECK(world.count_sent("DELETE", "/pods/web") == 1);
  CHECK(world.count_sent("PATCH", "/pods/web/status") == 4);
  CHECK(world.events_about("Pod", "web").back() == "Killing: Stopping container c");
  CHECK(world.sim->runtime().pods_on("node-1").empty());
}

TEST_CASE("a pod that is created again right after a forced deletion runs as a new pod") {
  KubeletWorld world;
  make_ready(world);
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web", "Running"); }));
  auto first = world.pod("web")["metadata"]["uid"].get<std::string>();
  CHECK(world.hub.remove("/api/v1/namespaces/default/pods/web", R"({"gracePeriodSeconds":0})").code == 200);
  CHECK_FALSE(world.exists("web"));
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web", "Running"); }));
  world.run_for(10s);
  auto second = world.pod("web")["metadata"]["uid"].get<std::string>();
  CHECK(second != first);
  CHECK(world.sim->runtime().pods_on("node-1") == std::vector<std::string>{second});
}

TEST_CASE("when a stopped node starts again, its containers are still running") {
  KubeletWorld world;
  make_ready(world);
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  world.create_pod(world.pod_body("gone", "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("gone", "Running"); }));
  world.run_for(5s);
  auto before = world.pod("web");
  REQUIRE(world.sim->stop_node("node-1").has_value());
  world.run_for(10s);
  CHECK(world.hub.remove("/api/v1/namespaces/default/pods/gone", R"({"gracePeriodSeconds":0})").code == 200);
  CHECK(world.sim->runtime().pods_on("node-1").size() == 2);
  REQUIRE(world.sim->start_node("node-1").has_value());
  world.run_for(30s);
  auto after = world.pod("web");
  CHECK(container_id(after) == container_id(before));
  CHECK(after["metadata"]["resourceVersion"] == before["metadata"]["resourceVersion"]);
  // The pod that was deleted while the node was stopped has been cleaned up.
  CHECK(world.sim->runtime().pods_on("node-1").size() == 1);
}

TEST_CASE("after a restart, kubelet-sim takes over the pods that were running") {
  KubeletWorld world(2);
  make_ready(world, 2);
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  auto job = world.pod_body("job", "busybox:1.36", "node-2");
  job["spec"]["restartPolicy"] = "Never";
  job["spec"]["containers"][0]["command"] = Json::array({"sleep", "60"});
  world.create_pod(job);
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web", "Running") && world.has_phase("job", "Running"); }));
  auto before = world.pod("web");
  world.stop_sim();
  world.run_for(20s);
  world.start_sim();
  world.run_for(10s);
  auto after = world.pod("web");
  CHECK(container_id(after) == container_id(before));
  CHECK(after["metadata"]["resourceVersion"] == before["metadata"]["resourceVersion"]);
  CHECK(world.sim->runtime().starts().empty());
  CHECK(world.sim->runtime().nodes_running(before["metadata"]["uid"].get<std::string>(), world.hub.loop.now()) ==
        std::vector<std::string>{"node-1"});
  REQUIRE(world.run_until(60s, [&] { return world.has_phase("job", "Succeeded"); }));
  CHECK(KubeletWorld::condition(world.pod("job"), "Ready", "reason") == "PodCompleted");
}

TEST_CASE("a status that another write has changed just before the kubelet's own is put right") {
  KubeletWorld world;
  make_ready(world);
  SUBCASE("a kubelet that has died meanwhile had started the pod with another address") {
    write_unseen(world, "ContainerCreating", {{"phase", "Running"}, {"podIP", "10.128.1.99"}});
  }
  SUBCASE("the node had looked unready") {
    write_unseen(world, "Running", Json::parse(R"({"conditions":[{"type":"Ready","status":"False"}]})"));
  }
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web", "Running"); }));
  CHECK_FALSE(world.run_until(30s, [&] { return !world.has_phase("web", "Running"); }));
  const auto pod = world.pod("web");
  CHECK(KubeletWorld::condition(pod, "Ready") == "True");
  CHECK(pod["status"]["podIPs"] == Json::parse(R"([{"ip":"10.128.1.2"}])"));
  CHECK(world.count_sent("PATCH", "/pods/web/status") <= 3);
}

TEST_CASE("a pod that requests more CPU than is free on its node fails at once") {
  KubeletWorld world;
  make_ready(world);
  auto big = world.pod_body("big", "nginx", "node-1");
  big["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "3";
  world.create_pod(big);
  auto bigger = big;
  bigger["metadata"]["name"] = "bigger";
  world.create_pod(bigger);
  REQUIRE(world.run_until(5s, [&] { return world.has_phase("bigger", "Failed"); }));
  auto pod = world.pod("bigger");
  CHECK(pod["status"]["reason"] == "OutOfcpu");
  CHECK(pod["status"]["message"] ==
        "Pod was rejected: Node didn't have enough resource: cpu, requested: 3000, used: 3000, capacity: 4000");
  CHECK(world.run_until(10s, [&] { return world.has_phase("big", "Running"); }));
}

TEST_CASE("while the API server is down, a pod keeps running, and its status is written afterwards") {
  KubeletWorld world;
  make_ready(world);
  auto body = world.pod_body("web", "nginx", "node-1");
  body["metadata"]["annotations"]["kubeloop.dev/readiness"] = "fail 20s-";
  body["spec"]["containers"][0]["readinessProbe"] = Json{{"tcpSocket", {{"port", 80}}}, {"failureThreshold", 1}};
  world.create_pod(body);
  REQUIRE(world.run_until(10s, [&] { return KubeletWorld::condition(world.pod("web"), "Ready") == "True"; }));
  world.hub.stop();
  world.run_for(60s);
  world.hub.start();
  CHECK(world.run_until(60s, [&] { return KubeletWorld::condition(world.pod("web"), "Ready") == "False"; }));
}

TEST_CASE("the same seed gives the same requests, and every interleaving leads to the same final state") {
  auto history = [](std::uint64_t seed, std::optional<std::uint64_t> shuffle) {
    KubeletWorld world(3, seed, shuffle, true);
    make_ready(world, 3);
    for (int i = 0; i < 6; ++i) {
      world.create_pod(
          world.pod_body(fmt::format("p{}", i), i % 2 ? "nginx" : "redis", fmt::format("node-{}", i % 3 + 1)));
    }
    world.run_for(15s);
    world.hub.remove("/api/v1/namespaces/default/pods/p0");
    world.run_for(15s);
    CHECK_FALSE(world.exists("p0"));
    for (int i = 1; i < 6; ++i) CHECK(world.has_phase(fmt::format("p{}", i), "Running"));
    std::string text;
    for (const auto& one : world.transport.sent) {
      text += fmt::format("{} {} {} {} {}\n", one.at.time_since_epoch().count(), one.method, one.target, one.user,
                          one.body);
    }
    return text;
  };
  CHECK(history(7, std::nullopt) == history(7, std::nullopt));
  CHECK(history(7, 3) == history(7, 3));
  for (std::uint64_t shuffle = 10; shuffle < 14; ++shuffle) CHECK_FALSE(history(8, shuffle).empty());
}

TEST_CASE("an init container that waits for a Service goes on when it exists") {
  KubeletWorld world;
  make_ready(world);
  auto pod = world.pod_body("patient", "nginx:1.27", "node-1");
  Json wait{{"name", "wait"}, {"image", "busybox:1.36"}};
  wait["command"] = Json::array({"sh", "-c", "until nslookup store; do sleep 1; done"});
  pod["spec"]["initContainers"] = Json::array({wait});
  world.create_pod(pod);
  world.run_for(1200s);
  CHECK(world.has_phase("patient", "Pending"));
  Json port{{"port", 80}};
  Json service{{"metadata", {{"name", "store"}}}, {"spec", {{"ports", Json::array({port})}}}};
  REQUIRE(world.hub.post("/api/v1/namespaces/default/services", service).code == 201);
  CHECK(world.run_until(10s, [&] { return world.has_phase("patient", "Running"); }));
}

TEST_CASE("a pod whose postStart hook never ends can be deleted") {
  KubeletWorld world;
  make_ready(world);
  auto pod = world.pod_body("hook", "nginx:1.27", "node-1");
  pod["spec"]["containers"][0]["lifecycle"]["postStart"]["exec"]["command"] = Json::array({"sleep", "infinity"});
  world.create_pod(pod);
  world.run_for(60s);
  CHECK(world.has_phase("hook", "Pending"));
  CHECK(world.hub.remove("/api/v1/namespaces/default/pods/hook").code == 200);
  CHECK(world.run_until(40s, [&] { return !world.exists("hook"); }));
}

}  // namespace kubeloop::kubelet_sim
