// Tests what the checker "node-capacity" expects the scheduler to know of the pods that it has not bound itself.
#include "tests/clusters/checkers_world.hpp"

namespace kubeloop::simulator {
namespace {

void put_requesting(CheckersWorld& world, const std::string& name, const std::string& on, const std::string& cpu) {
  auto one = on.empty() ? pod(name) : pod(name, on);
  one["spec"]["containers"][0]["resources"]["requests"]["cpu"] = cpu;
  world.put("pods", one);
}

// Whether binding a new pod to node-1 is reported.
bool is_binding_reported(CheckersWorld& world, const std::string& name, const std::string& cpu) {
  put_requesting(world, name, "", cpu);
  put_requesting(world, name, "node-1", cpu);
  return world.found().contains("node-capacity: pods/default/" + name);
}

TEST_CASE("node capacity: a pod that was created on its node counts after a minute") {
  CheckersWorld world;
  world.put("nodes", node("node-1"));
  put_requesting(world, "pinned", "node-1", "1");
  CHECK_FALSE(is_binding_reported(world, "early", "100m"));
  world.advance(1min);
  CHECK(is_binding_reported(world, "late", "100m"));
}

TEST_CASE("node capacity: a resized pod counts with the smaller of its requests") {
  CheckersWorld world;
  world.put("nodes", node("node-1"));
  CHECK_FALSE(is_binding_reported(world, "resized", "800m"));
  put_requesting(world, "resized", "node-1", "500m");
  put_requesting(world, "resized", "node-1", "200");
  CHECK_FALSE(is_binding_reported(world, "fits", "500m"));
  CHECK(is_binding_reported(world, "more", "1m"));
}

}  // namespace
}  // namespace kubeloop::simulator
