// Tests that a controller manager runs only the controllers that the flag --controllers names.
#include "controller-manager/framework/controller.hpp"
#include "tests/controller-manager/workload_world.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;

TEST_CASE("--controllers=deployment runs none of the other controllers") {
  WorkloadWorld world;
  auto words = parse_controllers("deployment");
  REQUIRE(words);
  world.options.controllers = *words;
  world.begin();
  world.add_node("node-1", {{"kubernetes.io/os", "linux"}});
  world.create(api::kDeployments, WorkloadWorld::workload("Deployment", "web", 2, "app:1"));
  world.run_for(60s);

  REQUIRE(world.list(api::kReplicaSets).size() == 1);
  CHECK(world.list(api::kReplicaSets)[0]["status"]["replicas"] == 0);
  CHECK(world.list(api::kPods).empty());
  CHECK(world.list(api::kServiceAccounts).empty());
  CHECK(world.list(api::kConfigMaps).empty());
  auto node = world.node("node-1");
  CHECK_FALSE(node["spec"].contains("podCIDR"));
  CHECK_FALSE(node["metadata"].contains("annotations"));
  CHECK_FALSE(node["metadata"]["labels"].contains("beta.kubernetes.io/os"));

  // With all controllers enabled, their work is done in the same cluster.
  world.stop_manager();
  world.options.controllers = {"*"};
  world.begin();
  world.run_for(10s);
  CHECK(world.list(api::kPods).size() == 2);
  CHECK(world.node("node-1")["spec"].contains("podCIDR"));
  CHECK(world.node("node-1")["metadata"]["annotations"]["node.alpha.kubernetes.io/ttl"] == "0");
  CHECK(world.node("node-1")["metadata"]["labels"]["beta.kubernetes.io/os"] == "linux");
}
