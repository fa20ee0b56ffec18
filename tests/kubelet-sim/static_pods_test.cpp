// Tests static pods: the mirror at the API server, and that the containers belong to the manifest on the node.
#include <doctest/doctest.h>

#include "kubelet-sim/kubelet/node/static_pods.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

const std::string kFolder = "/api/v1/namespaces/kube-system/configmaps";

Json folder_with(const std::string& image) {
  Json folder{{"metadata", {{"name", "node-1-manifests"}, {"labels", {{kManifestsLabel, "node-1"}}}}}};
  folder["data"]["web.yaml"] =
      "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: c, image: \"" + image + "\"}]}\n";
  folder["data"]["notes.txt"] = "not a pod";
  return folder;
}

std::string container_of(const Json& pod) {
  return pod.value("/status/containerStatuses/0/containerID"_json_pointer, "");
}

}  // namespace

TEST_CASE("a static pod has a mirror; deleting the mirror does not stop its containers") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  REQUIRE(world.hub.post(kFolder, folder_with("nginx:1.27")).code == 201);
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web-node-1", "Running"); }));
  auto first = world.pod("web-node-1");
  CHECK(first["metadata"]["annotations"]["kubernetes.io/config.source"] == "file");
  CHECK(first["metadata"]["ownerReferences"][0]["kind"] == "Node");

  CHECK(world.hub.remove("/api/v1/namespaces/default/pods/web-node-1").code == 200);
  REQUIRE(world.run_until(10s, [&] {
    return world.exists("web-node-1") && world.pod("web-node-1")["metadata"]["uid"] != first["metadata"]["uid"] &&
           world.has_phase("web-node-1", "Running");
  }));
  auto second = world.pod("web-node-1");
  CHECK(container_of(second) == container_of(first));
  CHECK(second["status"]["containerStatuses"][0]["restartCount"] == 0);
}

TEST_CASE("the containers of a static pod live on when its mirror is deleted while the kubelet is away") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  REQUIRE(world.hub.post(kFolder, folder_with("nginx:1.27")).code == 201);
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web-node-1", "Running"); }));
  world.run_for(5s);
  const auto first = world.pod("web-node-1");
  const std::string mirror = "/api/v1/namespaces/default/pods/web-node-1";
  SUBCASE("the process starts again") {
    world.stop_sim();
    REQUIRE(world.hub.remove(mirror).code == 200);
    world.start_sim();
  }
  SUBCASE("the node starts again") {
    REQUIRE(world.sim->stop_node("node-1"));
    std::string options;
    SUBCASE("the mirror is terminating") {}
    SUBCASE("the mirror is gone") { options = "?gracePeriodSeconds=0"; }
    REQUIRE(world.hub.remove(mirror + options).code == 200);
    world.run_for(1s);
    REQUIRE(world.sim->start_node("node-1"));
  }
  world.run_for(60s);
  const auto second = world.pod("web-node-1");
  CHECK(second["metadata"]["uid"] != first["metadata"]["uid"]);
  REQUIRE(world.has_phase("web-node-1", "Running"));
  CHECK(second["status"]["containerStatuses"] == first["status"]["containerStatuses"]);
}

TEST_CASE("a static pod ends when its mirror and its manifest are both gone") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  REQUIRE(world.hub.post(kFolder, folder_with("nginx:1.27")).code == 201);
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web-node-1", "Running"); }));
  REQUIRE(world.sim->stop_node("node-1"));
  REQUIRE(world.hub.remove("/api/v1/namespaces/default/pods/web-node-1?gracePeriodSeconds=0").code == 200);
  REQUIRE(world.hub.remove(kFolder + "/node-1-manifests").code == 200);
  world.run_for(1s);
  REQUIRE(world.sim->start_node("node-1"));
  world.run_for(30s);
  CHECK(world.sim->runtime().pods_on("node-1").empty());
}

TEST_CASE("a changed manifest gives new containers, and without a manifest the pod ends") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  REQUIRE(world.hub.post(kFolder, folder_with("nginx:1.27")).code == 201);
  REQUIRE(world.run_until(10s, [&] { return world.has_phase("web-node-1", "Running"); }));
  auto first = container_of(world.pod("web-node-1"));
  REQUIRE(world.hub.put(kFolder + "/node-1-manifests", folder_with("nginx:1.28")).code == 200);
  REQUIRE(world.run_until(20s, [&] {
    auto now = container_of(world.pod("web-node-1"));
    return !now.empty() && now != first;
  }));
  CHECK(world.pod("web-node-1")["spec"]["containers"][0]["image"] == "nginx:1.28");
  CHECK(world.hub.remove(kFolder + "/node-1-manifests").code == 200);
  REQUIRE(world.run_until(20s, [&] { return !world.exists("web-node-1"); }));
  world.run_for(10s);
  CHECK(world.sim->runtime().pods_on("node-1").empty());
}

TEST_CASE("manifests that are no pod are reported, whatever they contain") {
  api::StringMap files;
  for (const char* text :
       {"", "[]", "{kind: 5, metadata: {name: a}, spec: {}}", "{kind: Pod, metadata: {name: a}}",
        "{kind: Pod, metadata: {name: a, namespace: 5}, spec: {}}", "{kind: Pod, metadata: {name: 5}, spec: {}}",
        "{kind: Pod, metadata: {name: a, annotations: x}, spec: {}}",
        "{kind: Pod, metadata: {name: a}, spec: {tolerations: {}}}", "{kind: Pod, metadata: {name: a}, spec: x}"}) {
    files["file-" + std::to_string(files.size())] = text;
  }
  std::vector<std::string> errors;
  CHECK(mirror_pods(files, api::Node(), WallTime(), errors).empty());
  CHECK(errors.size() == files.size());
}

}  // namespace kubeloop::kubelet_sim
