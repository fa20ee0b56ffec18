// Tests the checker "volume-bindings": a claim has one volume, a volume has one claim, and a disk is not on two nodes
// at once.
#include "tests/clusters/checkers_world.hpp"

namespace kubeloop::simulator {
namespace {

struct BindingsWorld : CheckersWorld {
  void put_bound(const char* resource, const std::string& name, json spec) {
    put(resource, {{"metadata", {{"name", name}, {"uid", name}}}, {"spec", spec}, {"status", {{"phase", "Bound"}}}});
  }
  void claim(const std::string& name, const std::string& volume) {
    put_bound("persistentvolumeclaims", name, {{"volumeName", volume}});
  }
  void volume(const std::string& name, const std::string& claim) {
    put_bound("persistentvolumes", name,
              {{"accessModes", {"ReadWriteOnce"}},
               {"claimRef", {{"namespace", "default"}, {"name", claim}, {"uid", claim}}}});
  }
  void attach(const std::string& node) {
    put_bound("volumeattachments.storage.k8s.io", node,
              {{"nodeName", node}, {"source", {{"persistentVolumeName", "v"}}}});
  }
};

TEST_CASE("a volume that two claims have, and a claim that two volumes have") {
  BindingsWorld world;
  world.put("namespaces", {{"metadata", {{"name", "default"}}}, {"status", {{"phase", "Active"}}}});
  world.claim("a", "v");
  world.volume("v", "a");
  world.rest();
  CHECK(world.found() == "");
  world.claim("b", "v");
  world.volume("v", "b");
  world.volume("w", "b");
  world.rest();
  CHECK(world.found() ==
        "volume-bindings: persistentvolumes/v went to claim default/b, but claim default/a had it\n"
        "volume-bindings: claim default/a is bound to volume v, which is not bound to it\n"
        "volume-bindings: volume w is bound to claim default/b, which is not bound to it\n");
}

TEST_CASE("a disk may move to another node, but not be on two") {
  BindingsWorld world;
  world.volume("v", "a");
  world.attach("n1");
  world.remove("volumeattachments.storage.k8s.io", "n1");
  world.attach("n2");
  world.attach("n3");
  CHECK(world.found() == "volume-bindings: volume v is attached to a second node, n3\n");
}

}  // namespace
}  // namespace kubeloop::simulator
