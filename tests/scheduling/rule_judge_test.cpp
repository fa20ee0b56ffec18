// Tests the rules for schedulers on written histories: what a scheduler may do with a stale view, and what it may not.
#include "features/scheduling/check/rule_judge.hpp"

#include "apiserver/storage/object_header.hpp"
#include "clusters/spec/object_reference.hpp"
#include "tests/scheduler/cluster_builder.hpp"

namespace kubeloop::simulator {
namespace {

struct JudgedHistory {
  using json = nlohmann::json;

  // Creates the pod or node, or changes it.
  void write(const std::string& name, const json& changes = json::object()) {
    json& object = objects[name];
    if (object.is_null()) object = name.starts_with("node") ? scheduler::node_json(name) : scheduler::pod_json(name);
    object.merge_patch(changes);
    commit(object, apiserver::Change::Kind::kPut);
  }
  void set(const std::string& name, const char* spec) { write(name, {{"spec", json::parse(spec)}}); }
  void add_pod(const std::string& name, const char* cpu, int priority = 0) {
    json changes = scheduler::asking(cpu, "");
    changes["spec"]["priority"] = priority;
    changes["metadata"]["labels"]["app"] = name;
    write(name, changes);
  }
  void bind(const std::string& pod, const char* node = "node-1") { write(pod, {{"spec", {{"nodeName", node}}}}); }
  void remove(const std::string& name) { commit(objects.at(name), apiserver::Change::Kind::kDelete); }
  void evict(const std::string& pod) {
    judge.note_request("DELETE", "/api/v1/namespaces/default/pods/" + pod);
    write(pod, {{"metadata", {{"deletionTimestamp", "2026-01-01T00:00:30Z"}}}});
  }
  // The violation's sentences, or "".
  std::string rest(const RuleChoice& choice = {}) {
    std::string text;
    for (const auto& line : judge.judge_rest(choice).value_or(RuleViolation()).lines) text += line + ". ";
    return text;
  }

  void commit(const json& object, apiserver::Change::Kind kind) {
    apiserver::Change change{.kind = kind};
    change.header = apiserver::make_header(*find_served_kind(object["kind"].get<std::string>()), object);
    change.object = api::Object::received(object.dump());
    judge.committed(change, Instant());
  }

  static constexpr const char* kTainted = R"({"taints": [{"key": "db", "effect": "NoSchedule"}]})";
  RuleJudge judge{{.names = {"default-scheduler"}, .is_kube_scheduler = true}};
  std::map<std::string, json> objects;
};

TEST_CASE_FIXTURE(JudgedHistory, "a scheduler may miss a taint until it has been at rest") {
  write("node-1");
  CHECK(rest().empty());
  set("node-1", kTainted);
  add_pod("early", "1");
  bind("early");
  CHECK(rest().empty());
  add_pod("late", "1");
  bind("late");
  CHECK(rest().contains("node-1 has the taint db:NoSchedule, which late does not tolerate"));
}

TEST_CASE_FIXTURE(JudgedHistory, "a new pod may overtake one that was created on a node before it") {
  write("node-1");
  write("pinned", scheduler::asking("3", "", "node-1"));
  add_pod("web", "3");
  bind("web");
  CHECK(rest().empty());
}

TEST_CASE_FIXTURE(JudgedHistory, "a scheduler always knows its own bindings") {
  write("node-1");
  for (const char* pod : {"a", "b"}) add_pod(pod, "3");
  for (const char* pod : {"a", "b"}) bind(pod);
  CHECK(rest().contains("b requests 3 of cpu, and node-1 has 4, of which its other pods request 3"));
}

TEST_CASE_FIXTURE(JudgedHistory, "an overcommitted node takes a pod that requests nothing, and a resize counts least") {
  write("node-1");
  add_pod("big", "3");
  bind("big");
  json resized = scheduler::asking("9", "");
  resized["status"]["containerStatuses"][0] = {{"name", "main"}, {"allocatedResources", {{"cpu", "3"}}}};
  write("big", resized);
  CHECK(rest().empty());
  add_pod("small", "1");
  CHECK(rest().empty());  // it may wait
  bind("small");          // and it may be bound
  write("node-1", {{"status", {{"allocatable", {{"cpu", "1"}}}}}});
  CHECK(rest().empty());
  write("free");
  bind("free");
  CHECK(rest().empty());
}

TEST_CASE_FIXTURE(JudgedHistory, "bindings may arrive in another order than their decisions") {
  for (const char* node : {"node-1", "node-2"}) write(node, {{"metadata", {{"labels", {{"host", node}}}}}});
  add_pod("db", "1");
  set("web", R"({"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
      {"topologyKey": "host", "labelSelector": {"matchLabels": {"app": "db"}}}]}}})");
  bind("web");
  SUBCASE("beside it") {
    bind("db");
    CHECK(rest().empty());
  }
  SUBCASE("elsewhere") {
    bind("db", "node-2");
    CHECK(rest().contains("the affinity of web needs a pod with app=db"));
  }
}

TEST_CASE_FIXTURE(JudgedHistory, "a waiting pod is told with the change that has made room") {
  set("node-1", kTainted);
  add_pod("web", "1");
  CHECK(rest().empty());
  set("node-1", R"({"taints": null})");
  CHECK(rest().contains("does not tolerate. Then the taints of node-1 change. At rest, web fits on node-1"));
  CHECK(rest({.skipped = {kNothingWaits}}).empty());
}

TEST_CASE_FIXTURE(JudgedHistory, "a retry that kube-scheduler is known to miss fails only on request") {
  write("node-1", {{"metadata", {{"labels", {{"host", "1"}}}}}});
  set("loner", R"({"nodeName": "node-1", "affinity": {"podAntiAffinity": {
      "requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "host", "labelSelector": {}}]}}})");
  CHECK(rest().empty());
  SUBCASE("the pod comes first") { add_pod("web", "1"); }
  SUBCASE("it may overtake the deletion") {}
  remove("loner");
  if (!objects.contains("web")) add_pod("web", "1");
  CHECK(rest().empty());
  CHECK(judge.reach().known_bugs.size() == 1);
  CHECK(rest({.fails_on_known_bugs = true}).contains("kubernetes#134393"));
}

TEST_CASE_FIXTURE(JudgedHistory, "a victim must be less important, needed, and enough") {
  write("node-1");
  for (const char* pod : {"a", "b"}) {
    add_pod(pod, "2");
    bind(pod);
  }
  CHECK(rest().empty());
  const auto preempt = [this](const char* cpu, int priority, std::initializer_list<const char*> victims) {
    add_pod("high", cpu, priority);
    for (const char* victim : victims) evict(victim);
    return rest({.skipped = {kNothingWaits}});
  };
  SUBCASE("justified") { CHECK(preempt("3", 1, {"a", "b"}).empty()); }
  SUBCASE("equal") { CHECK(preempt("2", 0, {"a"}).contains("No waiting pod has a priority above")); }
  SUBCASE("too many") { CHECK(preempt("2", 1, {"a", "b"}).contains("high fits there beside it")); }
  SUBCASE("too few") { CHECK(preempt("3", 1, {"a"}).contains("high still does not fit")); }
  SUBCASE("no need") { CHECK(preempt("0", 1, {"a"}).contains("high fits on node-1 without that")); }
}

}  // namespace
}  // namespace kubeloop::simulator
