// Tests that deleted claims, volumes and VolumeAttributesClasses stay while they are in use, and go when they are free.
// Source: Kubernetes' pvcprotection, pvprotection and vacprotection controllers.
#include "tests/controller-manager/hub_world.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

constexpr api::Resource kVolumes{"", "v1", "persistentvolumes", "PersistentVolume", false};
constexpr api::Resource kClasses{"storage.k8s.io", "v1", "volumeattributesclasses", "VolumeAttributesClass", false};

struct Storage : HubWorld {
  Storage() {
    start_manager();
    run_for(2s);
    add_node("node-1");
  }

  void make(const api::Resource& kind, const char* body) {
    auto object = json::parse(body);
    object["apiVersion"] = kind.api_version();
    object["kind"] = kind.kind;
    run(admin.create(kind, kind.is_namespaced ? "default" : "", object.dump(), client::Cause()));
  }
  void make_claim(const char* attributes_class = "") {
    auto claim = json::parse(R"({"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],
      "storageClassName":"","resources":{"requests":{"storage":"1Gi"}}}})");
    if (*attributes_class) claim["spec"]["volumeAttributesClassName"] = attributes_class;
    make(api::kPersistentVolumeClaims, claim.dump().c_str());
  }
  void remove(const api::Resource& kind, const std::string& name) {
    auto namespace_ = kind.is_namespaced ? "default" : "";
    run(admin.remove(kind, namespace_, name, R"({"gracePeriodSeconds":0})", client::Cause()));
    run_for(1s);
  }
  bool exists(const api::Resource& kind, const std::string& name) {
    return try_run(admin.get(kind, kind.is_namespaced ? "default" : "", name, client::Cause())).has_value();
  }
};

}  // namespace

TEST_CASE("a deleted claim stays until the last pod that mounts it is gone") {
  Storage world;
  world.make_claim();
  auto volumes = json::parse(R"({"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]})");
  world.add_pod("one", "node-1", volumes);
  world.add_pod("two", "node-1", volumes);
  world.remove(api::kPersistentVolumeClaims, "data");
  world.remove(api::kPods, "one");
  CHECK(world.exists(api::kPersistentVolumeClaims, "data"));
  world.remove(api::kPods, "two");
  CHECK_FALSE(world.exists(api::kPersistentVolumeClaims, "data"));
}

TEST_CASE("a deleted volume stays while it is bound") {
  Storage world;
  world.make(kVolumes, R"({"metadata":{"name":"disk"},"spec":{"capacity":{"storage":"1Gi"},
    "accessModes":["ReadWriteOnce"],"hostPath":{"path":"/disk"}}})");
  world.make_claim();
  world.run_for(1s);
  world.remove(kVolumes, "disk");
  CHECK(world.exists(kVolumes, "disk"));
  world.remove(api::kPersistentVolumeClaims, "data");
  CHECK_FALSE(world.exists(kVolumes, "disk"));
}

TEST_CASE("a deleted VolumeAttributesClass stays while a claim names it") {
  Storage world;
  world.make(kClasses, R"({"metadata":{"name":"fast"},"driverName":"disks.example.com","parameters":{"iops":"9"}})");
  world.make_claim("fast");
  world.remove(kClasses, "fast");
  CHECK(world.exists(kClasses, "fast"));
  world.remove(api::kPersistentVolumeClaims, "data");
  CHECK_FALSE(world.exists(kClasses, "fast"));
}

TEST_CASE("a namespace with a claim can be deleted") {
  Storage world;
  world.make(api::kNamespaces, R"({"metadata":{"name":"shop"}})");
  world.run(world.admin.create(api::kPersistentVolumeClaims, "shop", R"({"apiVersion":"v1",
    "kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],
    "resources":{"requests":{"storage":"1Gi"}}}})",
                               client::Cause()));
  world.remove(api::kNamespaces, "shop");
  world.run_for(30s);
  CHECK_FALSE(world.exists(api::kNamespaces, "shop"));
}
