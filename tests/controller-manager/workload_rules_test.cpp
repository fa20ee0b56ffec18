// Tests rules of the StatefulSet and Job controllers that no recording shows. Source: Kubernetes' stateful_set_control,
// stateful_set_utils and job_controller.
#include "tests/controller-manager/workload_world.hpp"

namespace kubeloop::controller_manager {
namespace {

struct RulesWorld : WorkloadWorld {
  explicit RulesWorld(KubernetesRelease release = {}) : WorkloadWorld(1, std::nullopt, release) {
    options.controllers = {"statefulset-controller", "job-controller", "serviceaccount-controller"};
    begin();
  }

  void create_set(int replicas, const char* spec, const char* image = "old") {
    json set = workload("StatefulSet", "db", replicas, image);
    set["spec"].update(json::parse(spec));
    create(api::kStatefulSets, set);
    play(1s);
  }
  void change_set(const json& spec) {
    patch(api::kStatefulSets, "db", json{{"spec", spec}}.dump());
    play(1s);
  }
  void delete_pod(const std::string& name) {
    run(admin.raw("DELETE", api::kPods.path("default", name), "", "", client::Cause()));
    play(1s);
  }
  bool is_update_complete() {
    const json status = get(api::kStatefulSets, "db")["status"];
    return status["currentRevision"] == status["updateRevision"];
  }
  Strings pod_names() {
    Strings names;
    for (const auto& pod : live_pods()) names.push_back(name_of(pod));
    return names;
  }
};

TEST_CASE("a canary that is scaled away does not complete the update") {
  RulesWorld world;
  world.create_set(3, R"({"updateStrategy":{"rollingUpdate":{"partition":2}}})");
  world.change_set({{"template", RulesWorld::pod_template("new")}});
  REQUIRE(RulesWorld::image_of(world.get(api::kPods, "db-2")) == "new");
  world.change_set({{"replicas", 1}});
  world.delete_pod("db-0");
  CHECK(RulesWorld::image_of(world.get(api::kPods, "db-0")) == "old");
  CHECK_FALSE(world.is_update_complete());
}

TEST_CASE("with OnDelete, an update is complete when all pods are replaced, but only from 1.37 on") {
  for (const auto release : kReleases) {
    RulesWorld world(release);
    world.create_set(2, R"({"updateStrategy":{"type":"OnDelete"}})");
    world.change_set({{"template", RulesWorld::pod_template("new")}});
    world.delete_pod("db-0");
    CHECK_FALSE(world.is_update_complete());
    world.delete_pod("db-1");
    CHECK(world.is_update_complete() == (release.minor >= 37));
  }
}

TEST_CASE("a new retention policy reaches the claim of an unready member only in a parallel set") {
  for (const bool is_parallel : {false, true}) {
    RulesWorld world;
    auto spec = nlohmann::json::parse(R"({"volumeClaimTemplates":[{"metadata":{"name":"data"},
        "spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}]})");
    if (is_parallel) spec["podManagementPolicy"] = "Parallel";
    world.create_set(1, spec.dump().c_str(), "bad");
    world.change_set({{"persistentVolumeClaimRetentionPolicy", {{"whenDeleted", "Delete"}}}});
    const auto owner = [&] { return RulesWorld::owner_of(world.get(api::kPersistentVolumeClaims, "data-db-0")); };
    CHECK(owner() == (is_parallel ? "db" : ""));
    world.make_ready(world.get(api::kPods, "db-0"));
    world.run_for(1s);
    CHECK(owner() == "db");
  }
}

TEST_CASE("a parallel set creates the rest of the batch in which a name is taken, and no later batch") {
  RulesWorld world;
  world.create_set(1, R"({"podManagementPolicy":"Parallel"})");
  world.add_pod("db-1", "");
  world.change_set({{"replicas", 5}});
  CHECK(world.pod_names() == RulesWorld::Strings{"db-0", "db-1", "db-2"});
  world.delete_pod("db-1");
  world.play(10s);
  CHECK(world.pod_names().size() == 5);
}

TEST_CASE("a suspended Job keeps its start in 1.35, and loses it from 1.36 on") {
  for (const auto release : kReleases) {
    RulesWorld world(release);
    world.create(api::kJobs, nlohmann::json::parse(R"({"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"work"},
        "spec":{"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"c","image":"a"}]}}}})"));
    world.run_for(5s);
    const auto start = [&] { return world.get(api::kJobs, "work")["status"].value("startTime", ""); };
    const std::string first = start();
    world.patch(api::kJobs, "work", R"({"spec":{"suspend":true}})");
    world.run_for(5s);
    CHECK(start() == (release.minor == 35 ? first : ""));
    world.patch(api::kJobs, "work", R"({"spec":{"suspend":false}})");
    world.run_for(5s);
    CHECK(start() > first);
  }
}

}  // namespace
}  // namespace kubeloop::controller_manager
