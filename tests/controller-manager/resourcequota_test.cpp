// Tests the resource quota controller: how it counts used resources, and what it writes to our API server in virtual
// time. Source: Kubernetes' resource quota controller.
#include "controller-manager/controllers/resourcequota/plan.hpp"
#include "tests/controller-manager/hub_world.hpp"
#include "tests/support/effort.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

constexpr api::Resource kQuotas{"", "v1", "resourcequotas", "ResourceQuota", true};

api::QuotaItem pod_item(const char* cpu, const char* phase = "Running") {
  auto pod = std::make_shared<api::Pod>();
  api::Container container;
  container.resources.requests["cpu"] = cpu;
  pod->spec.containers.push_back(container);
  pod->status.phase = phase;
  return api::quota_item_of_pod(pod, WallTime());
}

struct Quotas : HubWorld {
  explicit Quotas(std::uint64_t seed = 1, std::optional<std::uint64_t> shuffle = std::nullopt)
      : HubWorld(seed, shuffle) {
    options.controllers = {"resourcequota-controller", "serviceaccount-controller"};
    start_manager();
    run_for(2s);
  }

  void make_quota(const char* hard, const std::string& name = "q") {
    json object = json::parse(R"({"apiVersion":"v1","kind":"ResourceQuota","metadata":{},"spec":{}})");
    object["metadata"]["name"] = name;
    object["spec"]["hard"] = json::parse(hard);
    run(admin.create(kQuotas, "default", object.dump(), client::Cause()));
  }
  json status(const std::string& name = "q") {
    return run(admin.get(kQuotas, "default", name, client::Cause()))["status"];
  }
  json used() { return status()["used"]; }
  void make_pod(const std::string& name, const char* cpu = "100m") {
    json pod = json::parse(R"({"apiVersion":"v1","kind":"Pod","metadata":{},"spec":{"nodeName":"n",
      "containers":[{"name":"c","image":"nginx","resources":{"requests":{}}}]}})");
    pod["metadata"]["name"] = name;
    pod["spec"]["containers"][0]["resources"]["requests"]["cpu"] = cpu;
    run(admin.create(api::kPods, "default", pod.dump(), client::Cause()));
  }
  void make_map(const std::string& name) {
    json map = json::parse(R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{}})");
    map["metadata"]["name"] = name;
    run(admin.create(api::kConfigMaps, "default", map.dump(), client::Cause()));
  }
  void remove(api::Resource resource, const std::string& name) {
    run(admin.remove(resource, "default", name, R"({"gracePeriodSeconds":0})", client::Cause()));
  }
};

}  // namespace

TEST_CASE("resource quota: QuotaLedger counts added, changed and removed objects") {
  api::ResourceQuotaSpec all;
  all.hard = {{"pods", "5"}, {"requests.cpu", "2"}, {"count/pods", "9"}, {"configmaps", "1"}};
  QuotaLedger ledger;
  CHECK_FALSE(ledger.has_quotas("a"));
  ledger.open("a/q", all);
  ledger.open("a-b/q", all);
  CHECK(ledger.has_quotas("a"));
  CHECK(ledger.quotas_of("a") == std::vector<std::string>{"a/q"});
  CHECK(api::amounts_text(ledger.used("a/q")) == "configmaps=0,count/pods=0,pods=0,requests.cpu=0");

  ledger.put("a", "pods/x", pod_item("500m"));
  ledger.put("a", "pods/y", pod_item("1"));
  ledger.put("a", "pods/x", pod_item("600m"));
  ledger.put("a", "configmaps/x", api::quota_item_of_object("configmaps"));
  ledger.put("other", "pods/x", pod_item("1"));
  CHECK(api::amounts_text(ledger.used("a/q")) == "configmaps=1,count/pods=2,pods=2,requests.cpu=1600m");
  CHECK(api::amounts_text(ledger.used("a-b/q")) == "configmaps=0,count/pods=0,pods=0,requests.cpu=0");
  ledger.put("a", "pods/y", pod_item("1", "Succeeded"));
  CHECK(api::amounts_text(ledger.used("a/q")) == "configmaps=1,count/pods=2,pods=1,requests.cpu=600m");
  ledger.drop("a", "pods/y");
  ledger.drop("a", "pods/unknown");
  ledger.drop("a", "pods/x");
  CHECK(api::amounts_text(ledger.used("a/q")) == "configmaps=1,count/pods=0,pods=0,requests.cpu=0");
  ledger.close("a/q");
  CHECK_FALSE(ledger.has_quotas("a"));
}

TEST_CASE("resource quota: a pod whose grace period has passed counts only for count/pods") {
  auto pod = std::make_shared<api::Pod>();
  pod->metadata.deletionTimestamp = "2026-01-01T00:00:30Z";
  pod->metadata.deletionGracePeriodSeconds = 30;
  auto at = [&](const char* time) {
    return api::amounts_text(api::quota_item_of_pod(pod, *api::parse_time(time)).usage);
  };
  CHECK(at("2026-01-01T00:01:00Z") == "count/pods=1,pods=1");
  CHECK(at("2026-01-01T00:01:01Z") == "count/pods=1");
}

TEST_CASE("resource quota: the status patch, and when none is needed") {
  api::ResourceQuota quota;
  quota.metadata.resourceVersion = "7";
  quota.spec.hard = {{"pods", "2"}};
  api::Amounts used{{"pods", api::Quantity::from_value(1)}};
  CHECK(status_patch(quota, used).value() ==
        json::parse(R"({"metadata":{"resourceVersion":"7"},"status":{"hard":{"pods":"2"},"used":{"pods":"1"}}})"));
  quota.status.hard = {{"pods", "2000m"}};
  quota.status.used = {{"pods", "1"}};
  CHECK_FALSE(status_patch(quota, used));
  quota.status.used = {{"pods", "1"}, {"cpu", "1"}};
  CHECK(status_patch(quota, used).value()["status"]["used"] == json::parse(R"({"pods":"1","cpu":null})"));
}

TEST_CASE("resource quota: a new quota counts existing objects, and its status follows changes of its spec") {
  Quotas world;
  world.make_pod("old");
  world.make_map("m");
  world.make_quota(R"({"pods":"3","requests.cpu":"1","configmaps":"10","count/replicasets.apps":"4","services":"5"})");
  world.run_for(1s);
  CHECK(
      world.status()["hard"] ==
      json::parse(R"({"pods":"3","requests.cpu":"1","configmaps":"10","count/replicasets.apps":"4","services":"5"})"));
  auto used = world.used();
  CHECK(used["pods"] == "1");
  CHECK(used["requests.cpu"] == "100m");
  CHECK(used["configmaps"] == "1");
  CHECK(used["count/replicasets.apps"] == "0");
  CHECK(used["services"] == "1");  // the service `kubernetes` of the API server
  world.run(world.admin.patch(kQuotas, "default", "q", client::PatchType::kMerge,
                              R"({"spec":{"hard":{"pods":"4","services":null}}})", client::Cause()));
  world.run_for(1s);
  CHECK(world.status()["hard"]["pods"] == "4");
  CHECK_FALSE(world.status()["hard"].contains("services"));
  CHECK_FALSE(world.used().contains("services"));
}

TEST_CASE("resource quota: usage is released when objects are deleted or pods end") {
  Quotas world;
  world.make_quota(R"({"pods":"2","configmaps":"1"})");
  world.run_for(1s);
  world.make_pod("a");
  world.make_pod("b");
  world.make_map("m");
  CHECK(world.used() == json::parse(R"({"pods":"2","configmaps":"1"})"));
  json third = json::parse(R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"c"},
    "spec":{"containers":[{"name":"c","image":"nginx"}]}})");
  auto create = [&] { return world.try_run(world.admin.create(api::kPods, "default", third.dump(), client::Cause())); };
  CHECK(create().error().code() == 403);
  world.remove(api::kPods, "a");
  world.remove(api::kConfigMaps, "m");
  world.run_for(1s);
  CHECK(world.used() == json::parse(R"({"pods":"1","configmaps":"0"})"));
  CHECK(create().has_value());
  world.run(world.admin.patch(api::kPods, "default", "b", client::PatchType::kMerge,
                              R"({"status":{"phase":"Succeeded"}})", client::Cause(), "status"));
  world.run_for(1s);
  CHECK(world.used()["pods"] == "1");
}

TEST_CASE("resource quota: claims use storage, in total and of their class, and use more when they grow") {
  Quotas world;
  world.run(world.admin.create(api::Resource{"storage.k8s.io", "v1", "storageclasses", "StorageClass", false}, "",
                               R"({"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"fast"},
                                 "provisioner":"disks.example.com","allowVolumeExpansion":true})",
                               client::Cause()));
  world.make_quota(R"({"persistentvolumeclaims":"3","requests.storage":"5Gi",
    "fast.storageclass.storage.k8s.io/requests.storage":"4Gi",
    "fast.storageclass.storage.k8s.io/persistentvolumeclaims":"2"})");
  world.run_for(1s);
  auto claim = [&](const char* name, const char* class_, const char* size) {
    auto body = json::parse(R"({"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{},
      "spec":{"accessModes":["ReadWriteOnce"]}})");
    body["metadata"]["name"] = name;
    body["spec"]["storageClassName"] = class_;
    body["spec"]["resources"]["requests"]["storage"] = size;
    return world.try_run(world.admin.create(api::kPersistentVolumeClaims, "default", body.dump(), client::Cause()));
  };
  CHECK(claim("a", "fast", "2Gi").has_value());
  CHECK(claim("b", "", "1Gi").has_value());
  CHECK(claim("c", "fast", "3Gi").error().message() ==
        "persistentvolumeclaims \"c\" is forbidden: exceeded quota: q, requested: "
        "fast.storageclass.storage.k8s.io/requests.storage=3Gi,requests.storage=3Gi, used: "
        "fast.storageclass.storage.k8s.io/requests.storage=2Gi,requests.storage=3Gi, limited: "
        "fast.storageclass.storage.k8s.io/requests.storage=4Gi,requests.storage=5Gi");
  world.run_for(1s);
  CHECK(world.used() == json::parse(R"({"persistentvolumeclaims":"2","requests.storage":"3Gi",
    "fast.storageclass.storage.k8s.io/requests.storage":"2Gi",
    "fast.storageclass.storage.k8s.io/persistentvolumeclaims":"1"})"));
  world.run(world.admin.patch(api::kPersistentVolumeClaims, "default", "b", client::PatchType::kMerge,
                              R"({"status":{"phase":"Bound","allocatedResources":{"storage":"2Gi"}}})", client::Cause(),
                              "status"));
  world.run_for(1s);
  CHECK(world.used()["requests.storage"] == "4Gi");
}

TEST_CASE("resource quota: nothing is written while nothing changes, and a wrong count is corrected") {
  Quotas world;
  world.make_quota(R"({"pods":"5"})");
  world.run_for(1s);
  for (int i = 0; i < 3; ++i) world.make_pod("p" + std::to_string(i));
  world.run_for(2s);
  int writes = world.life->transport.writes;
  world.run_for(11min);
  CHECK(world.life->transport.writes == writes);
  world.run(world.admin.patch(kQuotas, "default", "q", client::PatchType::kMerge, R"({"status":{"used":{"pods":"0"}}})",
                              client::Cause(), "status"));
  world.run_for(1s);
  CHECK(world.used()["pods"] == "3");
}

// Pods are created in quick succession while others are deleted: the quota is never exceeded, and the final count is
// exact.
TEST_CASE("resource quota: the count is correct after many quick changes, in any order of tasks") {
  for (std::uint64_t shuffle = 1; shuffle <= 3; ++shuffle) {
    Quotas world(1, shuffle);
    world.make_quota(R"({"pods":"8"})");
    world.run_for(1s);
    int made = 0;
    for (int round = 0; round < 30; ++round) {
      json pod = json::parse(R"({"apiVersion":"v1","kind":"Pod","metadata":{},"spec":{
        "containers":[{"name":"c","image":"nginx"}]}})");
      pod["metadata"]["name"] = "p" + std::to_string(round);
      auto created = world.try_run(world.admin.create(api::kPods, "default", pod.dump(), client::Cause()));
      made += created ? 1 : 0;
      if (round % 3 == 2) {
        std::ignore = world.try_run(world.admin.remove(api::kPods, "default", "p" + std::to_string(round / 3),
                                                       R"({"gracePeriodSeconds":0})", client::Cause()));
      }
      client::ListOptions all;
      all.namespace_ = "default";
      CHECK(world.run(world.admin.list(api::kPods, all))["items"].size() <= 8);
      world.run_for(70ms);
    }
    world.run_for(2s);
    client::ListOptions all;
    all.namespace_ = "default";
    auto count = world.run(world.admin.list(api::kPods, all))["items"].size();
    CHECK(world.used()["pods"] == std::to_string(count));
    CHECK(made >= 8);
  }
}

// Kills the controller at each of its writes, before the write is sent or before its answer arrives. The next one must
// end up with the same counts.
TEST_CASE("resource quota: the counts are correct after the controller was killed at any write") {
  auto run_through = [](int last_write, bool dies_before, int* writes) {
    Quotas world;
    world.life->transport.last_write = last_write;
    world.life->transport.dies_before = dies_before;
    auto step = [&] {
      world.run_for(1s);
      if (!world.life->transport.is_dead) return;
      world.stop_manager();
      world.run_for(3s);
      world.start_manager();
      world.run_for(2s);
    };
    world.make_quota(R"({"pods":"5","configmaps":"5"})");
    step();
    world.make_pod("a");
    world.make_map("m");
    step();
    world.make_quota(R"({"pods":"7"})", "second");
    step();
    world.remove(api::kPods, "a");
    step();
    world.run_for(2s);
    *writes = world.life->transport.writes;
    return world.status().dump() + world.status("second").dump();
  };
  int writes = 0;
  auto expected = run_through(-1, true, &writes);
  CHECK(expected.find(R"("pods":"0")") != std::string::npos);
  REQUIRE(writes >= 4);
  for (int at : some_or_all(writes, 3)) {
    for (bool dies_before : {true, false}) {
      int ignored = 0;
      CHECK_MESSAGE(run_through(at, dies_before, &ignored) == expected, at, " ", dies_before);
    }
  }
}
