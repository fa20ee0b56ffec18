// Tests the decisions of the small controllers: taint eviction, node IPAM, pod garbage collector, root CA publisher,
// default service account and TTL; also the flag --controllers and the hash of pod templates. Source: Kubernetes'
// controllers of the same names.
#include <doctest/doctest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "controller-manager/controllers/node-ipam/plan.hpp"
#include "controller-manager/controllers/pod-garbage-collector/reconciler.hpp"
#include "controller-manager/controllers/root-ca-publisher/reconciler.hpp"
#include "controller-manager/controllers/serviceaccount/reconciler.hpp"
#include "controller-manager/controllers/taint-eviction/reconciler.hpp"
#include "controller-manager/controllers/ttl/reconciler.hpp"
#include "controller-manager/framework/controller.hpp"
#include "controller-manager/framework/template_hash.hpp"
#include "libs/api/flags/real_flag_table.hpp"
#include "libs/base/text.hpp"
#include "tests/support/command.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

api::Taint no_execute_taint(std::string key, std::string value = "") {
  api::Taint result;
  result.key = std::move(key);
  result.value = std::move(value);
  result.effect = "NoExecute";
  return result;
}

api::Toleration toleration(std::string key, std::string op, std::string value = "", std::string effect = "",
                           std::optional<std::int64_t> seconds = std::nullopt) {
  api::Toleration result;
  result.key = std::move(key);
  result.operator_ = std::move(op);
  result.value = std::move(value);
  result.effect = std::move(effect);
  result.tolerationSeconds = seconds;
  return result;
}

std::shared_ptr<api::Pod> pod_on_node(std::string node, std::string phase = "Running", bool is_terminating = false,
                                      std::string created = "2026-01-01T00:00:00Z", std::string reason = "") {
  auto result = std::make_shared<api::Pod>();
  result->spec.nodeName = std::move(node);
  result->status.phase = std::move(phase);
  result->status.reason = std::move(reason);
  result->metadata.creationTimestamp = std::move(created);
  if (is_terminating) result->metadata.deletionTimestamp = "2026-01-01T00:00:30Z";
  return result;
}

using Strings = std::vector<std::string>;

}  // namespace

TEST_CASE("when a pod is evicted because of NoExecute taints") {
  using Kind = EvictionVerdict::Kind;
  struct Row {
    std::vector<api::Taint> taints;
    std::vector<api::Toleration> tolerations;
    Kind kind;
    Duration after;
  };
  std::vector<Row> rows = {
      {{no_execute_taint("a")}, {}, Kind::kNow, 0s},
      {{no_execute_taint("a")}, {toleration("a", "Exists")}, Kind::kNever, 0s},
      {{no_execute_taint("a")}, {toleration("a", "Exists", "", "NoExecute", 300)}, Kind::kLater, 300s},
      {{no_execute_taint("a")}, {toleration("a", "Exists", "", "NoExecute", 0)}, Kind::kNow, 0s},
      {{no_execute_taint("a")}, {toleration("a", "Exists", "", "NoExecute", -5)}, Kind::kNow, 0s},
      {{no_execute_taint("a"), no_execute_taint("b")}, {toleration("a", "Exists", "", "", 300)}, Kind::kNow, 0s},
      {{no_execute_taint("a"), no_execute_taint("b")},
       {toleration("a", "Exists", "", "", 300), toleration("b", "Exists", "", "", 20)},
       Kind::kLater,
       20s},
      {{no_execute_taint("a"), no_execute_taint("b")},
       {toleration("a", "Exists", "", "", 300), toleration("b", "Exists")},
       Kind::kLater,
       300s},
      // A toleration that matches no taint does not shorten the time.
      {{no_execute_taint("a")},
       {toleration("a", "Exists", "", "", 300), toleration("b", "Exists", "", "", 1)},
       Kind::kLater,
       300s},
      // The first matching toleration is used.
      {{no_execute_taint("a")}, {toleration("a", "Exists"), toleration("a", "Exists", "", "", 1)}, Kind::kNever, 0s},
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    CAPTURE(i);
    auto verdict = plan_eviction(rows[i].taints, rows[i].tolerations);
    CHECK(verdict.kind == rows[i].kind);
    CHECK(verdict.after == rows[i].after);
  }
}

TEST_CASE("networks are parsed strictly") {
  CHECK(to_string(*parse_network("10.128.0.0/9")) == "10.128.0.0/9");
  CHECK(to_string(*parse_network("10.200.3.4/9")) == "10.128.0.0/9");
  CHECK(to_string(*parse_network("0.0.0.0/0")) == "0.0.0.0/0");
  CHECK(to_string(*parse_network("1.2.3.4/32")) == "1.2.3.4/32");
  CHECK(to_string(*parse_network("010.001.0.0/016")) == "10.1.0.0/16");
  for (auto bad : {"", "10.0.0.0", "10.0.0.0/", "10.0.0.0/33", "256.0.0.0/8", "10.0.0/8", "10.0.0.0.0/8", "10.0.0.0/8x",
                   "::/64", "-1.0.0.0/8", "0.0.0.0/-0"}) {
    CAPTURE(bad);
    CHECK_FALSE(parse_network(bad).has_value());
  }
}

TEST_CASE("address ranges are allocated round robin, and never twice") {
  auto pool = CidrPool::make("10.128.0.0/9", 24);
  REQUIRE(pool.has_value());
  CHECK(to_string(*pool->allocate()) == "10.128.0.0/24");
  CHECK(to_string(*pool->allocate()) == "10.128.1.0/24");
  CHECK(pool->occupy(*parse_network("10.128.2.0/24")));
  CHECK(to_string(*pool->allocate()) == "10.128.3.0/24");
  pool->release(*parse_network("10.128.0.0/24"));
  CHECK(to_string(*pool->allocate()) == "10.128.4.0/24");  // a released range is reused only after a full round
  CHECK_FALSE(pool->occupy(*parse_network("10.0.0.0/9")));
  CHECK(pool->used() == 4);

  auto small = CidrPool::make("10.0.0.0/22", 24);
  CHECK(small->occupy(*parse_network("10.0.1.128/25")));  // occupies the whole range that it overlaps
  CHECK(to_string(*small->allocate()) == "10.0.0.0/24");
  CHECK(to_string(*small->allocate()) == "10.0.2.0/24");
  CHECK(to_string(*small->allocate()) == "10.0.3.0/24");
  CHECK_FALSE(small->allocate().has_value());
  small->release(*parse_network("10.0.2.0/24"));
  small->release(*parse_network("10.0.2.0/24"));
  CHECK(small->used() == 3);
  CHECK(to_string(*small->allocate()) == "10.0.2.0/24");

  CHECK_FALSE(CidrPool::make("10.0.0.0/25", 24).has_value());
  CHECK_FALSE(CidrPool::make("10.0.0.0/4", 24).has_value());
  CHECK_FALSE(CidrPool::make("nonsense", 24).has_value());
}

TEST_CASE("which pods the pod garbage collector deletes") {
  PodMap pods = {
      {"a/gone", pod_on_node("lost")},
      {"a/here", pod_on_node("n1")},
      {"a/unbound", pod_on_node("", "Pending", true)},
      {"a/waiting", pod_on_node("", "Pending")},
      {"a/leaving", pod_on_node("n1", "Running", true)},
      {"a/dead", pod_on_node("n2", "Running", true)},
  };
  auto ready = std::make_shared<api::Node>();
  api::Condition condition;
  condition.type = "Ready";
  condition.status = "True";
  ready->status.conditions = {condition};
  ready->spec.taints = {no_execute_taint("node.kubernetes.io/out-of-service")};
  auto dead = std::make_shared<api::Node>(*ready);
  dead->status.conditions[0].status = "Unknown";
  NodeMap nodes = {{"n1", ready}, {"n2", dead}};
  CHECK(unbound_terminating(pods) == Strings{"a/unbound"});
  CHECK(out_of_service(pods, nodes) == Strings{"a/dead"});
  CHECK(bound_to(pods, {"lost"}) == Strings{"a/gone"});

  auto missing = missing_nodes({}, pods, nodes, Instant(20s));
  CHECK(missing == MissingNodes{{"lost", Instant(20s)}});
  CHECK(missing_nodes(missing, pods, nodes, Instant(60s)) == MissingNodes{{"lost", Instant(20s)}});
  nodes["lost"] = ready;
  CHECK(missing_nodes(missing, pods, nodes, Instant(60s)).empty());
}

TEST_CASE("ended pods beyond the threshold: evicted ones first, then the oldest") {
  PodMap pods = {
      {"a/1", pod_on_node("n", "Succeeded", false, "2026-01-01T00:00:01Z")},
      {"a/2", pod_on_node("n", "Failed", false, "2026-01-01T00:00:09Z", "Evicted")},
      {"a/3", pod_on_node("n", "Failed", false, "2026-01-01T00:00:03Z")},
      {"a/4", pod_on_node("n", "Running", false, "2026-01-01T00:00:00Z")},
  };
  CHECK(surplus_ended(pods, 3).empty());
  CHECK(surplus_ended(pods, 2) == Strings{"a/2"});
  CHECK(surplus_ended(pods, 1) == Strings{"a/2", "a/1"});
  CHECK(surplus_ended(pods, 0).empty());  // 0 disables the limit
}

TEST_CASE("the root CA ConfigMap is created, corrected, and left unchanged if it is correct") {
  auto created = plan_root_ca("default", nullptr, "PEM").writes.at(0).at(0);
  CHECK(created.verb == Write::Verb::kCreate);
  auto body = created.body;
  CHECK(body["metadata"]["name"] == "kube-root-ca.crt");
  CHECK(body["data"] == json::parse(R"({"ca.crt":"PEM"})"));
  CHECK(body["metadata"]["annotations"]["kubernetes.io/description"].get<std::string>().size() > 10);

  api::ConfigMap map;
  map.metadata.annotations["kubernetes.io/description"] = "anything";
  map.data["ca.crt"] = "PEM";
  CHECK(plan_root_ca("default", &map, "PEM").writes.empty());
  map.data["more"] = "x";
  auto corrected = plan_root_ca("default", &map, "PEM2").writes.at(0).at(0);
  CHECK(corrected.verb == Write::Verb::kUpdate);
  CHECK(corrected.body == json::parse(R"({"data":{"ca.crt":"PEM2","more":null}})"));
  map.data = {{"ca.crt", "PEM"}};
  map.metadata.annotations.clear();
  CHECK(plan_root_ca("default", &map, "PEM").changes_anything());
}

TEST_CASE("only active namespaces get a default service account") {
  api::Namespace active;
  active.status.phase = "Active";
  api::Namespace leaving = active;
  leaving.status.phase = "Terminating";
  api::ServiceAccount account;
  CHECK(needs_default_account(&active, nullptr));
  CHECK_FALSE(needs_default_account(&active, &account));
  CHECK_FALSE(needs_default_account(&leaving, nullptr));
  CHECK_FALSE(needs_default_account(nullptr, nullptr));
}

TEST_CASE("the TTL rises with the number of nodes, in steps whose limits overlap") {
  struct Row {
    int nodes;
    const char* seconds;
  };
  std::size_t step = 0;
  for (const Row& row : {Row{1, "0"}, Row{100, "0"}, Row{101, "15"}, Row{90, "15"}, Row{89, "0"}, Row{5000, "300"},
                         Row{1800, "300"}, Row{1799, "60"}}) {
    CAPTURE(row.nodes);
    step = next_ttl_step(step, row.nodes);
    CHECK(ttl_seconds(step) == row.seconds);
  }
}

TEST_CASE("--controllers enables and disables controllers") {
  CHECK(is_enabled("a", {"*"}));
  CHECK_FALSE(is_enabled("a", {"*", "-a"}));
  CHECK(is_enabled("a", {"a"}));
  CHECK_FALSE(is_enabled("b", {"a"}));
  CHECK(is_enabled("b", {"-a", "*"}));
  CHECK(registrations().size() >= 6);
  CHECK(*parse_controllers("job") == Strings{"job-controller"});
  CHECK(*parse_controllers("*,-podgc,-job-controller") ==
        Strings{"*", "-pod-garbage-collector-controller", "-job-controller"});
  CHECK(parse_controllers("jobs").error().message() == "\"jobs\" is not in the list of known controllers");
}

TEST_CASE("no controller that exists is dropped from --controllers as a missing one") {
  for (const auto name : split(api::real_flag_table::kMissingControllers, ' ')) {
    CHECK_FALSE_MESSAGE(parse_controllers(std::string(name)).has_value(), std::string(name));
  }
}

// Each line has a pod template and the hash that Kubernetes v1.35 computes for it.
TEST_CASE("pod templates have the same hash as in Kubernetes") {
  std::ifstream file(source_folder() + "/tests/golden/template-hashes.jsonl");
  int count = 0;
  for (std::string line; std::getline(file, line); ++count) {
    auto expected = nlohmann::json::parse(line);
    std::optional<std::int64_t> collisions;
    if (expected.contains("collisionCount")) collisions = expected["collisionCount"].get<std::int64_t>();
    std::string text = expected["template"].dump();
    CAPTURE(text);
    CHECK(template_hash(text, collisions) == expected["hash"].get<std::string>());
  }
  CHECK(count > 50);
}
