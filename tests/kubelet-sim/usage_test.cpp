// CPU and memory usage: the curves of a behaviour, and what metrics.k8s.io reports about pods and nodes.
#include "kubelet-sim/runtime/usage_curve.hpp"
#include "libs/api/quantity.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

const std::string kMetricsApi = "/apis/metrics.k8s.io/v1beta1";
const std::string kPodMetrics = kMetricsApi + "/namespaces/default/pods";

struct MeasuredWorld : KubeletWorld {
  MeasuredWorld() : KubeletWorld(2) {
    run_for(1s);
    give_network();
  }
  // Starts a pod on node-1. `changes` is merged into its container.
  void start(const std::string& name, const api::StringMap& behaviour, const char* changes = "{}") {
    Json body = pod_body(name, "nginx", "node-1");
    body["metadata"]["labels"]["app"] = name;
    for (const auto& [key, text] : behaviour) body["metadata"]["annotations"]["kubeloop.dev/" + key] = text;
    body["spec"]["containers"][0].update(Json::parse(changes));
    create_pod(body);
    REQUIRE(run_until(60s, [&] { return has_phase(name, "Running"); }));
  }
  std::string used(const std::string& pod, const char* resource) {
    return hub.get(kPodMetrics + "/" + pod).json()["containers"][0]["usage"][resource];
  }
  std::string listed(const std::string& target) {
    const Json list = hub.get(target).json();
    std::string names;
    for (const auto& item : list.at("items")) names += item["metadata"]["name"].get<std::string>() + " ";
    return names;
  }
};

TEST_CASE("usage is constant, a ramp or a wave") {
  auto curve = [](const char* text) { return UsageCurve::parse(text, UsageUnit::kMillicores); };
  CHECK(curve("0.25")->at(1h) == 250);
  CHECK(curve("ramp 100m to 1 in 90s")->at(30s) == 400);
  CHECK(curve("ramp 1 to 100m in 90s")->at(1h) == 100);
  const auto wave = *curve("wave 0 to 1 every 40s");
  CHECK(std::vector{wave.at(0s), wave.at(20s), wave.at(30s), wave.at(44s)} ==
        std::vector<std::int64_t>{0, 1000, 500, 200});
  CHECK(*wave.first_above(499) == 10s);
  CHECK_FALSE(wave.first_above(1000));
  for (const char* text : {"", "much", "-1", "9E", "ramp 1 to 2", "ramp 1 to 2 every 1s", "wave 1 to 2 every 1ns"}) {
    CHECK_MESSAGE(!curve(text), text);
  }
}

TEST_CASE("a pod uses what its behaviour says, within its limit, and a node uses the sum and its system") {
  MeasuredWorld world;
  world.start("a", {{"cpu", "ramp 0 to 300m in 1m"}, {"memory", "100Mi"}});
  world.start("b", {{"cpu", "2"}, {"memory.c", "12Mi"}}, R"({"resources":{"limits":{"cpu":"500m"}}})");
  CHECK(world.used("a", "cpu") != "300m");
  world.run_for(1min);
  CHECK(world.used("a", "cpu") == "300m");
  CHECK(world.used("b", "cpu") == "500m");
  CHECK(world.hub.get(kMetricsApi + "/nodes/node-1").json()["usage"] == Json{{"cpu", "840m"}, {"memory", "512Mi"}});
  const apiserver::HeaderList table{{"Accept", "application/json;as=Table;v=v1;g=meta.k8s.io"}};
  CHECK(world.hub.get(kPodMetrics, table).json()["rows"][1]["cells"] == Json{"b", "500m", "12Mi", "15s"});

  world.start("greedy", {{"cpu", "7160m"}});  // together twice what the node has
  world.run_for(2s);
  CHECK(world.used("a", "cpu") == "150m");
  CHECK(world.hub.get(kMetricsApi + "/nodes/node-1").json()["usage"]["cpu"] == "4");
}

TEST_CASE("without a behaviour, usage follows from what the processes do") {
  MeasuredWorld world;
  world.start("idle", {});
  world.start("stress", {}, R"({"image":"polinux/stress","command":["stress","--vm","1","--vm-bytes","150M"]})");
  world.start("loop", {}, R"({"command":["sh","-c","while :; do :; done"],"resources":{"limits":{"cpu":"100m"}}})");
  world.run_for(1s);
  CHECK(world.used("idle", "cpu") == "1m");
  CHECK(world.used("loop", "cpu") == "100m");
  CHECK(api::quantity_value(world.used("idle", "memory")) < 10 << 20);
  CHECK(api::quantity_value(world.used("stress", "memory")) >= 150 << 20);
}

TEST_CASE("memory above the limit ends a container as OOMKilled, by the annotation that the pod has then") {
  MeasuredWorld world;
  const char* limit = R"({"resources":{"limits":{"memory":"100Mi"}}})";
  const auto set_memory = [&](const char* text) {
    const Json patch{{"metadata", {{"annotations", {{"kubeloop.dev/memory", text}}}}}};
    REQUIRE(world.hub.patch("/api/v1/namespaces/default/pods/changed", patch).code == 200);
  };
  const auto end_after = [&](Duration time, const char* pod) {
    world.run_for(time);
    return world.pod(pod).value("/status/containerStatuses/0/lastState/terminated/reason"_json_pointer, "");
  };
  for (const char* pod : {"changed", "leaks"}) world.start(pod, {{"memory", "ramp 0 to 200Mi in 2m"}}, limit);
  set_memory("100Mi");
  CHECK(end_after(55s, "leaks") == "");
  CHECK(end_after(10s, "leaks") == "OOMKilled");
  CHECK(end_after(1min, "changed") == "");
  set_memory("101Mi");
  CHECK(end_after(20s, "changed") == "OOMKilled");
}

TEST_CASE("metrics exist for running pods on nodes that answer, and can be selected") {
  MeasuredWorld world;
  world.start("a", {});
  world.start("b", {});
  world.create_pod(world.pod_body("waits", "nosuch", "node-1"));
  world.create_pod(world.pod_body("unbound", "nginx", ""));
  CHECK(world.listed(kMetricsApi + "/pods?limit=1") == "a b ");
  CHECK(world.listed(kPodMetrics + "?labelSelector=app%3Db") == "b ");
  CHECK(world.listed(kPodMetrics + "?fieldSelector=metadata.name%3Da") == "a ");
  CHECK(world.listed(kMetricsApi + "/namespaces/kube-system/pods") == "");
  CHECK(world.hub.get(kPodMetrics + "/waits").json()["message"] ==
        R"(podmetrics.metrics.k8s.io "default/waits" not found)");
  CHECK_FALSE(world.hub.get(kPodMetrics).body.contains("resourceVersion"));
  CHECK(world.hub.get(kPodMetrics + "/none").code == 404);
  CHECK(world.hub.get(kPodMetrics + "?watch=1").code == 405);
  CHECK(world.hub.request("DELETE", kPodMetrics + "/a").code == 405);

  REQUIRE(world.sim->stop_node("node-1"));
  world.run_for(2s);
  CHECK(world.listed(kPodMetrics) == "");
  CHECK(world.listed(kMetricsApi + "/nodes") == "node-2 ");
}

TEST_CASE("the hub asks for samples only when a client does, in batches, and keeps them for a second") {
  KubeletWorld world(0);
  world.run_for(1s);
  world.stop_sim();
  world.options = Options::with_nodes(20);
  world.options.served_at = "127.0.0.1:1";
  world.start_sim();
  world.run_for(1min);
  CHECK(world.to_kubelets.requests == 0);
  for (int i = 0; i < 3; ++i) CHECK(world.hub.get(kMetricsApi + "/nodes").json()["items"].size() == 20);
  CHECK(world.to_kubelets.requests == 2);
  world.run_for(2s);
  CHECK(world.hub.get(kMetricsApi + "/nodes/node-7").code == 200);
  CHECK(world.to_kubelets.requests == 3);
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
