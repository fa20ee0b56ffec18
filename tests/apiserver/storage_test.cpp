// Tests the admission and deletion of volume claims, the phase time of volumes, device claims, and what pods get from
// their RuntimeClass. recordings_test.cpp compares the fields of these kinds with recordings.
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kClaims = "/api/v1/namespaces/default/persistentvolumeclaims";
constexpr const char* kStorageClasses = "/apis/storage.k8s.io/v1/storageclasses";

Json claim(const std::string& name) {
  return {{"metadata", {{"name", name}}},
          {"spec", {{"accessModes", {"ReadWriteOnce"}}, {"resources", {{"requests", {{"storage", "1Gi"}}}}}}}};
}

Json storage_class(const std::string& name, bool is_default) {
  const char* annotation = "storageclass.kubernetes.io/is-default-class";
  return {{"metadata", {{"name", name}, {"annotations", {{annotation, is_default ? "true" : "false"}}}}},
          {"provisioner", "example.com/disk"}};
}

TEST_CASE("DefaultStorageClass: a claim without a class gets the default one; an empty name is kept") {
  HubFixture hub;
  CHECK_FALSE(hub.post(kClaims, claim("early")).json()["spec"].contains("storageClassName"));
  hub.post(kStorageClasses, storage_class("fast", true));
  hub.post(kStorageClasses, storage_class("slow", false));
  CHECK(hub.post(kClaims, claim("a")).json()["spec"]["storageClassName"] == "fast");
  auto without = claim("b");
  without["spec"]["storageClassName"] = "";
  CHECK(hub.post(kClaims, without).json()["spec"]["storageClassName"] == "");
}

TEST_CASE("PersistentVolumeClaimResize: a bound claim grows only if its class allows it") {
  HubFixture hub;
  hub.post(kStorageClasses, storage_class("fast", true));
  hub.post(kClaims, claim("a"));
  const std::string path = std::string(kClaims) + "/a";
  hub.patch(path + "/status", Json::parse(R"({"status":{"phase":"Bound","capacity":{"storage":"1Gi"}}})"));
  auto more = Json::parse(R"({"spec":{"resources":{"requests":{"storage":"2Gi"}}}})");
  auto refused = hub.patch(path, more);
  CHECK(refused.code == 403);
  CHECK(refused.json()["message"].get<std::string>().contains("only dynamically provisioned pvc can be resized"));
  hub.patch(std::string(kStorageClasses) + "/fast", Json::parse(R"({"allowVolumeExpansion":true})"));
  CHECK(hub.patch(path, more).code == 200);
  auto less = hub.patch(path, Json::parse(R"({"spec":{"resources":{"requests":{"storage":"1Gi"}}}})"));
  CHECK(less.code == 422);
}

TEST_CASE("LimitRanger: a claim must request an allowed amount of storage") {
  HubFixture hub;
  hub.post("/api/v1/namespaces/default/limitranges", Json::parse(R"({"metadata":{"name":"l"},"spec":{"limits":[
    {"type":"PersistentVolumeClaim","min":{"storage":"2Gi"},"max":{"storage":"5Gi"}}]}})"));
  CHECK(
      hub.post(kClaims, claim("a")).json()["message"] ==
      "persistentvolumeclaims \"a\" is forbidden: minimum storage usage per PersistentVolumeClaim is 2Gi, but request "
      "is 1Gi");
  auto fitting = claim("a");
  fitting["spec"]["resources"]["requests"]["storage"] = "5Gi";
  CHECK(hub.post(kClaims, fitting).code == 201);
}

TEST_CASE("a deleted claim stays until nobody protects it any more") {
  HubFixture hub;
  hub.post(kClaims, claim("a"));
  const std::string path = std::string(kClaims) + "/a";
  auto deleted = hub.request("DELETE", path, "");
  CHECK(deleted.json()["metadata"]["finalizers"] == Json::parse(R"(["kubernetes.io/pvc-protection"])"));
  CHECK(hub.get(path).code == 200);
  hub.patch(path, Json::parse(R"({"metadata":{"finalizers":null}})"));
  CHECK(hub.get(path).code == 404);
}

TEST_CASE("RuntimeClass: a pod gets overhead, node selector and tolerations of its class, and cannot contradict them") {
  HubFixture hub;
  hub.make_default_account();
  auto pod = HubFixture::pod("a");
  pod["spec"]["runtimeClassName"] = "vm";
  CHECK(hub.post(kPods, pod).json()["message"] ==
        "pods \"a\" is forbidden: pod rejected: RuntimeClass \"vm\" not found");
  auto made = hub.post("/apis/node.k8s.io/v1/runtimeclasses", Json::parse(R"({"metadata":{"name":"vm"},"handler":"vm",
    "overhead":{"podFixed":{"cpu":"10m"}},
    "scheduling":{"nodeSelector":{"vm":"yes"},"tolerations":[{"key":"vm","operator":"Exists"}]}})"));
  REQUIRE(made.code == 201);
  auto spec = hub.post(kPods, pod).json()["spec"];
  CHECK(spec["overhead"] == Json::parse(R"({"cpu":"10m"})"));
  CHECK(spec["nodeSelector"] == Json::parse(R"({"vm":"yes"})"));
  CHECK(spec["tolerations"].back()["key"] == "vm");
  pod["metadata"]["name"] = "b";
  pod["spec"]["nodeSelector"] = {{"vm", "no"}};
  CHECK(hub.post(kPods, pod).code == 403);
}

TEST_CASE("the time of a volume's last phase is kept until the phase changes") {
  HubFixture hub;
  auto made = hub.post("/api/v1/persistentvolumes", Json::parse(R"({"metadata":{"name":"v"},"spec":{
    "capacity":{"storage":"1Gi"},"accessModes":["ReadWriteOnce"],"hostPath":{"path":"/data"}}})"));
  REQUIRE(made.code == 201);
  CHECK(made.json()["status"]["phase"] == "Pending");
  CHECK(made.json()["status"]["lastPhaseTransitionTime"] == made.json()["metadata"]["creationTimestamp"]);
  auto bound = hub.patch("/api/v1/persistentvolumes/v/status", Json::parse(R"({"status":{"phase":"Bound"}})")).json();
  CHECK(bound["status"]["phase"] == "Bound");
  CHECK(bound["status"].contains("lastPhaseTransitionTime"));
}

TEST_CASE("device claims: one device is requested unless the claim says otherwise, and the spec never changes") {
  HubFixture hub;
  const char* path = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
  auto made = hub.post(path, Json::parse(R"({"metadata":{"name":"c"},"spec":{"devices":{"requests":[
    {"name":"gpu","exactly":{"deviceClassName":"gpu"}}]}}})"));
  REQUIRE(made.code == 201);
  CHECK(made.json()["spec"]["devices"]["requests"][0]["exactly"]["count"] == 1);
  auto changed = hub.patch(std::string(path) + "/c", Json::parse(R"({"spec":{"devices":{"requests":[
    {"name":"gpu","exactly":{"deviceClassName":"fpga"}}]}}})"));
  CHECK(changed.code == 422);
}

TEST_CASE("a volume of a CSI driver needs no secrets, but those that it names must be complete") {
  HubFixture hub;
  auto volume = Json::parse(R"({"metadata":{"name":"a"},"spec":{"accessModes":["ReadWriteOnce"],
    "capacity":{"storage":"1Gi"},"csi":{"driver":"disk.example.com","volumeHandle":"a"}}})");
  CHECK(hub.post("/api/v1/persistentvolumes", volume).code == 201);
  volume["metadata"]["name"] = "b";
  volume["spec"]["csi"]["nodePublishSecretRef"]["name"] = "key";
  CHECK(hub.post("/api/v1/persistentvolumes", volume).code == 422);
}

}  // namespace
}  // namespace kubeloop::apiserver
