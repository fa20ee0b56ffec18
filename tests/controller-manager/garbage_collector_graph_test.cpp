// Tests the garbage collector: its graph of owners and dependents, its decisions about what to delete, and how it reads
// the API server's discovery documents. Source: Kubernetes' graph_builder.go and garbagecollector.go.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "controller-manager/controllers/garbage-collector/graph.hpp"
#include "controller-manager/controllers/garbage-collector/plan.hpp"
#include "controller-manager/framework/discovery.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

using Strings = std::vector<std::string>;

ObjectIdentity identity(const std::string& uid, const std::string& namespace_ = "ns", std::string kind = "ConfigMap") {
  ObjectIdentity result;
  result.api_version = "v1";
  result.kind = std::move(kind);
  result.namespace_ = namespace_;
  result.name = "name-" + uid;
  result.uid = uid;
  return result;
}

api::OwnerReference owner(const std::string& uid, bool is_blocking = false) {
  api::OwnerReference result;
  result.apiVersion = "v1";
  result.kind = "ConfigMap";
  result.name = "name-" + uid;
  result.uid = uid;
  result.blockOwnerDeletion = is_blocking;
  return result;
}

api::ObjectMeta object(const ObjectIdentity& identity, std::vector<api::OwnerReference> owners = {},
                       Strings finalizers = {}, bool is_deleted = false) {
  api::ObjectMeta result;
  result.name = identity.name;
  result.namespace_ = identity.namespace_;
  result.uid = identity.uid;
  result.ownerReferences = std::move(owners);
  result.finalizers = std::move(finalizers);
  if (is_deleted) result.deletionTimestamp = "2026-01-01T00:00:00Z";
  return result;
}

// A graph with the last known state of each object, which an informer would pass to it.
struct GraphWorld {
  Graph graph;
  std::map<std::string, api::ObjectMeta> seen;

  GraphWork put(const ObjectIdentity& id, std::vector<api::OwnerReference> owners = {}, Strings finalizers = {},
                bool is_deleted = false) {
    auto after = object(id, std::move(owners), std::move(finalizers), is_deleted);
    auto it = seen.find(id.uid);
    auto before = it == seen.end() ? std::optional<api::ObjectMeta>() : it->second;
    seen[id.uid] = after;
    return graph.observe(id, before ? &*before : nullptr, after);
  }
  GraphWork erase(const ObjectIdentity& id) {
    seen.erase(id.uid);
    return graph.forget(id);
  }
};

OwnerFinding finding(std::string uid, OwnerState state) {
  OwnerFinding result;
  result.uid = std::move(uid);
  result.state = state;
  return result;
}

}  // namespace

TEST_CASE("an owner that no informer has delivered is a virtual node and is checked, until it is observed") {
  GraphWorld world;
  CHECK(world.put(identity("child"), {owner("parent")}).to_delete == Strings{"parent"});
  const auto* parent = world.graph.find("parent");
  REQUIRE(parent);
  CHECK(parent->is_virtual);
  CHECK(parent->dependents.size() == 1);
  CHECK(world.put(identity("parent")).to_delete.empty());
  CHECK_FALSE(world.graph.find("parent")->is_virtual);
  // A second dependent of a known owner causes no work.
  CHECK(world.put(identity("other"), {owner("parent")}).to_delete.empty());
  CHECK(world.graph.find("parent")->dependents.size() == 2);
}

TEST_CASE("when an owner is deleted, it is remembered as absent and its dependents are checked in order of name") {
  GraphWorld world;
  world.put(identity("parent"));
  for (std::string uid : {"c", "a", "b"}) world.put(identity(uid), {owner("parent")});
  CHECK_FALSE(world.graph.absent_owners().contains(identity("parent")));
  CHECK(world.erase(identity("parent")).to_delete == Strings{"a", "b", "c"});
  CHECK(world.graph.absent_owners().contains(identity("parent")));
  CHECK(world.graph.find("parent") == nullptr);
  // A deleted object without dependents is not remembered.
  CHECK(world.erase(identity("a")).to_delete.empty());
  CHECK_FALSE(world.graph.absent_owners().contains(identity("a")));
}

TEST_CASE("a virtual owner that does not exist in the hub has the same effect") {
  GraphWorld world;
  world.put(identity("child"), {owner("parent")});
  CHECK(world.graph.confirm_absent(identity("parent")).to_delete == Strings{"child"});
  CHECK(world.graph.find("parent") == nullptr);
  CHECK(world.graph.absent_owners().contains(identity("parent")));
}

TEST_CASE(
    "foreground deletion: the owner and all dependents are checked once, the owner again when nothing blocks it") {
  GraphWorld world;
  world.put(identity("parent"));
  world.put(identity("a"), {owner("parent", true)});
  world.put(identity("b"), {owner("parent", false)});
  world.put(identity("c"), {owner("parent", true)});
  CHECK(world.graph.find("parent")->blocking == 2);
  auto work = world.put(identity("parent"), {}, {kForegroundFinalizer}, true);
  CHECK(work.to_delete == Strings{"a", "b", "c", "parent"});
  CHECK(world.graph.find("parent")->is_deleting_dependents);
  CHECK(world.erase(identity("b")).to_delete.empty());
  CHECK(world.erase(identity("a")).to_delete.empty());
  // A dependent that is added later is queued by itself.
  CHECK(world.put(identity("late"), {owner("parent", true)}).to_delete == Strings{"late"});
  CHECK(world.erase(identity("late")).to_delete.empty());
  SUBCASE("the last blocking dependent is deleted") {
    CHECK(world.erase(identity("c")).to_delete == Strings{"parent"});
  }
  SUBCASE("the last blocking dependent loses its reference") {
    CHECK(world.put(identity("c")).to_delete == Strings{"parent"});
  }
  SUBCASE("the last blocking dependent no longer blocks") {
    CHECK(world.put(identity("c"), {owner("parent", false)}).to_delete == Strings{"parent"});
  }
  if (const auto* parent = world.graph.find("parent")) CHECK(parent->blocking == 0);
}

TEST_CASE("a deletion policy starts once: with the deletion, or when its finalizer is added later") {
  GraphWorld world;
  world.put(identity("a"));
  CHECK(world.put(identity("a"), {}, {kOrphanFinalizer}, false).to_orphan.empty());
  CHECK(world.put(identity("a"), {}, {kOrphanFinalizer}, true).to_orphan == Strings{"a"});
  CHECK(world.put(identity("a"), {}, {kOrphanFinalizer, "x/y"}, true).to_orphan.empty());
  world.put(identity("b"), {}, {"x/y"}, true);
  CHECK(world.put(identity("b"), {}, {"x/y", kForegroundFinalizer}, true).to_delete == Strings{"b"});
  CHECK(world.put(identity("b"), {}, {kForegroundFinalizer}, true).to_delete.empty());
  // After a restart, objects whose deletion has already begun are reported as new.
  CHECK(world.put(identity("c"), {}, {kForegroundFinalizer}, true).to_delete == Strings{"c"});
  CHECK(world.put(identity("d"), {}, {kOrphanFinalizer}, true).to_orphan == Strings{"d"});
}

TEST_CASE("an owner in another namespace: the reference is reported and the dependent checked, in either order") {
  GraphWorld world;
  GraphWork work;
  SUBCASE("owner first") {
    world.put(identity("parent", "one"));
    work = world.put(identity("child", "two"), {owner("parent")});
    CHECK(work.to_delete == Strings{"child"});
  }
  SUBCASE("dependent first") {
    CHECK(world.put(identity("child", "two"), {owner("parent")}).to_delete == Strings{"parent"});
    work = world.put(identity("parent", "one"));
    CHECK(work.to_delete == Strings{"child"});
  }
  SUBCASE("a cluster-scoped dependent") {
    world.put(identity("parent", "one"));
    work = world.put(identity("child", ""), {owner("parent")});
    CHECK(work.to_delete == Strings{"child"});
  }
  REQUIRE(work.invalid.size() == 1);
  CHECK(work.invalid[0].dependent.uid == "child");
  CHECK(work.invalid[0].owner.namespace_ == work.invalid[0].dependent.namespace_);
  CHECK(work.invalid[0].owner.text() == fmt::format("[v1/ConfigMap, namespace: {}, name: name-parent, uid: parent]",
                                                    work.invalid[0].dependent.namespace_));
}

TEST_CASE("a cluster-scoped owner may be referenced from any namespace") {
  GraphWorld world;
  auto node = identity("node", "", "Node");
  auto reference = owner("node");
  reference.kind = "Node";
  CHECK(world.put(identity("lease", "kube-node-lease"), {reference}).to_delete == Strings{"node"});
  auto work = world.put(node);
  CHECK(work.to_delete.empty());
  CHECK(work.invalid.empty());
  CHECK(world.put(identity("pod", "default"), {reference}).to_delete.empty());
}

TEST_CASE("if dependents reference a virtual owner with different coordinates, one set is tried after the other") {
  GraphWorld world;
  world.put(identity("in-one", "one"), {owner("parent")});
  // The second reference does not match the virtual owner, so its dependent is checked.
  CHECK(world.put(identity("in-two", "two"), {owner("parent")}).to_delete == Strings{"in-two"});
  auto work = world.graph.confirm_absent(identity("parent", "one"));
  CHECK(work.to_delete == Strings{"in-one"});
  CHECK(work.to_delete_later == Strings{"parent"});
  REQUIRE(world.graph.find("parent"));
  CHECK(world.graph.find("parent")->identity.namespace_ == "two");
  CHECK(world.graph.absent_owners().contains(identity("parent", "one")));
  CHECK_FALSE(world.graph.absent_owners().contains(identity("parent", "two")));
  // The owner exists in the second namespace. The dependent in the first one has already been queued.
  CHECK(world.put(identity("parent", "two")).to_delete.empty());
  CHECK_FALSE(world.graph.find("parent")->is_virtual);
}

TEST_CASE("an observed object is not removed if no object exists at wrong coordinates of it") {
  GraphWorld world;
  world.put(identity("parent", "one"));
  world.put(identity("child", "two"), {owner("parent")});
  auto work = world.graph.confirm_absent(identity("parent", "two"));
  CHECK(work.to_delete == Strings{"child"});
  CHECK(world.graph.find("parent") != nullptr);
}

TEST_CASE("updates that do not affect the graph are skipped") {
  auto base = object(identity("a"), {owner("p")}, {"x/y"});
  auto other = base;
  other.labels["app"] = "web";
  other.resourceVersion = "7";
  CHECK(is_same_for_graph(base, other));
  other.ownerReferences[0].blockOwnerDeletion = true;
  CHECK_FALSE(is_same_for_graph(base, other));
  CHECK_FALSE(is_same_for_graph(base, object(identity("a"), {owner("p")}, {"x/y"}, true)));
  CHECK_FALSE(is_same_for_graph(base, object(identity("a"), {owner("p")})));
  CHECK_FALSE(is_same_for_graph(base, object(identity("a"))));
}

TEST_CASE("10,000 dependents of one owner: each of them is checked once, the owner twice") {
  GraphWorld world;
  constexpr int kCount = 10'000;
  std::size_t checks = world.put(identity("parent")).to_delete.size();
  for (int i = 0; i < kCount; ++i)
    checks += world.put(identity(fmt::format("pod-{}", i)), {owner("parent", true)}).to_delete.size();
  CHECK(checks == 0);
  checks += world.put(identity("parent"), {}, {kForegroundFinalizer}, true).to_delete.size();
  CHECK(checks == kCount + 1);
  // Each dependent gets a deletionTimestamp and is then removed.
  for (int i = 0; i < kCount; ++i) {
    auto id = identity(fmt::format("pod-{}", i));
    checks += world.put(id, {owner("parent", true)}, {}, true).to_delete.size();
    checks += world.erase(id).to_delete.size();
  }
  CHECK(checks == kCount + 2);
  CHECK(world.graph.size() == 1);
}

TEST_CASE("AbsentOwners keeps the 500 most recently used owners") {
  AbsentOwners absent;
  for (int i = 0; i < 500; ++i) absent.add(identity(fmt::format("{}", i)));
  CHECK(absent.contains(identity("0")));  // used: now 1 is the oldest
  absent.add(identity("new"));
  CHECK(absent.contains(identity("0")));
  CHECK_FALSE(absent.contains(identity("1")));
  CHECK(absent.contains(identity("2")));
}

TEST_CASE("what the collector does with an object depends on the state of its owners") {
  using Kind = CollectPlan::Kind;
  auto live = object(identity("a"), {owner("p")});
  auto solid = finding("s", OwnerState::kSolid);
  auto dangling = finding("d", OwnerState::kDangling);
  auto waiting = finding("w", OwnerState::kWaiting);
  struct Row {
    std::vector<OwnerFinding> owners;
    bool has_dependents;
    bool has_deleting;
    Kind kind;
    Strings released;
    std::string policy;
    bool unblocks;
  };
  std::vector<Row> rows = {
      {{}, false, false, Kind::kKeep, {}, "", false},
      {{solid}, true, false, Kind::kKeep, {}, "", false},
      {{solid, dangling}, false, false, Kind::kRelease, {"d"}, "", false},
      {{waiting, solid, dangling}, true, true, Kind::kRelease, {"d", "w"}, "", false},
      {{dangling}, true, false, Kind::kDelete, {}, "Background", false},
      {{waiting}, false, false, Kind::kDelete, {}, "Background", false},
      {{waiting}, true, false, Kind::kDelete, {}, "Foreground", false},
      {{waiting, dangling}, true, true, Kind::kDelete, {}, "Foreground", true},
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    CAPTURE(i);
    auto plan = plan_collection(live, rows[i].owners, rows[i].has_dependents, rows[i].has_deleting);
    CHECK(plan.kind == rows[i].kind);
    CHECK(plan.released == rows[i].released);
    CHECK(plan.policy == rows[i].policy);
    CHECK(plan.unblocks_first == rows[i].unblocks);
  }
  // An existing finalizer determines the propagation policy.
  live.finalizers = {"x/y", kOrphanFinalizer};
  CHECK(plan_collection(live, {dangling}, true, false).policy == "Orphan");
  live.finalizers = {kForegroundFinalizer};
  CHECK(plan_collection(live, {dangling}, false, false).policy == "Foreground");
}

TEST_CASE("the patches for owner references and finalizers") {
  auto live = object(identity("a"), {owner("p", true), owner("q")}, {"x/y", kForegroundFinalizer});
  live.ownerReferences[1].controller = true;
  live.resourceVersion = "42";
  auto release = release_patch(live, {"p"});
  CHECK(json::parse(release.strategic) ==
        json::parse(R"({"metadata":{"uid":"a","ownerReferences":[{"$patch":"delete","uid":"p"}]}})"));
  CHECK(json::parse(release.merge) == json::parse(R"({"metadata":{"uid":"a","resourceVersion":"42","ownerReferences":[
          {"apiVersion":"v1","kind":"ConfigMap","name":"name-q","uid":"q","controller":true}]}})"));
  auto unblock = json::parse(unblock_patch(live).strategic);
  CHECK(
      unblock["metadata"]["ownerReferences"] ==
      json::parse(R"([{"apiVersion":"v1","kind":"ConfigMap","name":"name-p","uid":"p","blockOwnerDeletion":false}])"));
  CHECK(json::parse(finalizer_patch(live, kForegroundFinalizer)) ==
        json::parse(R"({"metadata":{"uid":"a","resourceVersion":"42","finalizers":["x/y"]}})"));
  CHECK(finalizer_patch(live, kOrphanFinalizer).empty());
  live.finalizers = {kOrphanFinalizer};
  CHECK(json::parse(finalizer_patch(live, kOrphanFinalizer))["metadata"]["finalizers"].is_null());
}

TEST_CASE("discovery: preferred versions, scopes, verbs, and unavailable versions") {
  ServedKinds kinds;
  std::string text = R"({"kind":"APIGroupDiscoveryList","apiVersion":"apidiscovery.k8s.io/v2","items":[
    {"metadata":{"name":"x.io"},"versions":[
      {"version":"v1","freshness":"Current","resources":[
        {"resource":"foos","responseKind":{"group":"x.io","version":"v1","kind":"Foo"},"scope":"Namespaced",
         "verbs":["delete","list"],"subresources":[{"subresource":"scale"}]}]},
      {"version":"v1beta1","freshness":"Current","resources":[
        {"resource":"foos","responseKind":{"group":"x.io","version":"v1beta1","kind":"Foo"},"scope":"Namespaced"},
        {"resource":"bars","responseKind":{"group":"x.io","version":"v1beta1","kind":"Bar"},"scope":"Cluster"}]},
      {"version":"v2","freshness":"Stale","resources":[]}]}]})";
  REQUIRE(read_discovery(text, kinds).has_value());
  REQUIRE(kinds.all.size() == 3);
  CHECK(kinds.failed == Strings{"x.io/v2"});
  const auto* foo = kinds.find("x.io/v1", "Foo");
  REQUIRE(foo);
  CHECK(foo->is_preferred);
  CHECK(foo->is_namespaced);
  CHECK(foo->supports("delete"));
  CHECK_FALSE(foo->supports("watch"));
  CHECK(foo->has_subresource("scale"));
  CHECK(foo->group_resource() == "foos.x.io");
  CHECK(foo->resource().path("a", "b", "scale") == "/apis/x.io/v1/namespaces/a/foos/b/scale");
  CHECK_FALSE(kinds.find("x.io/v1beta1", "Foo")->is_preferred);
  CHECK(kinds.find("x.io/v1beta1", "Bar")->is_preferred);
  CHECK_FALSE(kinds.find("x.io/v1beta1", "Bar")->is_namespaced);
  CHECK(kinds.find("x.io/v1", "Bar") == nullptr);
  CHECK_FALSE(read_discovery(R"({"kind":"APIVersions","versions":["v1"]})", kinds).has_value());
}
