// Tests what pods share or get only on demand, so that each takes little memory: that it is shared, and that nobody
// inside a container can tell.
#include <doctest/doctest.h>

#include "kubelet-sim/kubelet/node/pods_by_node.hpp"
#include "kubelet-sim/kubelet/node/write_slots.hpp"
#include "libs/os/shell/text_format.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/kubelet-sim/lifecycle_bench.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

const PodRuntime& start_web_pod(KubeletWorld& world, const std::string& name) {
  world.create_pod(world.pod_body(name, "nginx", "node-1"));
  REQUIRE(world.run_until(10s, [&] { return world.has_phase(name, "Running"); }));
  world.run_for(5s);
  return *world.sim->runtime().find("node-1", world.pod(name)["metadata"]["uid"].get<std::string>());
}

PodPtr pod_bound_to(const std::string& node, const std::string& name) {
  api::Pod pod;
  pod.metadata.name = name;
  pod.spec.nodeName = node;
  return std::make_shared<const api::Pod>(std::move(pod));
}

}  // namespace

TEST_CASE("a container's own variables replace the shared ones") {
  const auto shared = std::make_shared<const Variables>(Variables{{"A", "1"}, {"B", "2"}});
  const Variables all = {{"A", "1"}, {"B", ""}, {"C", "3"}};
  const PackedVariables packed(all, shared);
  CHECK(packed.unpacked() == all);
  CHECK(packed.find("A").value() == "1");
  CHECK(packed.find("B").value().empty());
  CHECK_FALSE(packed.find("D").has_value());
}

TEST_CASE("a container sees the Services that existed at its start") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  const PodRuntime& early = start_web_pod(world, "early");
  const auto service = Json::parse(R"({"metadata":{"name":"db"},"spec":{"ports":[{"port":5432}]}})");
  REQUIRE(world.hub.post("/api/v1/namespaces/default/services", service).code == 201);
  const PodRuntime& late = start_web_pod(world, "late");
  CHECK_FALSE(early.latest("c")->inside->variables.find("DB_SERVICE_PORT").has_value());
  CHECK(late.latest("c")->inside->variables.find("DB_SERVICE_PORT").value_or("") == "5432");
}

TEST_CASE("a running pod is in memory once, and no earlier version stays") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  const PodRuntime& running = start_web_pod(world, "web");
  CHECK((running.spec == world.sim->find_pod("default/web")));
  const std::weak_ptr<const api::Pod> earlier = running.spec;
  const auto label = Json::parse(R"({"metadata":{"labels":{"a":"b"}}})");
  REQUIRE(world.hub.patch("/api/v1/namespaces/default/pods/web", label).code == 200);
  world.run_for(1s);
  CHECK((running.spec == world.sim->find_pod("default/web")));
  CHECK(earlier.expired());
}

TEST_CASE("the status of the pod object replaces the remembered ones, unless it has conditions of others") {
  LifecycleBench bench(pod_of("{image: nginx}"));
  bench.run_until(10s);
  api::Pod disrupted = bench.pod();
  disrupted.status.conditions.push_back({"DisruptionTarget", "True"});
  share_statuses(bench.state, std::make_shared<const api::Pod>(disrupted));
  CHECK(bench.state.generated->conditions.size() == 5);
  CHECK(bench.state.published->conditions.size() == 5);
  const auto same = std::make_shared<const api::Pod>(bench.pod());
  share_statuses(bench.state, same);
  CHECK(bench.state.generated.get() == &same->status);
  CHECK(bench.state.published.get() == &same->status);
}

TEST_CASE("the files and the token of a container are made at the first look, as they were at its start") {
  const std::string container =
      "{image: nginx, volumeMounts: [{name: kube-api-access-x, mountPath: /var/run/secrets/s}]}";
  PodBench bench(pod_of(container + "," + replace_all(container, "nginx", "busybox, command: [sleep, '9999']"),
                        "volumes: [{name: kube-api-access-x, projected: {sources: [{downwardAPI: {items: "
                        "[{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}}]}}]"));
  const WallTime started = bench.loop.wall();
  FileSystem& files = *bench.run_for(1h).record().inside->files;
  for (const auto& [path, mount] : files.mounts()) CHECK((mount.root == nullptr));
  CHECK(bench.exec("df | grep -c secrets") == "1\n");
  CHECK(bench.exec("cat /var/run/secrets/s/namespace") == "default");
  CHECK(files.find("/etc/hosts")->modified == started);
  FileSystem& of_other = *bench.runtime.pod("", bench.pod).latest("c0")->inside->files;
  CHECK((of_other.find("/var/run/secrets/s") == files.find("/var/run/secrets/s")));
}

TEST_CASE("a log that drops its oldest pieces keeps the others in order") {
  ContainerLog log(std::make_shared<Space>(0));
  for (int i = 0; i < 5000; ++i) {
    log.append(fmt::format("{:04}\n", i), false, WallTime(i * 1s));
    REQUIRE(log.text(log.position_at(WallTime(i * 1s))) == fmt::format("{:04}\n", i));
  }
  const std::string kept = log.text();
  CHECK(kept.size() < kMinLogBytes);
  for (std::size_t at = 0; at < kept.size(); at += 5)
    REQUIRE(kept.substr(at, 4) == std::to_string(5000 - (kept.size() - at) / 5));
  CHECK(log.text(log.position_of_last(2)) == "4998\n4999\n");
}

TEST_CASE("a write slot goes to the first that still waits, and to new pods last") {
  const auto pool = std::make_shared<WriteSlot::Pool>(WriteSlot::Pool{.free = 1});
  std::optional<WriteSlot> slots[4];
  for (auto& slot : slots) slot.emplace(pool, /*is_of_new_pod=*/&slot == &slots[2]);
  slots[1].reset();
  CHECK_FALSE(slots[3]->is_granted());
  slots[0].reset();
  CHECK(slots[3]->is_granted());
  CHECK_FALSE(slots[2]->is_granted());
  slots[3].reset();
  CHECK(slots[2]->is_granted());
  for (auto& slot : slots) slot.reset();
  CHECK(pool->free == 1);
}

TEST_CASE("with one write at a time no write is lost, and a node that stops gives its slots back") {
  KubeletWorld world(2);
  world.stop_sim();
  world.options.max_pod_writes = 1;
  world.start_sim();
  world.run_for(1s);
  world.give_network();
  world.give_network("node-2", "10.128.2");
  for (const std::string node : {"node-1", "node-2"}) {
    REQUIRE(world.sim->stop_node(node).has_value());
    for (int i = 0; i < 5; ++i) world.create_pod(world.pod_body(fmt::format("{}-{}", node, i), "nginx", node));
  }
  world.run_for(1s);
  for (const char* node : {"node-1", "node-2"}) REQUIRE(world.sim->start_node(node).has_value());
  world.hub.loop.run_ready();
  CHECK(world.count_sent("PATCH", "/pods/") == 1);
  REQUIRE(world.sim->stop_node("node-1").has_value());
  world.run_for(20s);
  for (int i = 0; i < 5; ++i) CHECK(world.has_phase(fmt::format("node-2-{}", i), "Running"));
  CHECK(world.count_sent("PATCH", "/pods/node-2") == 10);
  CHECK(world.count_sent("POST", "/kubeloop/v1/flow") == 5);
}

TEST_CASE("the pods of a node are found in the order of their keys") {
  PodsByNode pods;
  const auto b = pod_bound_to("n1", "b"), a = pod_bound_to("n1", "a"), changed_b = pod_bound_to("n1", "b");
  for (const auto& pod : {b, pod_bound_to("n2", "c"), a}) pods.note_change(nullptr, pod);
  pods.note_change(b, changed_b);
  CHECK((pods.on("n1") == std::vector{a, changed_b}));
  pods.note_change(a, nullptr);
  CHECK((pods.on("n1") == std::vector{changed_b}));
  CHECK(pods.on("n3").empty());
}

}  // namespace kubeloop::kubelet_sim
