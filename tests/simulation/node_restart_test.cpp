// Tests that the controller manager can be killed at any write while a node fails: its successor brings the cluster to
// the same state.
#include <fmt/ranges.h>

#include "tests/controller-manager/death_at_write.hpp"
#include "tests/support/effort.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

// Stops one of three nodes and waits until its pod is evicted. The controller manager is killed at its write
// `last_write` (< 0: never). Returns how many writes it made before its death.
int run_eviction(int last_write, bool dies_before, std::string* outcome) {
  HubWorld world;
  world.options.root_ca_pem = "PEM";
  world.start_manager();
  DeathAtWrite death(world, last_write, dies_before, 100ms, 3s);
  death.step(1s);
  for (std::string name : {"node-1", "node-2", "node-3"}) {
    world.add_node(name);
    death.step(1s);
  }
  death.step(10s);
  world.add_pod("web", "node-1");
  world.beating.erase("node-1");
  death.step(800s);

  std::set<std::string> cidrs;
  std::string text;
  for (std::string name : {"node-1", "node-2", "node-3"}) {
    auto node = world.node(name);
    cidrs.insert(node["spec"].value("podCIDR", "none"));
    text += fmt::format("{} {} {}\n", name, world.condition(node, "Ready")["status"].get<std::string>(),
                        fmt::join(world.taints(node), ","));
  }
  auto pod = world.pod("web");
  text += fmt::format("networks {} pod {}", cidrs.size(), pod ? "there" : "gone");
  if (pod) {
    text += fmt::format(" {} {} {}", (*pod)["metadata"].contains("deletionTimestamp"),
                        world.condition(*pod, "Ready")["status"].get<std::string>(),
                        world.condition(*pod, "DisruptionTarget").value("reason", "-"));
  }
  for (std::string name : {"default", "kube-system", "kube-public", "kube-node-lease"}) {
    bool has_account =
        world.try_run(world.admin.get(api::kServiceAccounts, name, "default", client::Cause())).has_value();
    bool has_map =
        world.try_run(world.admin.get(api::kConfigMaps, name, "kube-root-ca.crt", client::Cause())).has_value();
    text += fmt::format("\n{} {} {}", name, has_account, has_map);
  }
  *outcome = text;
  return death.writes();
}

// Stops a node and waits until its pod is evicted. Returns all objects in the hub (`is_whole`), or only the state of
// the node and the pod.
std::string history_of_eviction(std::optional<std::uint64_t> shuffle, bool is_whole) {
  HubWorld world(1, shuffle);
  world.start_manager();
  for (std::string name : {"node-1", "node-2", "node-3"}) world.add_node(name);
  world.run_for(5s);
  world.add_pod("web", "node-1");
  world.beating.erase("node-1");
  world.run_for(400s);
  if (is_whole) {
    std::string text;
    for (const auto& resource : {api::kNodes, api::kPods, api::kEvents, api::kConfigMaps, api::kServiceAccounts}) {
      text += world.run(world.admin.list(resource, client::ListOptions())).dump();
    }
    return text;
  }
  auto node = world.node("node-1");
  auto pod = world.pod("web");
  return fmt::format("{} {} {}", world.condition(node, "Ready")["status"].get<std::string>(),
                     fmt::join(world.taints(node), ","), pod && (*pod)["metadata"].contains("deletionTimestamp"));
}

}  // namespace

TEST_CASE("the same seed gives the same history, and every order of the ready tasks the same outcome") {
  std::string first = history_of_eviction(std::nullopt, true);
  CHECK(first.size() > 5000);
  CHECK(first == history_of_eviction(std::nullopt, true));
  CHECK(history_of_eviction(7, true) == history_of_eviction(7, true));
  for (std::uint64_t shuffle = 1; shuffle <= effort(2u, 20u); ++shuffle) {
    CAPTURE(shuffle);
    CHECK(history_of_eviction(shuffle, false) == "Unknown unreachable:NoExecute,unreachable:NoSchedule true");
  }
}

TEST_CASE("a restart between any two writes ends in the same state") {
  check_every_death(
      "node-1 Unknown unreachable:NoExecute,unreachable:NoSchedule\nnode-2 True \nnode-3 True \n"
      "networks 3 pod there true False DeletionByTaintManager\n"
      "default true true\nkube-system true true\nkube-public true true\nkube-node-lease true true",
      15, run_eviction);
}
