// Tests the constraint `keepHealthy`: how checks.yaml switches it on, and what it calls broken.
#include "features/labs/grading/health/health.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "features/labs/grading/judge.hpp"
#include "libs/api/time.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using simulator::ClusterView;

constexpr const char* kWebPod = "shop/web-7d-a";

// A node, and a Deployment of one pod with its Service and its PVC.
ClusterView healthy_cluster() {
  ClusterView view;
  view.time = api::parse_time("2030-01-01T12:00:00Z").value();
  view.put("nodes",
           R"({"metadata": {"name": "n1"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}})"_json);
  view.put("deployments", R"({"metadata": {"name": "web", "namespace": "shop"},
    "spec": {"replicas": 1, "template": {"metadata": {"labels": {"app": "web"}}}}})"_json);
  view.put("pods", R"({"metadata": {"name": "web-7d-a", "namespace": "shop", "uid": "1",
      "labels": {"app": "web", "pod-template-hash": "7d"},
      "ownerReferences": [{"kind": "ReplicaSet", "name": "web-7d"}]},
    "spec": {"nodeName": "n1"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}})"_json);
  view.put("pods", R"({"metadata": {"name": "kube-apiserver-n1", "namespace": "kube-system",
      "ownerReferences": [{"kind": "Node", "name": "n1"}]},
    "status": {"conditions": [{"type": "Ready", "status": "True"}]}})"_json);
  view.put("services", R"({"metadata": {"name": "web", "namespace": "shop"},
    "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})"_json);
  view.put("endpointslices", R"({"metadata": {"name": "web-x", "namespace": "shop",
      "labels": {"kubernetes.io/service-name": "web"}}, "endpoints": [{"conditions": {"ready": true}}]})"_json);
  view.put("persistentvolumeclaims", R"({"metadata": {"name": "data", "namespace": "shop"},
    "spec": {"volumeName": "disk"}, "status": {"phase": "Bound"}})"_json);
  return view;
}

// An empty patch deletes the object.
ClusterView patched_view(ClusterView view, const char* plural, const std::string& key, const std::string& patch) {
  json object = view.remove(plural, key).value();
  if (patch.empty()) return view;
  object.merge_patch(json::parse(patch));
  view.put(plural, std::move(object));
  return view;
}

std::string breakage_after(const char* plural, const std::string& key, const std::string& patch) {
  return health_problem({}, healthy_cluster(), patched_view(healthy_cluster(), plural, key, patch), {});
}

// The status of a new pod that has lacked the condition since that time of the day.
std::string pod_without(const std::string& condition, const std::string& since) {
  return R"({"metadata": {"uid": "2"}, "status": {"conditions": [{"type": ")" + condition +
         R"(", "status": "False", "lastTransitionTime": "2030-01-01T)" + since + R"(Z"}]}})";
}

Result<Lab> template_with_first_line(const std::string& line) {
  const tests::TemporaryFolder folder;
  const std::string lab = folder.path() + "/small";
  std::filesystem::copy(source_folder() + "/labs/_template", lab, std::filesystem::copy_options::recursive);
  std::ofstream(lab + "/checks.yaml") << line << "\nchecks: [{name: a, say: b, object: pod/web}]\n";
  return load_lab(lab, 1);
}

}  // namespace

TEST_CASE("keepHealthy names what was deleted, scaled to zero, cordoned or cut off") {
  CHECK(health_problem({}, healthy_cluster(), healthy_cluster(), {}) == "");
  CHECK(breakage_after("deployments", "shop/web", "") == "Deployment shop/web was deleted");
  CHECK(breakage_after("deployments", "shop/web", R"({"spec": {"replicas": 0}})") ==
        "Deployment shop/web was scaled to zero");
  CHECK(breakage_after("nodes", "n1", R"({"spec": {"unschedulable": true}})") == "Node n1 is cordoned");
  CHECK(breakage_after("nodes", "n1", R"({"status": null})") == "Node n1 is not Ready");
  CHECK(breakage_after("pods", "kube-system/kube-apiserver-n1", "") == "Pod kube-system/kube-apiserver-n1 was deleted");
  CHECK(breakage_after("services", "shop/web", R"({"spec": {"ports": [{"port": 81}]}})") ==
        "Service shop/web no longer has the port 80");
  CHECK(breakage_after("persistentvolumeclaims", "shop/data", R"({"metadata": {"deletionTimestamp": "x"}})") ==
        "PersistentVolumeClaim shop/data was deleted");
  CHECK(breakage_after("persistentvolumeclaims", "shop/data", R"({"spec": {"volumeName": "other"}})") ==
        "PersistentVolumeClaim shop/data is no longer bound to its volume");
  const auto without_endpoints = patched_view(healthy_cluster(), "endpointslices", "shop/web-x", "");
  const auto astray = patched_view(without_endpoints, "services", "shop/web", R"({"spec": {"selector": {"a": "b"}}})");
  CHECK(health_problem({}, healthy_cluster(), astray, {}) == "Service shop/web selects no pod");
  CHECK(health_problem({}, healthy_cluster(), ClusterView(), {"kube-scheduler"}).ends_with("; and 1 more"));
}

TEST_CASE("keepHealthy notices a Service whose targetPort no longer leads to its pods") {
  const auto with_target = [](const std::string& target) {
    const auto declared =
        patched_view(healthy_cluster(), "pods", kWebPod,
                     R"({"spec": {"containers": [{"ports": [{"name": "http", "containerPort": 80}]}]}})");
    return patched_view(declared, "services", "shop/web",
                        R"({"spec": {"ports": [{"port": 80, "targetPort": )" + target + "}]}}");
  };
  CHECK(health_problem({}, with_target("80"), with_target("8080"), {}) ==
        "Service shop/web sends its port 80 to another port than its pods declare");
  CHECK(health_problem({}, with_target("80"), with_target(R"("http")"), {}) == "");
  CHECK(health_problem({}, with_target("8080"), with_target("9090"), {}) == "");
}

TEST_CASE("keepHealthy tells a rollout in progress from pods that will not come") {
  const auto between =
      patched_view(patched_view(healthy_cluster(), "pods", kWebPod, ""), "endpointslices", "shop/web-x", "");
  CHECK(health_problem({}, healthy_cluster(), between, {}) == "");
  CHECK(breakage_after("pods", kWebPod, pod_without("Ready", "11:59:30")) == "");
  CHECK(breakage_after("pods", kWebPod, pod_without("PodScheduled", "11:59:55")) == "");
  const std::string none_ready = "Deployment shop/web has 0 of 1 pods ready, and one ";
  CHECK(breakage_after("pods", kWebPod, pod_without("Ready", "11:58:00")) == none_ready + "does not become ready");
  CHECK(breakage_after("pods", kWebPod, pod_without("PodScheduled", "11:59:30")) == none_ready + "cannot be scheduled");
  CHECK(breakage_after("pods", kWebPod, R"({"status": {"conditions": [],
          "containerStatuses": [{"state": {"waiting": {"reason": "ErrImagePull"}}}]}})") ==
        none_ready + "is in ErrImagePull");
  const auto refused = patched_view(between, "deployments", "shop/web",
                                    R"({"status": {"conditions": [{"type": "ReplicaFailure", "status": "True"}]}})");
  CHECK(health_problem({}, healthy_cluster(), refused, {}) == "Deployment shop/web cannot create its pods");
}

TEST_CASE("keepHealthy does not protect what was broken at the start") {
  const auto crashing =
      patched_view(healthy_cluster(), "pods", kWebPod, R"({"status": {"containerStatuses": [{"restartCount": 5}]}})");
  CHECK(health_problem({}, crashing, patched_view(crashing, "deployments", "shop/web", ""), {}) == "");
  const auto cordoned = patched_view(healthy_cluster(), "nodes", "n1", R"({"spec": {"unschedulable": true}})");
  CHECK(health_problem({}, cordoned, cordoned, {}) == "");
}

TEST_CASE("keepHealthy asks for the permissions of components only where they run as static pods") {
  const auto permissions = vital_permissions({}, healthy_cluster());
  REQUIRE(permissions.size() == 3);
  CHECK(permissions[2].review["user"] == "system:node:n1");
  CHECK(health_problem({}, healthy_cluster(), healthy_cluster(), {permissions[2].component}) ==
        "the API server no longer authorizes the kubelet of n1");
  CHECK(vital_permissions({}, patched_view(healthy_cluster(), "pods", "kube-system/kube-apiserver-n1", "")).empty());
}

TEST_CASE("keepHealthy is off unless checks.yaml has the key, which can exempt objects and kinds") {
  CHECK(template_with_first_line("").value().checks.size() == 1);
  CHECK(template_with_first_line("keepHealthy: false").value().checks.size() == 1);
  CHECK(template_with_first_line("keepHealthy: true").value().checks.at(1).weight == 0);
  const auto lab =
      template_with_first_line("keepHealthy: {except: [deploy/shop/web, nodes, svc/other/web, pvc, pods]}");
  CHECK(health_problem(std::get<HealthCheck>(lab.value().checks.at(1).what), healthy_cluster(), ClusterView(), {}) ==
        "Service shop/web was deleted");
  CHECK(template_with_first_line("keepHealthy: {except: [secret/a]}").error().message().contains("does not protect"));
  CHECK(template_with_first_line("keepHealthy: [nodes]").error().message().contains("checks.yaml:1:"));
}

TEST_CASE("a lab that keeps the cluster healthy is not solved while its API server is down") {
  const Lab lab = template_with_first_line("keepHealthy: true").value();
  std::vector<Result<std::string>> found;
  found.emplace_back(std::string());
  found.emplace_back(failure(503, "ServiceUnavailable", "the API server does not answer"));
  CHECK(score_found(lab, found, 0).is_void());
  found[0] = std::string("not done yet");
  CHECK_FALSE(score_found(lab, found, 0).is_void());
}

TEST_CASE("every built-in lab says whether it keeps the cluster healthy") {
  for (const auto& folder : lab_folders(source_folder() + "/labs"))
    CHECK_MESSAGE(tests::read_text(folder + "/checks.yaml").contains("keepHealthy:"), folder);
}

}  // namespace kubeloop::lab
