// Tests the deletion of namespaces against our API server in virtual time: the order in which objects are deleted, the
// conditions meanwhile, and a restart at every write. The expected behaviour is that of Kubernetes.
#include "tests/controller-manager/death_at_write.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

struct NamespaceCluster : HubWorld {
  explicit NamespaceCluster(std::optional<std::uint64_t> shuffle = std::nullopt) : HubWorld(1, shuffle) {
    options.controllers = {"namespace-controller", "serviceaccount-controller"};
    start_manager();
    std::string lab = R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":"lab"}})";
    run(admin.create(api::kNamespaces, "", lab, client::Cause()));
    add_node("node-1");
    beating.clear();
    run_for(1s);
  }
  void make_map(const std::string& name, const std::string& finalizer = "") {
    json object = json::parse(R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{}})");
    object["metadata"]["name"] = name;
    if (!finalizer.empty()) object["metadata"]["finalizers"].push_back(finalizer);
    run(admin.create(api::kConfigMaps, "lab", object.dump(), client::Cause()));
  }
  void make_pod(const std::string& name, int grace) {
    json object = json::parse(
        R"({"apiVersion":"v1","kind":"Pod","metadata":{},"spec":{"nodeName":"node-1",
            "containers":[{"name":"c","image":"nginx"}]}})");
    object["metadata"]["name"] = name;
    object["spec"]["terminationGracePeriodSeconds"] = grace;
    run(admin.create(api::kPods, "lab", object.dump(), client::Cause()));
    std::string body = R"({"status":{"phase":"Running"}})";
    run(admin.patch(api::kPods, "lab", name, client::PatchType::kStrategicMerge, body, client::Cause(), "status"));
  }
  // Deletes the pod with grace period 0, as the kubelet does after its containers have ended.
  void end_pod(const std::string& name) {
    run(admin.remove(api::kPods, "lab", name, R"({"gracePeriodSeconds":0})", client::Cause()));
  }
  void delete_lab() { run(admin.remove(api::kNamespaces, "", "lab", "", client::Cause())); }
  std::optional<json> find(const api::Resource& resource, const std::string& name,
                           const std::string& namespace_ = "lab") {
    auto text = try_run(admin.get(resource, namespace_, name, client::Cause()));
    if (!text) return std::nullopt;
    return json::parse(*text);
  }
  std::optional<json> lab() { return find(api::kNamespaces, "lab", ""); }
  // "Status Reason: message" of a condition of the namespace.
  std::string condition_text(const std::string& type) {
    auto now = lab();
    if (!now) return "gone";
    auto found = condition(*now, type);
    if (found.is_null()) return "nothing";
    return fmt::format("{} {}: {}", found["status"].get<std::string>(), found["reason"].get<std::string>(),
                       found["message"].get<std::string>());
  }
};

}  // namespace

TEST_CASE("a namespace without pods is gone after five seconds") {
  NamespaceCluster world;
  world.make_map("settings");
  world.delete_lab();
  world.run_for(4900ms);
  REQUIRE(world.lab());
  CHECK((*world.lab())["status"]["phase"] == "Terminating");
  CHECK(world.find(api::kConfigMaps, "settings"));
  world.run_for(500ms);
  CHECK_FALSE(world.lab());
  CHECK_FALSE(world.find(api::kConfigMaps, "settings"));
  CHECK_FALSE(world.find(api::kServiceAccounts, "default"));
  // Objects in other namespaces stay.
  CHECK(world.find(api::kServiceAccounts, "default", "default"));
}

TEST_CASE("pods are deleted first, with their grace period, and all other objects wait for them") {
  NamespaceCluster world;
  world.make_map("settings");
  world.make_pod("web", 60);
  world.delete_lab();
  world.run_for(6s);
  auto pod = world.find(api::kPods, "web");
  REQUIRE(pod);
  CHECK((*pod)["metadata"]["deletionGracePeriodSeconds"] == 60);
  CHECK(world.find(api::kConfigMaps, "settings"));
  CHECK(world.condition_text("NamespaceContentRemaining") ==
        "True SomeResourcesRemain: Some resources are remaining: pods. has 1 resource instances");
  CHECK(world.condition_text("NamespaceFinalizersRemaining") ==
        "False ContentHasNoFinalizers: All content-preserving finalizers finished");
  CHECK(world.condition_text("NamespaceDeletionContentFailure") ==
        "False ContentDeleted: All content successfully deleted, may be waiting on finalization");
  world.run_for(20s);
  CHECK(world.find(api::kConfigMaps, "settings"));
  world.end_pod("web");
  world.run_for(31s);  // half of the estimate, and one second
  CHECK_FALSE(world.lab());
  CHECK_FALSE(world.find(api::kConfigMaps, "settings"));
}

TEST_CASE("pods that outlive their grace period cause an error in the conditions, and a retry") {
  NamespaceCluster world;
  world.make_pod("stubborn", 10);
  world.delete_lab();
  world.run_for(60s);
  CHECK(
      world.condition_text("NamespaceDeletionContentFailure") ==
      "True ContentDeletionFailed: Failed to delete all resource types, 1 remaining: unexpected items still remain in "
      "namespace: lab for gvr: /v1, Resource=pods");
  world.end_pod("stubborn");
  world.run_for(61s);
  CHECK_FALSE(world.lab());
}

TEST_CASE("an object's finalizer holds the namespace, and the conditions name the finalizer") {
  NamespaceCluster world;
  world.make_map("plain");
  world.make_map("held", "example.com/hold");
  world.delete_lab();
  world.run_for(30s);
  REQUIRE(world.lab());
  CHECK_FALSE(world.find(api::kConfigMaps, "plain"));
  CHECK(world.condition_text("NamespaceContentRemaining") ==
        "True SomeResourcesRemain: Some resources are remaining: configmaps. has 1 resource instances");
  CHECK(world.condition_text("NamespaceFinalizersRemaining") ==
        "True SomeFinalizersRemain: Some content in the namespace has finalizers remaining: example.com/hold in 1 "
        "resource instances");
  CHECK(world.condition_text("NamespaceDeletionDiscoveryFailure") ==
        "False ResourcesDiscovered: All resources successfully discovered");
  std::string let_go = R"({"metadata":{"finalizers":null}})";
  world.run(world.admin.patch(api::kConfigMaps, "lab", "held", client::PatchType::kMerge, let_go, client::Cause()));
  world.run_for(9s);  // half of 15 s, and one
  CHECK_FALSE(world.lab());
}

TEST_CASE("a namespace with another finalizer of its own is emptied, but stays until that is removed") {
  NamespaceCluster world;
  world.make_map("settings");
  std::string hold = R"({"metadata":{"finalizers":["example.com/hold"]}})";
  world.run(world.admin.patch(api::kNamespaces, "", "lab", client::PatchType::kMerge, hold, client::Cause()));
  world.delete_lab();
  world.run_for(30s);
  auto lab = world.lab();
  REQUIRE(lab);
  CHECK_FALSE(world.find(api::kConfigMaps, "settings"));
  CHECK((*lab)["spec"].value("finalizers", json::array()).empty());
  std::string let_go = R"({"metadata":{"finalizers":null}})";
  world.run(world.admin.patch(api::kNamespaces, "", "lab", client::PatchType::kMerge, let_go, client::Cause()));
  CHECK_FALSE(world.lab());
}

TEST_CASE("a namespace that is not deleted stays, also one with the name of a deleted one") {
  NamespaceCluster world;
  world.make_map("settings");
  world.run_for(60s);
  CHECK(world.find(api::kConfigMaps, "settings"));
  world.delete_lab();
  world.run_for(6s);
  REQUIRE_FALSE(world.lab());
  std::string lab = R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":"lab"}})";
  world.run(world.admin.create(api::kNamespaces, "", lab, client::Cause()));
  world.make_map("settings");
  world.run_for(60s);
  CHECK(world.find(api::kConfigMaps, "settings"));
}

namespace {

// Deletes a namespace with a pod and a ConfigMap that a finalizer holds for a while, while the controller manager is
// killed once. Returns how many writes it made between the deletion and its death.
int run_namespace_deletion(int last_write, bool dies_before, std::string* outcome) {
  NamespaceCluster world;
  world.make_map("settings");
  world.make_map("held", "example.com/hold");
  world.make_pod("web", 30);
  DeathAtWrite death(world, last_write, dies_before, 100ms);
  world.delete_lab();
  death.step(8s);
  if (world.find(api::kPods, "web")) world.end_pod("web");
  death.step(20s);
  bool is_held = world.find(api::kConfigMaps, "held").has_value();
  std::string let_go = R"({"metadata":{"finalizers":null}})";
  world.run(world.admin.patch(api::kConfigMaps, "lab", "held", client::PatchType::kMerge, let_go, client::Cause()));
  death.step(30s);
  *outcome = fmt::format("held {}, namespace {}", is_held, world.lab() ? "there" : "gone");
  return death.writes();
}

}  // namespace

TEST_CASE("a restart between any two writes of the namespace controller ends in the same state") {
  check_every_death("held true, namespace gone", 10, run_namespace_deletion);
}

TEST_CASE("with all controllers running, the namespace is deleted in every order of the ready tasks") {
  for (std::uint64_t shuffle = 1; shuffle <= 5; ++shuffle) {
    CAPTURE(shuffle);
    NamespaceCluster world(shuffle);
    world.stop_manager();
    world.options.controllers = {"*"};
    world.start_manager();
    world.run_for(2s);
    world.make_map("settings");
    world.make_pod("web", 30);
    world.delete_lab();
    world.run_for(8s);
    world.end_pod("web");
    world.run_for(20s);
    CHECK_FALSE(world.lab());
  }
}
