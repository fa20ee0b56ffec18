// Tests what neither the recordings nor the scenarios show of the volume controllers and the small ones: rare paths,
// long waits, and that waiting objects cause no requests but their events. Source: Kubernetes' controllers.
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "tests/controller-manager/death_at_write.hpp"

namespace kubeloop::controller_manager {
namespace {

const std::string kVolumePath = "/api/v1/persistentvolumes/", kInDefault = "/api/v1/namespaces/default/",
                  kClaimPath = kInDefault + "persistentvolumeclaims/", kStoragePath = "/apis/storage.k8s.io/v1/",
                  kAutoscalerPath = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/";

// Objects are written in YAML, and the controllers get a second after each write.
struct YamlWorld : HubWorld {
  explicit YamlWorld(std::optional<std::uint64_t> shuffle = std::nullopt) : HubWorld(1, shuffle) {
    options.creates_service_accounts = true;
    start_manager();
    run_for(1s);
  }

  void send(const std::string& method, const std::string& path, const std::string& yaml = "{}") {
    const char* type = method == "PATCH" ? "application/merge-patch+json" : "application/json";
    run(admin.raw(method, path, type, api::parse_yaml(yaml, "body").value().at(0).value.dump(), 0));
    run_for(1s);
  }
  void make(const std::string& path, const std::string& name, const std::string& fields) {
    send("POST", path, fmt::format("{{metadata: {{name: {}}}, {}}}", name, fields));
  }
  void volume(const std::string& name, const std::string& spec) {
    make(kVolumePath, name, "spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], " + spec + "}");
  }
  void claim(const std::string& name, const std::string& spec = "") {
    make(kClaimPath, name, "spec: {resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce], " + spec + "}");
  }
  void add_kubelet() {
    add_node("n");
    send("PATCH", "/api/v1/nodes/n",
         "{metadata: {annotations: {volumes.kubernetes.io/controller-managed-attach-detach: 'true'}}}");
  }
  // "gone" if there is no such object.
  json at(const std::string& path, const char* pointer = "/status/phase") {
    const auto text = try_run(admin.raw("GET", path, "", "", 0));
    return text ? json::parse(*text).value(json::json_pointer(pointer), json()) : json("gone");
  }
  int times_told(const std::string& about, const std::string& words) {
    int times = 0;
    for (const auto& [text, count] : events("default", about)) times += text.contains(words) ? count : 0;
    return times;
  }
  bool was_told(const std::string& about, const std::string& words) { return times_told(about, words) > 0; }
};

TEST_CASE("what each reclaim policy makes of a volume") {
  YamlWorld world;
  const char* rows[][3] = {{"a", "Retain, hostPath: {path: /tmp/a}", "Released"},
                           {"b", "Delete, hostPath: {path: /tmp/b}", "gone"},
                           {"c", "Delete, hostPath: {path: /home}", "Failed"},
                           {"d", "Delete, csi: {driver: example.com, volumeHandle: d}", "Released"},
                           {"e", "Recycle, csi: {driver: example.com, volumeHandle: e}", "Failed"},
                           {"f", "Recycle, nfs: {server: nas, path: /f}", "Available"}};
  for (const auto& [name, spec, phase] : rows) {
    world.volume(name, std::string("persistentVolumeReclaimPolicy: ") + spec);
    world.claim(name);
    CHECK(world.at(kVolumePath + name) == "Bound");
    world.send("DELETE", kClaimPath + name);
    CHECK(world.at(kVolumePath + name) == phase);
  }
}

TEST_CASE("a claim waits for a volume that fits, and is lost while that volume is gone") {
  YamlWorld world;
  world.claim("block", "volumeName: v, volumeMode: Block");
  world.claim("picky", "selector: {matchLabels: {tier: gold}}");
  world.volume("v", "hostPath: {path: /v}");
  CHECK(world.was_told("block", "VolumeMismatch Cannot bind to requested volume \"v\": incompatible volumeMode"));
  CHECK(world.at(kClaimPath + "picky") == "Pending");
  world.send("PATCH", kVolumePath + "v", "{metadata: {labels: {tier: gold}}}");
  world.send("DELETE", kVolumePath + "v");
  world.send("PATCH", kVolumePath + "v", "{metadata: {finalizers: null}}");
  CHECK(world.at(kClaimPath + "picky") == "Lost");
  world.volume("v", "hostPath: {path: /v}");
  CHECK(world.at(kClaimPath + "picky") == "Bound");
}

TEST_CASE("the default class comes with the first kubelet, and does not come back") {
  YamlWorld world;
  world.claim("data");
  CHECK(world.at(kClaimPath + "data") == "Pending");
  world.add_kubelet();
  CHECK(world.at(kClaimPath + "data") == "Bound");
  world.send("DELETE", kStoragePath + "storageclasses/standard");
  world.stop_manager();
  world.start_manager();
  world.run_for(1s);
  CHECK(world.at(kStoragePath + "storageclasses/standard") == "gone");
}

TEST_CASE("a disk grows when it is mounted, and stays on a failed node for six minutes") {
  YamlWorld world;
  world.add_kubelet();
  world.make(kStoragePath + "storageclasses", "disk", "provisioner: disk.kubeloop.dev, allowVolumeExpansion: true");
  world.claim("data", "storageClassName: disk");
  world.send("PATCH", kClaimPath + "data", "{spec: {resources: {requests: {storage: 2Gi}}}}");
  CHECK(world.at(kClaimPath + "data", "/status/conditions/0/type") == "FileSystemResizePending");
  world.add_pod("p", "n",
                HubWorld::json::parse(R"({"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]})"));
  world.run_for(1s);
  CHECK(world.at(kClaimPath + "data", "/status/capacity/storage") == "2Gi");
  world.set_ready("n", "False");
  world.send("DELETE", kInDefault + "pods/p", "{gracePeriodSeconds: 0}");
  world.run_for(5min);
  CHECK(world.at(kStoragePath + "volumeattachments", "/items").size() == 1);
  SUBCASE("the time is up") {
    world.run_for(1min);
  }
  SUBCASE("the node is out of service") {
    world.send("PATCH", "/api/v1/nodes/n",
               "{spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}");
  }
  CHECK(world.at(kStoragePath + "volumeattachments", "/items").empty());
}

TEST_CASE("a node does not list a detached disk, wherever a new controller manager is killed") {
  std::uint64_t shuffle = 0;  // decides whether the node or the volume is looked at first
  const auto detach = [&shuffle](int last_write, bool dies_before, std::string* outcome) {
    YamlWorld world(shuffle);
    world.add_kubelet();
    world.make(kStoragePath + "storageclasses", "disk", "provisioner: disk.kubeloop.dev");
    world.claim("data", "storageClassName: disk");
    world.add_pod("p", "n",
                  HubWorld::json::parse(R"({"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]})"));
    world.run_for(1s);
    REQUIRE(world.at("/api/v1/nodes/n", "/status/volumesAttached").size() == 1);
    world.stop_manager();
    world.send("DELETE", kInDefault + "pods/p", "{gracePeriodSeconds: 0}");
    world.start_manager();
    DeathAtWrite death(world, last_write, dies_before, 100ms);
    death.step(10s);
    *outcome = fmt::format("{} attachments, {}", world.at(kStoragePath + "volumeattachments", "/items").size(),
                           world.at("/api/v1/nodes/n", "/status/volumesAttached").dump());
    return death.writes();
  };
  while (++shuffle <= 8) {
    CAPTURE(shuffle);
    check_every_death("0 attachments, null", 2, detach);
  }
}

TEST_CASE("a load balancer gets the address that it asks for when that is free") {
  YamlWorld world;
  world.add_kubelet();
  const char* address = "/status/loadBalancer/ingress/0/ip";
  world.make(kInDefault + "services", "a", "spec: {type: LoadBalancer, ports: [{port: 80}]}");
  world.make(kInDefault + "services", "b",
             "spec: {type: LoadBalancer, ports: [{port: 80}], loadBalancerIP: 172.18.240.1}");
  CHECK(world.at(kInDefault + "services/b", address).is_null());
  world.send("PATCH", kInDefault + "services/a", "{spec: {type: NodePort}}");
  CHECK(world.at(kInDefault + "services/b", address) == "172.18.240.1");
}

TEST_CASE("an autoscaler reads custom metrics, and only repeats its warning while they stay the same") {
  YamlWorld world;
  const std::string sets = "/apis/apps/v1/namespaces/default/replicasets/";
  world.add_node("n");
  world.add_pod("p", "n");
  world.send("PATCH", kInDefault + "pods/p",
             "{metadata: {labels: {a: b}, annotations: {metrics.kubeloop.dev/hits: '5'}}}");
  world.make(sets, "web",
             "spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: "
             "[{name: c, image: c}]}}}");
  world.send("PATCH", sets + "web", "{metadata: {annotations: {metrics.kubeloop.dev/hits: '30'}}}");
  world.make(kAutoscalerPath, "web", R"(spec: {maxReplicas: 9,
    scaleTargetRef: &web {apiVersion: apps/v1, kind: ReplicaSet, name: web}, metrics: [
    {type: Pods, pods: {metric: {name: hits}, target: &ten {type: AverageValue, averageValue: '10'}}},
    {type: Object, object: {metric: {name: hits, selector: {matchLabels: {x: z}}},
                            describedObject: *web, target: *ten}},
    {type: Pods, pods: {metric: {name: none}, target: *ten}}]})");
  world.run_for(1min);
  CHECK(world.at(sets + "web", "/spec/replicas") == 3);
  CHECK(world.at(kAutoscalerPath + "web", "/status/currentMetrics/0/pods/current/averageValue") == "5");
  CHECK(world.was_told("web", "the server could not find the metric none for pods"));
  const int writes = world.life->transport.writes, warnings = world.times_told("web", "FailedGetPodsMetric");
  world.run_for(2min);
  CHECK(world.life->transport.writes == writes);
  CHECK(world.times_told("web", "FailedGetPodsMetric") == warnings + 8);
}

TEST_CASE("the event of a waiting claim is repeated without a plan, within the spam filter, until it is bound") {
  YamlWorld world;
  world.claim("data", "storageClassName: fast");
  const auto plans = [&] {
    const std::string metrics = world.life->manager.metrics();
    const auto at = metrics.find("workqueue_adds_total{name=\"claims\"}");
    return metrics.substr(at, metrics.find('\n', at) - at);
  };
  const std::string plans_before = plans();
  int writes = 0;
  world.life->transport.intercepts = [&](const http::Request& request) {
    writes += request.method != "GET";
    return std::nullopt;
  };
  world.run_for(1min);
  CHECK(world.times_told("data", "ProvisioningFailed") == 5);
  world.run_for(69min);
  CHECK(world.times_told("data", "ProvisioningFailed") > 260);
  CHECK(writes <= 24 + 70 / 5);
  CHECK(plans() == plans_before);
  world.volume("v", "storageClassName: fast, hostPath: {path: /v}");
  writes = 0;
  world.run_for(20min);
  CHECK(writes == 0);
  world.stop_manager();
}

TEST_CASE("what Kubernetes retries still has its warning after two hours") {
  YamlWorld world;
  const std::string spec = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
  const std::string containers = "containers: [{name: c, image: c}]";
  world.add_kubelet();
  for (const char* name : {"first", "second"})
    world.make(kInDefault + "services", name,
               "spec: {type: LoadBalancer, ports: [{port: 80}], loadBalancerIP: 172.18.240.1}");
  world.claim("scratch-v");
  world.make(kInDefault + "pods", "scratch",
             "spec: {" + containers + ", volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: " + spec +
                 "}}}]}");
  world.make(kInDefault + "pods", "gpu",
             "spec: {" + containers + ", resourceClaims: [{name: a, resourceClaimTemplateName: none}]}");
  world.claim("picky", "selector: {matchLabels: {tier: gold}}");
  world.make(kAutoscalerPath, "aimless",
             "spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}");
  world.claim("data-db-0");
  world.send("PATCH", kClaimPath + "data-db-0", "{metadata: {finalizers: [example.com/hold]}}");
  world.send("DELETE", kClaimPath + "data-db-0");
  world.make("/apis/apps/v1/namespaces/default/statefulsets", "db",
             "spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {" + containers +
                 "}}, volumeClaimTemplates: [{metadata: {name: data}, spec: " + spec + "}]}");
  world.run_for(2h);
  CHECK(world.times_told("second", "SyncLoadBalancerFailed") > 20);
  CHECK(world.times_told("scratch", "FailedBinding") > 20);
  CHECK(world.times_told("gpu", "FailedResourceClaimCreation") > 20);
  CHECK(world.times_told("picky", "ProvisioningFailed") > 20);
  CHECK(world.times_told("aimless", "FailedGetScale") > 400);
  CHECK(world.times_told("db", "pvc data-db-0 is being deleted") > 20);
}

TEST_CASE("the active Jobs of a CronJob do not change its last schedule time") {
  const std::string path = "/apis/batch/v1/namespaces/default/cronjobs/";
  YamlWorld world;
  world.make(path, "tick", R"(spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {
    restartPolicy: Never, containers: [{name: main, image: app}]}}}}})");
  world.run_for(130s);
  REQUIRE(world.at(path + "tick", "/status/active").size() == 2);
  world.send("PATCH", path + "tick/status", "{status: {lastScheduleTime: '2025-12-31T23:59:00Z'}}");
  CHECK(world.at(path + "tick", "/status/lastScheduleTime") == "2025-12-31T23:59:00Z");
  CHECK(world.at(path + "tick", "/status/active").size() == 2);
}

TEST_CASE("a surge deletes an unavailable daemon pod on a node that takes no new one") {
  const std::string path = "/apis/apps/v1/namespaces/default/daemonsets/";
  YamlWorld world;
  world.add_node("open");
  world.add_node("reserved");
  world.make(path, "agent", R"(spec: {selector: {matchLabels: {app: agent}},
    updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}},
    template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: main, image: "app:1"}]}}})");
  world.send("PATCH", "/api/v1/nodes/reserved", "{spec: {taints: [{key: busy, effect: NoSchedule}]}}");
  REQUIRE(world.at(kInDefault + "pods", "/items").dump().contains("reserved"));
  world.send("PATCH", path + "agent", R"({spec: {template: {spec: {containers: [{name: main, image: "app:2"}]}}}})");
  CHECK_FALSE(world.at(kInDefault + "pods", "/items").dump().contains("reserved"));
}

TEST_CASE("a malformed certificate request fails, and is deleted an hour later") {
  YamlWorld world;
  const std::string path = "/apis/certificates.k8s.io/v1/certificatesigningrequests/";
  const auto pem =
      crypto::base64_encode("-----BEGIN CERTIFICATE REQUEST-----\nAAAA\n-----END CERTIFICATE REQUEST-----\n");
  for (const char* name : {"approved", "pending"})
    world.make(
        path, name,
        "spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [client auth], request: " + pem + "}");
  world.send("PATCH", path + "approved/approval", "{status: {conditions: [{type: Approved, status: 'True'}]}}");
  world.run_for(59min);
  CHECK(world.at(path + "approved", "/status/conditions/1/type") == "Failed");
  world.run_for(2min);
  CHECK(world.at(path + "approved") == "gone");
  CHECK(world.at(path + "pending", "/status/conditions").is_null());
}

TEST_CASE("while nothing changes, the controllers only renew their watches") {
  YamlWorld world;
  world.add_kubelet();
  world.claim("used");
  world.add_pod("p", "n",
                HubWorld::json::parse(R"({"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"used"}}]})"));
  world.send("DELETE", kClaimPath + "used");
  world.make(kInDefault + "resourcequotas", "quota", "spec: {hard: {pods: '5'}}");
  world.run_for(1min);
  std::string requests;
  world.life->transport.intercepts = [&](const http::Request& request) {
    if (!request.target.contains("watch=")) requests += request.method + " " + request.target + "\n";
    return std::nullopt;
  };
  world.run_for(20min);
  world.stop_manager();
  CHECK(requests == "");
}

TEST_CASE("a controller acts as its service account, and its queue has metrics") {
  YamlWorld world;
  std::string user;
  world.life->transport.intercepts = [&](const http::Request& request) {
    if (request.method == "PUT") user = request.headers.get("Impersonate-User");
    return std::nullopt;
  };
  world.volume("v", "hostPath: {path: /v}");
  CHECK(user == "system:serviceaccount:kube-system:persistent-volume-binder");
  CHECK(world.at("/api/v1/namespaces/kube-system/serviceaccounts/persistent-volume-binder") != "gone");
  // The volume was planned when it was created, and when it had become Available.
  CHECK(world.life->manager.metrics().contains("workqueue_work_duration_seconds_bucket{name=\"claims\",le=\"1\"} 2\n"));
  world.stop_manager();
}

}  // namespace

}  // namespace kubeloop::controller_manager
