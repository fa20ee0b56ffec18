// Tests the checkers of StatefulSets, CronJobs and rollouts, and the checker "within-rights" (the authorizer must not
// refuse a component), with histories that are made by hand.
#include "tests/clusters/checkers_world.hpp"

namespace kubeloop::simulator {
namespace {

json controlled_by(json object, const std::string& kind, const std::string& name = "web") {
  object["metadata"]["ownerReferences"][0] = {
      {"kind", kind}, {"name", name}, {"uid", "uid-" + name}, {"controller", true}};
  return object;
}

json ready_member(const std::string& name, const std::string& kind, const std::string& owner = "web") {
  json member = controlled_by(pod(name, "", "Running"), kind, owner);
  member["status"]["conditions"][0] = {{"type", "Ready"}, {"status", "True"}};
  return member;
}

TEST_CASE("ordinals: a pod has the ordinal of another, and one stays after the set has shrunk") {
  CheckersWorld world;
  world.put("statefulsets.apps", {{"metadata", {{"name", "web"}}}, {"spec", {{"replicas", 1}}}});
  for (const char* name : {"web-0", "web-1"}) {
    CHECK(world.found() == "");
    json member = ready_member(name, "StatefulSet");
    member["metadata"]["labels"]["apps.kubernetes.io/pod-index"] = "0";
    world.put("pods", member);
  }
  CHECK(world.found() == "one-pod-per-ordinal: pods/default/web-1 has the ordinal 0, which belongs to another name\n");
  world.rest();
  CHECK(world.found().contains("pods/default/web-1 is outside the ordinals of its set"));
  CHECK(world.found().contains("statefulsets.apps/default/web says readyReplicas is 0, it is 2"));
}

TEST_CASE("schedules: a time gets a second Job after the first was deleted") {
  CheckersWorld world;
  for (const char* time : {"10:00", "10:01", "10:01"}) {
    CHECK(world.found() == "");
    json job = controlled_by({{"metadata", {{"name", "run"}}}}, "CronJob");
    job["metadata"]["annotations"]["batch.kubernetes.io/cronjob-scheduled-timestamp"] = time;
    world.put("jobs.batch", job);
    world.remove("jobs.batch", "run");
  }
  CHECK(world.found() == "scheduled-once: jobs.batch/default/run is the second Job for 10:01\n");
}

TEST_CASE("rollouts: too many replicas and too few ready pods are reported, unless somebody else is to blame") {
  CheckersWorld world;
  auto resize = [&](const char* name, int replicas) {
    world.put("replicasets.apps",
              controlled_by({{"metadata", {{"name", name}}}, {"spec", {{"replicas", replicas}}}}, "Deployment"));
  };
  auto found_later = [&] {
    world.advance(10s);
    world.put("configmaps", {{"metadata", {{"name", "tick"}}}});
    return world.found();
  };
  json deployment = json::parse(R"({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
    "spec": {"replicas": 2, "strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%"}}},
    "status": {"availableReplicas": 2}})");
  world.put("deployments.apps", deployment);
  resize("old", 2);
  for (const char* name : {"a", "b"}) world.put("pods", ready_member(name, "ReplicaSet", "old"));
  deployment["spec"]["template"]["metadata"]["labels"]["version"] = "2";
  deployment["metadata"]["generation"] = 1;
  world.put("deployments.apps", deployment);
  resize("new", 1);
  CHECK(found_later() == "");
  SUBCASE("above the surge") {
    resize("new", 2);
    CHECK(found_later().contains("web has 4 replicas, 2 of them ready; its rollout may have at most 3"));
  }
  SUBCASE("below the minimum") {
    world.remove("pods", "a");
    CHECK(found_later().contains("1 of them ready; its rollout may have at most 3, and needs 2 ready"));
  }
  SUBCASE("a user has deleted the pod") {
    auto revision = world.remove("pods", "a");
    world.answer("DELETE", "/api/v1/namespaces/default/pods/a", 200, world.text_at(revision));
    CHECK(found_later() == "");
  }
}

TEST_CASE("within-rights: a component is refused by the authorizer, not by admission") {
  CheckersWorld world;
  auto refuse = [&](const char* actor, const std::string& why) {
    const auto status = json{{"kind", "Status"}, {"message", "pods is forbidden: " + why}}.dump();
    world.checkers.answered({actor, "POST", "/api/v1/pods", world.now, 403, status}, world.now);
  };
  refuse("controller-manager/job", "exceeded quota");
  refuse("kubeloop", "User \"jane\" cannot");
  refuse("scheduler", "User \"s\" cannot");
  CHECK(world.found() == "within-rights: scheduler was refused: pods is forbidden: User \"s\" cannot\n");
}

}  // namespace
}  // namespace kubeloop::simulator
