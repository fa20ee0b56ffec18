// Tests that no waiting pod is forgotten, in the rare situations that tests/differential/scheduler_queue draws.
#include "tests/scheduler/live_cluster.hpp"

namespace kubeloop::scheduler {
namespace {

// The pod "urgent" wants 3 of the 4 CPUs of n1, and is nominated there. Its victim, with 2 CPUs, never ends.
struct WaitingPreemptor : LiveCluster {
  WaitingPreemptor() {
    create("nodes/n1", json::object());
    create("pods/victim", asking("2", "", "n1"));
    json urgent = asking("3", "");
    urgent["metadata"]["labels"]["app"] = "db";
    urgent["spec"]["priorityClassName"] = "high";
    create("pods/urgent", urgent);
    restart_scheduler();
    REQUIRE(later("urgent", "status", "nominatedNodeName") == "n1");
  }

  std::string later(const std::string& pod, const char* part, const char* field) {
    run_for(15s);
    return json::parse(get("pods/" + pod))[part].value(field, "");
  }

  void resize_urgent(const std::string& cpu) { patch("pods/urgent/resize", asking(cpu, "")); }

  void add_full_node() {
    create("pods/other", asking("7", "", "n2"));
    create("nodes/n2", json::parse(R"({"status": {"allocatable": {"cpu": "8"}}})"));
    REQUIRE(later("urgent", "status", "nominatedNodeName") == "n1");
  }
};

}  // namespace

TEST_CASE_FIXTURE(WaitingPreemptor, "a pod that avoids a nominated pod is tried again when that pod's labels change") {
  create("pods/shy", spec(R"({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
    [{"topologyKey": "host", "labelSelector": {"matchLabels": {"app": "db"}}}]}}})"));
  CHECK(later("shy", "spec", "nodeName") == "");
  patch("pods/urgent", json::parse(R"({"metadata": {"labels": {"app": "web"}}})"));
  CHECK(later("shy", "spec", "nodeName") == "n1");
}

TEST_CASE_FIXTURE(WaitingPreemptor, "a pod gets the room that a nominated pod no longer asks for") {
  create("pods/small", asking("1", ""));
  CHECK(later("small", "spec", "nodeName") == "");
  resize_urgent("1");
  CHECK(later("small", "spec", "nodeName") == "n1");
}

TEST_CASE_FIXTURE(WaitingPreemptor, "a preemptor looks elsewhere when its node has become too small") {
  add_full_node();
  patch("nodes/n1/status", json::parse(R"({"status": {"allocatable": {"cpu": "2"}}})"));
  CHECK(later("urgent", "status", "nominatedNodeName") == "n2");
}

TEST_CASE_FIXTURE(WaitingPreemptor, "a preemptor looks elsewhere when it has become too large for its node") {
  add_full_node();
  resize_urgent("5");
  CHECK(later("urgent", "status", "nominatedNodeName") == "n2");
}

TEST_CASE_FIXTURE(WaitingPreemptor, "a preemptor looks elsewhere when its node is cordoned") {
  add_full_node();
  patch("nodes/n1", spec(R"({"unschedulable": true})"));
  CHECK(later("urgent", "status", "nominatedNodeName") == "n2");
}

TEST_CASE_FIXTURE(WaitingPreemptor, "a ReadWriteOncePod claim is free when the node of its pod is deleted") {
  remove("pods/urgent");
  create("persistentvolumes/v", spec(R"({"accessModes": ["ReadWriteOncePod"], "capacity": {"storage": "1Gi"},
    "csi": {"driver": "disks.example.com", "volumeHandle": "v"}})"));
  json claim = spec(R"({"accessModes": ["ReadWriteOncePod"], "volumeName": "v",
    "resources": {"requests": {"storage": "1Gi"}}})");
  claim["metadata"]["annotations"]["pv.kubernetes.io/bind-completed"] = "yes";
  create("persistentvolumeclaims/c", claim);
  create("nodes/n2", json::object());
  const json waiter = spec(R"({"volumes": [{"name": "c", "persistentVolumeClaim": {"claimName": "c"}}]})");
  json holder = waiter;
  holder["spec"]["nodeName"] = "n2";
  create("pods/holder", holder);
  create("pods/waiter", waiter);
  CHECK(later("waiter", "spec", "nodeName") == "");
  remove("nodes/n2");
  CHECK(later("waiter", "spec", "nodeName") == "n1");
}

}  // namespace kubeloop::scheduler
