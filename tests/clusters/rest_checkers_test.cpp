// Tests the checkers that run when the cluster has come to rest: they accept a consistent state and report each planted
// inconsistency, such as a wrong replica count.
#include "tests/clusters/checkers_world.hpp"

namespace kubeloop::simulator {
namespace {

json object(const std::string& name, json spec = json::object(), json status = json::object()) {
  return {{"metadata", {{"name", name}, {"generation", 1}}}, {"spec", std::move(spec)}, {"status", std::move(status)}};
}

json owned_by(json one, const std::string& kind, const std::string& owner) {
  one["metadata"]["ownerReferences"] = {{{"apiVersion", kind == "Job" ? "batch/v1" : "apps/v1"},
                                         {"kind", kind},
                                         {"name", owner},
                                         {"uid", "uid-" + owner},
                                         {"controller", true}}};
  return one;
}

json ready_pod(const std::string& name, const std::string& address) {
  auto one = owned_by(pod(name, "node-1", "Running"), "ReplicaSet", "web-1");
  one["status"]["conditions"] = {{{"type", "Ready"}, {"status", "True"}}};
  one["status"]["podIP"] = address;
  return one;
}

json counts(int replicas, int ready) {
  return {{"observedGeneration", 1}, {"replicas", replicas}, {"readyReplicas", ready}, {"availableReplicas", ready}};
}

json endpoint(const std::string& name, bool is_ready) {
  return {{"addresses", {"10.0.0.1"}},
          {"conditions", {{"ready", is_ready}}},
          {"targetRef", {{"kind", "Pod"}, {"name", name}}}};
}

// A Deployment with two pods, one of them not ready, behind a Service; a Job, a quota and a budget over them.
struct RestWorld : CheckersWorld {
  RestWorld() {
    put("namespaces", object("default"));
    put("nodes", node("node-1"));
    put("deployments.apps", object("web", {{"replicas", 2}}, counts(2, 1)));
    set(counts(2, 1));
    put("pods", ready_pod("a", "10.0.0.1"));
    auto other = ready_pod("b", "10.0.0.2");
    other["status"]["conditions"][0]["status"] = "False";
    put("pods", other);
    put("services", object("web", {{"selector", {{"app", "web"}}}}));
    slice({endpoint("a", true), endpoint("b", false)});
    quota("2");
    json budget = {{"selector", {{"matchLabels", {{"app", "web"}}}}}};
    put("poddisruptionbudgets.policy", object("web", budget, {{"currentHealthy", 1}}));
    put("jobs.batch", object("job", json::object(), {{"active", 0}, {"ready", 0}}));
  }
  void set(const json& status) {
    put("replicasets.apps", owned_by(object("web-1", {{"replicas", 2}}, status), "Deployment", "web"));
  }
  void slice(const json& endpoints) {
    json one = {{"metadata",
                 {{"name", "web-x"},
                  {"labels",
                   {{"kubernetes.io/service-name", "web"},
                    {"endpointslice.kubernetes.io/managed-by", "endpointslice-controller.k8s.io"}}}}},
                {"addressType", "IPv4"},
                {"endpoints", endpoints}};
    put("endpointslices.discovery.k8s.io", one);
  }
  void quota(const std::string& pods) {
    json status = {{"hard", {{"pods", "9"}, {"requests.cpu", "2"}}}, {"used", {{"pods", pods}, {"requests.cpu", "1"}}}};
    put("resourcequotas", object("quota", {{"hard", {{"pods", "9"}, {"requests.cpu", "2"}}}}, status));
  }
};

TEST_CASE("at rest: a consistent state violates no rule") {
  RestWorld world;
  world.rest();
  CHECK(world.found() == "");
}

TEST_CASE("at rest: workloads") {
  RestWorld world;
  std::string expected;
  SUBCASE("a ReplicaSet has a wrong number of replicas") {
    world.set(counts(3, 1));
    expected =
        "workload-status: replicasets.apps/default/web-1 says replicas is 3, it is 2\n"
        "workload-status: deployments.apps/default/web says replicas is 2, it is 3\n";
  }
  SUBCASE("a ReplicaSet has an old observedGeneration") {
    auto status = counts(2, 1);
    status["observedGeneration"] = 0;
    world.set(status);
    expected = "workload-status: replicasets.apps/default/web-1 says observedGeneration is 0, it is 1\n";
  }
  SUBCASE("a ReplicaSet has a wrong number of ready replicas") {
    world.set(counts(2, 2));
    expected =
        "workload-status: replicasets.apps/default/web-1 says readyReplicas is 2, it is 1\n"
        "workload-status: replicasets.apps/default/web-1 says availableReplicas is 2, it is 1\n"
        "workload-status: deployments.apps/default/web says readyReplicas is 1, it is 2\n"
        "workload-status: deployments.apps/default/web says availableReplicas is 1, it is 2\n";
  }
  SUBCASE("a Job has a wrong number of active pods, and an uncounted pod") {
    json status = {{"active", 1}, {"ready", 0}, {"uncountedTerminatedPods", {{"failed", {"uid-x"}}}}};
    world.put("jobs.batch", object("job", json::object(), status));
    expected =
        "workload-status: jobs.batch/default/job says active is 1, it is 0\n"
        "workload-status: jobs.batch/default/job says the number of its uncounted pods is 1, it is 0\n";
  }
  world.rest();
  CHECK(world.found() == expected);
}

TEST_CASE("at rest: services, quotas and budgets") {
  RestWorld world;
  std::string expected;
  SUBCASE("an EndpointSlice lacks a pod") {
    world.slice(json::array({endpoint("a", true)}));
    expected = "service-endpoints: the EndpointSlices of services/default/web do not list pod b\n";
  }
  SUBCASE("an EndpointSlice has a pod that does not exist") {
    world.slice({endpoint("a", true), endpoint("b", false), endpoint("c", true)});
    expected =
        "service-endpoints: the EndpointSlices of services/default/web list pod c, which does not belong to it\n";
  }
  SUBCASE("an EndpointSlice says that an unready pod is ready") {
    world.slice({endpoint("a", true), endpoint("b", true)});
    expected = "service-endpoints: the EndpointSlices of services/default/web say that pod b is ready\n";
  }
  SUBCASE("a ResourceQuota counts a pod too many") {
    world.quota("3");
    expected = "quota-status: resourcequotas/default/quota says that 3 of pods are used, they are 2\n";
  }
  SUBCASE("a PodDisruptionBudget counts an unready pod as healthy") {
    json budget = {{"selector", {{"matchLabels", {{"app", "web"}}}}}};
    world.put("poddisruptionbudgets.policy", object("web", budget, {{"currentHealthy", 2}}));
    expected = "quota-status: poddisruptionbudgets.policy/default/web says that 2 pods are healthy, they are 1\n";
  }
  world.rest();
  CHECK(world.found() == expected);
}

TEST_CASE("at rest: objects that should have been deleted") {
  RestWorld world;
  std::string expected;
  SUBCASE("an object without its owner") {
    world.put("configmaps", owned_by({{"metadata", {{"name", "c"}}}}, "Job", "gone"));
    expected = "configmaps/default/c exists, but its owner Job gone does not";
  }
  SUBCASE("a pod without its node") {
    auto one = pod("lost", "node-9", "Running");
    one["metadata"]["labels"]["app"] = "other";
    world.quota("3");
    world.put("pods", one);
    world.checkers.set_rest_scope(RestScope());
    expected = "pods/default/lost is on node-9, which does not exist";
  }
  SUBCASE("an object without its namespace") {
    world.put("configmaps", {{"metadata", {{"name", "c"}, {"namespace", "gone"}}}});
    expected = "configmaps/gone/c exists, but its namespace does not";
  }
  SUBCASE("an empty namespace that is still being deleted") {
    auto space = object("old");
    space["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:10Z";
    world.put("namespaces", space);
    world.advance(69s);
    world.rest();
    CHECK(world.found() == "");
    world.advance(2s);
    expected = "namespaces/old is still terminating, although it is empty";
  }
  world.rest();
  CHECK(world.found().find("nothing-left-over: " + expected + "\n") != std::string::npos);
}

TEST_CASE("at rest: a pod that is deleted too late, unless its node has failed or a finalizer holds it") {
  RestWorld world;
  auto going = ready_pod("b", "10.0.0.2");
  going["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:30Z";
  going["metadata"]["deletionGracePeriodSeconds"] = 30;
  world.put("pods", going);
  world.set(counts(1, 1));
  world.put("deployments.apps", object("web", {{"replicas", 2}}, counts(1, 1)));
  world.advance(80s);
  world.rest();
  CHECK(world.found() == "");
  world.advance(11s);
  SUBCASE("its node is ready") {
    world.rest();
    CHECK(world.found().find("nothing-left-over: pods/default/b should have been removed at 2026-01-01T00:00:30Z and "
                             "is still on node-1, which is ready\n") != std::string::npos);
  }
  SUBCASE("its node is not ready") {
    auto lost = node("node-1");
    lost["status"]["conditions"][0]["status"] = "Unknown";
    world.put("nodes", lost);
    world.rest();
    CHECK(world.found().find("should have been removed") == std::string::npos);
  }
  SUBCASE("a finalizer holds it") {
    going["metadata"]["finalizers"] = {"example.com/x"};
    world.put("pods", going);
    world.rest();
    CHECK(world.found().find("should have been removed") == std::string::npos);
  }
  SUBCASE("there are no kubelets") {
    RestScope scope;
    scope.has_kubelets = false;
    world.checkers.set_rest_scope(scope);
    world.rest();
    CHECK(world.found().find("should have been removed") == std::string::npos);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
