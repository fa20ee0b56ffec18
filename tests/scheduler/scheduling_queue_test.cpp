// Tests the queue of pods that wait to be scheduled: priority, backoff, scheduling gates, and which events retry a
// pod. The rules are those of kube-scheduler's backend/queue.
#include "scheduler/scheduling_queue.hpp"

#include "tests/scheduler/cluster_builder.hpp"

using namespace kubeloop;
using namespace kubeloop::scheduler;
using namespace std::chrono_literals;

namespace {

Instant at(Duration since_start) {
  return Instant(since_start);
}

json with_priority(int priority) {
  return spec(R"({"priority": )" + std::to_string(priority) + "}");
}

struct QueueWorld {
  Profile profile = make_default_profile();
  SchedulingQueue queue{std::span(&profile, 1), QueueOptions(), Instant()};

  void add(const std::string& name, Duration now, const json& changes = json::object()) {
    queue.add(make_pod(name, changes), at(now), 1);
  }
  std::string pop_name() {
    auto pod = queue.pop();
    if (!pod) return "";
    queue.done(pod->pod->uid());
    return pod->pod->uid();
  }
  SchedulingQueue::PodPtr reject(Duration now, const std::set<std::string>& plugins) {
    auto pod = queue.pop();
    REQUIRE(pod);
    pod->unschedulable_plugins = plugins;
    queue.put_back(pod, at(now));
    return pod;
  }
  void move_all(const ClusterEvent& event, Duration now) { queue.move_all(event, at(now)); }
};

ClusterEvent node_added(const json& changes = json::object()) {
  ClusterEvent event;
  event.source = EventSource::kNode;
  event.actions = action::kAdd;
  event.node_after = make_node("new", changes);
  event.revision = 77;
  return event;
}
ClusterEvent node_changed(const json& before, const json& after) {
  ClusterEvent event;
  event.source = EventSource::kNode;
  event.node_before = make_node("n", before);
  event.node_after = make_node("n", after);
  event.actions = node_actions(*event.node_before, *event.node_after);
  return event;
}
ClusterEvent pod_deleted(const json& changes = json::object()) {
  ClusterEvent event;
  event.source = EventSource::kAssignedPod;
  event.actions = action::kDelete;
  event.pod_before = make_pod("gone", changes);
  return event;
}

const std::set<std::string> kFit = {"NodeResourcesFit"};

}  // namespace

TEST_CASE("the queue is ordered by priority, then by waiting time, then by arrival") {
  QueueWorld world;
  world.add("late-important", 3s, with_priority(10));
  world.add("late", 2s);
  world.add("early", 1s);
  world.add("same-a", 2s);
  std::string order;
  while (true) {
    auto name = world.pop_name();
    if (name.empty()) break;
    order += name + " ";
  }
  CHECK(order == "late-important early late same-a ");
}

TEST_CASE("the backoff doubles from 1 s to 10 s and is rounded to whole seconds") {
  QueueWorld world;
  QueuedPod pod;
  pod.timestamp = at(100s + 300ms);
  CHECK_FALSE(world.queue.is_backing_off(pod, pod.timestamp));
  const Duration expected[] = {101s, 102s, 104s, 108s, 110s, 110s};
  for (int count = 1; count <= 6; ++count) {
    CAPTURE(count);
    pod.unschedulable_count = count;
    CHECK(world.queue.backoff_expiry(pod).time_since_epoch() == expected[count - 1]);
  }
  pod.unschedulable_count = 1;
  CHECK(world.queue.is_backing_off(pod, at(101s + 999ms)));
  CHECK_FALSE(world.queue.is_backing_off(pod, at(102s)));
  // After consecutive errors, only their number determines the backoff.
  pod.unschedulable_count = 5;
  pod.consecutive_errors = 2;
  CHECK(world.queue.backoff_expiry(pod).time_since_epoch() == 102s);
}

TEST_CASE("a rejected pod waits for an event that the rejecting plugin considers worth a retry") {
  QueueWorld world;
  world.add("p", 0s, asking("2", ""));
  world.reject(1s, kFit);
  CHECK(world.queue.unschedulable_count() == 1);
  CHECK_FALSE(world.queue.pop());
  world.move_all(node_changed(json::object(), json::parse(R"({"metadata": {"labels": {"a": "b"}}})")), 2s);
  CHECK_FALSE(world.queue.pop());
  world.move_all(node_added(json::parse(R"({"status": {"allocatable": {"cpu": "1"}}})")), 2s);
  CHECK_FALSE(world.queue.pop());  // too small even without pods
  world.move_all(node_added(), 5s);
  auto pod = world.queue.pop();
  REQUIRE(pod);
  CHECK(pod->attempts == 2);
  CHECK(pod->cause_revision == 77);
}

TEST_CASE("a pod that is still backing off enters the backoff queue, and is popped early if no other pod is active") {
  QueueWorld world;
  world.add("p", 0s, asking("1", ""));
  world.reject(10s, kFit);
  world.move_all(pod_deleted(), 10s + 100ms);
  CHECK(world.queue.active_count() == 0);
  CHECK(world.queue.backoff_count() == 1);
  world.add("q", 10s + 200ms);
  CHECK(world.pop_name() == "q");
  CHECK(world.pop_name() == "p");
}

TEST_CASE("a pod whose attempt ended in an error waits until its backoff has expired") {
  QueueWorld world;
  world.add("p", 0s);
  world.reject(10s + 300ms, {});
  CHECK(world.queue.backoff_count() == 1);
  CHECK_FALSE(world.queue.pop());
  REQUIRE(world.queue.next_wakeup().has_value());
  CHECK(*world.queue.next_wakeup() == at(12s));
  world.queue.flush(at(11s + 999ms));
  CHECK_FALSE(world.queue.pop());
  world.queue.flush(at(12s));
  auto pod = world.queue.pop();
  REQUIRE(pod);
  CHECK(pod->consecutive_errors == 1);
  pod->unschedulable_plugins = kFit;
  world.queue.put_back(pod, at(13s));
  CHECK(pod->consecutive_errors == 0);
  CHECK(pod->unschedulable_count == 1);
}

TEST_CASE("an unschedulable pod is retried after five minutes even without an event") {
  QueueWorld world;
  world.add("p", 0s);
  world.reject(10s, kFit);
  // The pod was rejected at 10 s; 330 s is the first flush (every 30 s) more than 300 s later.
  CHECK(*world.queue.next_wakeup() == at(330s));
  world.queue.flush(at(315s));  // overdue by now, but not at the flush of 300 s
  CHECK_FALSE(world.queue.pop());
  world.queue.flush(at(330s));
  CHECK(world.pop_name() == "p");
  CHECK_FALSE(world.queue.next_wakeup().has_value());
}

TEST_CASE("events that arrive while a pod is in flight are evaluated when it is put back") {
  QueueWorld world;
  world.add("p", 0s, asking("1", ""));
  auto pod = world.queue.pop();
  world.move_all(pod_deleted(), 1s);
  CHECK(world.queue.recorded_event_count() == 1);
  pod->unschedulable_plugins = kFit;
  SUBCASE("the event makes a retry worthwhile") {
    world.queue.put_back(pod, at(1s));
    CHECK(world.queue.backoff_count() == 1);
  }
  SUBCASE("the rejecting plugin is not interested in the event") {
    pod->unschedulable_plugins = {"NodeName"};
    world.queue.put_back(pod, at(1s));
    CHECK(world.queue.unschedulable_count() == 1);
  }
  SUBCASE("a rejection with the status Pending skips the backoff") {
    pod->unschedulable_plugins.clear();
    pod->pending_plugins = kFit;
    world.queue.put_back(pod, at(1s));
    CHECK(world.queue.active_count() == 1);
  }
  CHECK(world.queue.recorded_event_count() == 0);
}

TEST_CASE("events are kept only while a pod is in flight that may have missed them") {
  QueueWorld world;
  world.add("a", 0s, with_priority(2));
  world.add("b", 0s, with_priority(1));
  auto first = world.queue.pop();
  world.move_all(pod_deleted(), 1s);
  auto second = world.queue.pop();
  world.move_all(pod_deleted(), 2s);
  CHECK(world.queue.recorded_event_count() == 2);
  world.queue.done("a");
  CHECK(world.queue.recorded_event_count() == 1);
  world.queue.done("b");
  CHECK(world.queue.recorded_event_count() == 0);
  world.move_all(pod_deleted(), 3s);
  CHECK(world.queue.recorded_event_count() == 0);
}

TEST_CASE("a gated pod enters the active queue only when its gates are removed") {
  QueueWorld world;
  const auto gated = spec(R"({"schedulingGates": [{"name": "g"}]})");
  world.add("p", 0s, gated);
  CHECK(world.queue.gated_count() == 1);
  CHECK(world.queue.unschedulable_count() == 0);
  CHECK_FALSE(world.queue.pop());
  world.move_all(node_added(), 1s);
  world.queue.flush(at(400s));
  CHECK_FALSE(world.queue.pop());
  CHECK_FALSE(world.queue.next_wakeup().has_value());
  world.queue.update(make_pod("p", gated), make_pod("p"), at(401s), 5);
  auto pod = world.queue.pop();
  REQUIRE(pod);
  CHECK(pod->attempts == 1);
  CHECK(pod->cause_revision == 5);
}

TEST_CASE("an update of a pod in the queue") {
  QueueWorld world;
  world.add("p", 0s, asking("2", ""));
  SUBCASE("active: the new version is scheduled") {
    world.queue.update(make_pod("p", asking("2", "")), make_pod("p", asking("1", "")), at(1s), 2);
    CHECK(world.queue.pop()->pod->requests.real.milli_cpu == 1000);
  }
  SUBCASE("unschedulable: smaller requests cause a retry, a new status does not") {
    world.reject(1s, kFit);
    json with_status = asking("2", "");
    with_status["status"]["conditions"] = json::parse(R"([{"type": "PodScheduled", "status": "False"}])");
    world.queue.update(make_pod("p", asking("2", "")), make_pod("p", with_status), at(5s), 2);
    CHECK_FALSE(world.queue.pop());
    world.queue.update(make_pod("p", with_status), make_pod("p", asking("1", "")), at(5s), 3);
    CHECK(world.queue.pop());
  }
  SUBCASE("in flight: the update is evaluated when the pod is put back") {
    auto pod = world.queue.pop();
    world.queue.update(make_pod("p", asking("2", "")), make_pod("p", asking("1", "")), at(1s), 2);
    pod->unschedulable_plugins = kFit;
    world.queue.put_back(pod, at(1s));
    CHECK(world.queue.backoff_count() == 1);
  }
  SUBCASE("deleted") {
    world.queue.remove("p");
    CHECK_FALSE(world.queue.contains("p"));
    CHECK_FALSE(world.queue.pop());
  }
}

TEST_CASE("queueing hints: which events cause a retry of a pod that a plugin has rejected") {
  const json cordoned = spec(R"({"unschedulable": true})");
  const json tainted = spec(R"({"taints": [{"key": "k", "effect": "NoSchedule"}]})");
  const json labelled = json::parse(R"({"metadata": {"labels": {"zone": "a"}}})");
  const json larger = json::parse(R"({"status": {"allocatable": {"cpu": "8"}}})");
  const json none = json::object();
  const json in_zone_a = spec(R"({"nodeSelector": {"zone": "a"}})");
  const json port = spec(R"({"containers": [{"name": "c", "ports": [{"hostPort": 80}]}]})");
  struct Row {
    const char* what;
    const char* plugin;
    json pod;
    ClusterEvent event;
    bool moves;
  };
  const Row rows[] = {
      {"uncordoned", "NodeUnschedulable", none, node_changed(cordoned, none), true},
      {"cordoned", "NodeUnschedulable", none, node_changed(none, cordoned), false},
      {"schedulable node added", "NodeUnschedulable", none, node_added(), true},
      {"cordoned node added", "NodeUnschedulable", none, node_added(cordoned), false},
      {"any node added", "NodeName", none, node_added(), true},
      {"pod deleted", "NodeName", none, pod_deleted(), false},
      {"taint removed", "TaintToleration", none, node_changed(tainted, none), true},
      {"taint added", "TaintToleration", none, node_changed(none, tainted), false},
      {"tainted node added", "TaintToleration", none, node_added(tainted), false},
      {"label added", "NodeAffinity", in_zone_a, node_changed(none, labelled), true},
      {"label unchanged", "NodeAffinity", in_zone_a, node_changed(labelled, larger), false},
      {"node with the label added", "NodeAffinity", in_zone_a, node_added(labelled), true},
      {"node without the label added", "NodeAffinity", in_zone_a, node_added(), false},
      {"port freed", "NodePorts", port, pod_deleted(port), true},
      {"pod without the port deleted", "NodePorts", port, pod_deleted(), false},
      {"resources released", "NodeResourcesFit", asking("1", ""), pod_deleted(), true},
      {"node has more cpu", "NodeResourcesFit", asking("6", ""), node_changed(none, larger), true},
      {"still not enough cpu", "NodeResourcesFit", asking("9", ""), node_changed(none, larger), false},
      {"more cpu, not memory", "NodeResourcesFit", asking("", "1Gi"), node_changed(none, larger), false},
      {"wildcard", "NodeName", none, ClusterEvent(), true},
  };
  for (const auto& row : rows) {
    CAPTURE(row.plugin);
    CAPTURE(row.what);
    QueueWorld world;
    world.add("p", 0s, row.pod);
    world.reject(1s, {row.plugin});
    world.move_all(row.event, 30s);
    CHECK(static_cast<bool>(world.queue.pop()) == row.moves);
  }
}

TEST_CASE("a volume that is reserved for a claim causes a retry of only the pods with that claim") {
  for (const auto& [reserved_for, retried] : {std::pair("", 2), {"default/b", 1}, {"default/other", 0}}) {
    QueueWorld world;
    for (const std::string name : {"a", "b"}) {
      const json volume = {{"name", "v"}, {"persistentVolumeClaim", {{"claimName", name}}}};
      world.add(name, 0s, spec(R"({"volumes": [)" + volume.dump() + "]}"));
      world.reject(1s, {"VolumeBinding"});
    }
    world.move_all({.source = EventSource::kVolume, .actions = action::kAdd, .reserved_for = reserved_for}, 30s);
    CHECK(world.queue.unschedulable_count() == 2 - retried);
  }
}

TEST_CASE("smaller requests of a bound pod cause a retry of pods that need the released resource") {
  QueueWorld world;
  world.add("p", 0s, asking("1", ""));
  world.reject(1s, kFit);
  ClusterEvent event;
  event.source = EventSource::kAssignedPod;
  event.pod_before = make_pod("u", asking("2", "1Gi", "n"));
  event.pod_after = make_pod("u", asking("2", "512Mi", "n"));
  event.actions = pod_actions(*event.pod_before, *event.pod_after);
  world.move_all(event, 20s);
  CHECK_FALSE(world.queue.pop());
  event.pod_after = make_pod("u", asking("1", "1Gi", "n"));
  world.move_all(event, 20s);
  CHECK(world.queue.pop());
}
