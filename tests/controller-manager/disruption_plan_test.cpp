// Tests how the disruption controller computes the status of a PodDisruptionBudget. Source: Kubernetes' disruption
// controller.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "controller-manager/controllers/disruption/budget_index.hpp"
#include "controller-manager/controllers/disruption/plan.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/time.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

const WallTime kBudgetNow = *api::parse_time("2026-01-01T00:10:00Z");

api::PodDisruptionBudget budget(std::string minimum, std::string maximum) {
  api::PodDisruptionBudget result;
  result.metadata.name = "b";
  result.metadata.namespace_ = "ns";
  result.metadata.uid = "u";
  result.metadata.resourceVersion = "9";
  result.metadata.generation = 3;
  result.spec.minAvailable = std::move(minimum);
  result.spec.maxUnavailable = std::move(maximum);
  result.spec.selector.emplace();
  result.spec.selector->matchLabels["app"] = "web";
  return result;
}

BudgetIndex::PodPtr guarded_pod(std::string name, bool is_ready, bool is_being_deleted = false, std::string app = "web",
                                std::string owner = "rs") {
  auto result = std::make_shared<api::Pod>();
  result->metadata.name = std::move(name);
  result->metadata.namespace_ = "ns";
  result->metadata.labels["app"] = std::move(app);
  if (is_being_deleted) result->metadata.deletionTimestamp = "2026-01-01T00:09:00Z";
  if (!owner.empty()) {
    api::OwnerReference reference;
    reference.uid = owner;
    reference.controller = true;
    result->metadata.ownerReferences.push_back(reference);
  }
  api::Condition ready;
  ready.type = "Ready";
  ready.status = is_ready ? "True" : "False";
  result->status.conditions.push_back(ready);
  return result;
}

}  // namespace

TEST_CASE("expected and desired pods: numbers, and percentages rounded up") {
  struct Row {
    const char *minimum, *maximum;
    int pods, scale;
    int expected, desired;
  };
  Row rows[] = {
      {"2", "", 3, 99, 3, 2},    {"0", "", 3, 99, 3, 0},    {"5", "", 3, 99, 3, 5},  {"50%", "", 9, 3, 3, 2},
      {"33%", "", 9, 10, 10, 4}, {"100%", "", 9, 7, 7, 7},  {"0%", "", 9, 7, 7, 0},  {"", "1", 9, 3, 3, 2},
      {"", "5", 9, 3, 3, 0},     {"", "25%", 9, 10, 10, 7}, {"", "50%", 9, 3, 3, 1}, {"", "0", 9, 3, 3, 3},
      {"", "100%", 9, 4, 4, 0},  {"", "", 9, 4, 0, 0},
  };
  for (const auto& row : rows) {
    CAPTURE(row.minimum);
    CAPTURE(row.maximum);
    auto result = plan_expectation(budget(row.minimum, row.maximum).spec, row.pods, row.scale);
    REQUIRE(result);
    CHECK(result->expected == row.expected);
    CHECK(result->desired == row.desired);
  }
  CHECK_FALSE(plan_expectation(budget("many", "").spec, 1, 1).has_value());
  CHECK_FALSE(needs_scale(budget("2", "").spec));
  CHECK(needs_scale(budget("2%", "").spec));
  CHECK(needs_scale(budget("", "2").spec));
}

TEST_CASE("the status: allowed disruptions, the condition, and when nothing has to be written") {
  auto one = budget("2", "");
  BudgetNumbers numbers;
  numbers.expected = 3;
  numbers.desired = 2;
  numbers.healthy = 3;
  auto patch = plan_status(one, numbers, kBudgetNow);
  REQUIRE(patch);
  auto document = patch.value();
  CHECK(document["metadata"]["resourceVersion"] == "9");
  CHECK(document["metadata"]["uid"] == "u");
  CHECK(document["status"]["disruptionsAllowed"] == 1);
  CHECK(document["status"]["observedGeneration"] == 3);
  CHECK(document["status"]["conditions"][0] == json::parse(R"({"type":"DisruptionAllowed","status":"True",
    "reason":"SufficientPods","message":"","observedGeneration":3,"lastTransitionTime":"2026-01-01T00:10:00Z"})"));

  auto written = api::decode_view<api::PodDisruptionBudget>(patch->dump());
  REQUIRE(written);
  auto status = written->status;
  one.status = status;
  CHECK_FALSE(plan_status(one, numbers, kBudgetNow).has_value());
  // An eviction has reduced disruptionsAllowed since then, so the status is written again.
  one.status.disruptionsAllowed = 0;
  CHECK(plan_status(one, numbers, kBudgetNow).has_value());
  one.status = status;
  one.metadata.generation = 4;
  CHECK(plan_status(one, numbers, kBudgetNow).has_value());

  numbers.healthy = 2;
  document = plan_status(one, numbers, kBudgetNow).value();
  CHECK(document["status"]["disruptionsAllowed"] == 0);
  CHECK(document["status"]["conditions"][0]["reason"] == "InsufficientPods");
  CHECK(document["status"]["conditions"][0]["status"] == "False");
  // Without expected pods no disruption is allowed, whatever the other numbers are.
  numbers.expected = 0;
  numbers.healthy = 5;
  CHECK(plan_status(one, numbers, kBudgetNow).value()["status"]["disruptionsAllowed"] == 0);
  // Pods that are no longer disrupted are removed from disruptedPods.
  one.status.disruptedPods = {{"a", "2026-01-01T00:00:00Z"}, {"b", "2026-01-01T00:09:59Z"}};
  numbers.disrupted = {{"b", "2026-01-01T00:09:59Z"}};
  CHECK(plan_status(one, numbers, kBudgetNow).value()["status"]["disruptedPods"] == json::parse(R"({"a":null})"));
}

TEST_CASE("if the numbers cannot be computed, the status allows no disruptions") {
  auto one = budget("", "1");
  one.status.disruptionsAllowed = 2;
  one.status.observedGeneration = 2;
  auto patch = plan_failed_status(one, "why", kBudgetNow);
  REQUIRE(patch);
  auto document = patch.value();
  CHECK(document["status"]["disruptionsAllowed"] == 0);
  CHECK_FALSE(document["status"].contains("observedGeneration"));
  CHECK(document["status"]["conditions"][0]["reason"] == "SyncFailed");
  CHECK(document["status"]["conditions"][0]["message"] == "why");
  auto written = api::decode_view<api::PodDisruptionBudget>(patch->dump());
  one.status = written->status;
  CHECK_FALSE(plan_failed_status(one, "why", kBudgetNow).has_value());
  CHECK(plan_failed_status(one, "another reason", kBudgetNow).has_value());
}

TEST_CASE("a pod whose eviction was granted is not counted as healthy for two minutes, or until it is being deleted") {
  std::map<std::string, BudgetIndex::PodPtr> pods = {{"fresh", guarded_pod("fresh", true)},
                                                     {"unready", guarded_pod("unready", false)},
                                                     {"deleted", guarded_pod("deleted", true, true)},
                                                     {"old", guarded_pod("old", true)}};
  api::StringMap granted = {{"fresh", "2026-01-01T00:09:00Z"},
                            {"unready", "2026-01-01T00:08:30Z"},
                            {"deleted", "2026-01-01T00:09:00Z"},
                            {"old", "2026-01-01T00:08:00Z"},
                            {"nobody", "2026-01-01T00:09:00Z"}};
  auto find = [&](const std::string& name) { return pods.contains(name) ? pods[name].get() : nullptr; };
  auto result = plan_disrupted(granted, find, kBudgetNow);
  CHECK(result.kept ==
        std::map<std::string, std::string>{{"fresh", "2026-01-01T00:09:00Z"}, {"unready", "2026-01-01T00:08:30Z"}});
  CHECK(result.not_deleted == std::vector<std::string>{"old"});
  CHECK(result.withheld == 1);
  REQUIRE(result.recheck_after);
  CHECK(*result.recheck_after == 30s);
  CHECK_FALSE(plan_disrupted({}, find, kBudgetNow).recheck_after.has_value());
}

TEST_CASE("a DisruptionTarget is stale after two minutes, unless the pod is being deleted or a kubelet set it") {
  auto with = [](std::string status, std::string reason, std::string since, std::string phase = "Running",
                 bool is_being_deleted = false) {
    api::Pod result;
    result.status.phase = std::move(phase);
    if (is_being_deleted) result.metadata.deletionTimestamp = "2026-01-01T00:00:00Z";
    api::Condition target;
    target.type = "DisruptionTarget";
    target.status = std::move(status);
    target.reason = std::move(reason);
    target.lastTransitionTime = std::move(since);
    result.status.conditions.push_back(target);
    return result;
  };
  std::string since = "2026-01-01T00:09:00Z";
  CHECK(time_until_stale(with("True", "EvictionByEvictionAPI", since), kBudgetNow) == Duration(60s));
  CHECK(time_until_stale(with("True", "EvictionByEvictionAPI", "2026-01-01T00:00:00Z"), kBudgetNow) ==
        Duration::zero());
  CHECK_FALSE(time_until_stale(with("False", "EvictionByEvictionAPI", since), kBudgetNow));
  CHECK_FALSE(time_until_stale(with("True", "TerminationByKubelet", since), kBudgetNow));
  CHECK_FALSE(time_until_stale(with("True", "PreemptionByScheduler", since, "Failed"), kBudgetNow));
  CHECK_FALSE(time_until_stale(with("True", "PreemptionByScheduler", since, "Running", true), kBudgetNow));
  CHECK_FALSE(time_until_stale(api::Pod(), kBudgetNow));
}

TEST_CASE("the selector as it is printed in event messages") {
  api::SelectorSpec spec;
  spec.matchLabels["app"] = "web";
  CHECK(go_selector_text(spec) ==
        "&LabelSelector{MatchLabels:map[string]string{app: web,},MatchExpressions:[]LabelSelectorRequirement{},}");
  api::SelectorExpression one;
  one.key = "tier";
  one.operator_ = "In";
  one.values = {"a", "b"};
  spec.matchExpressions.push_back(one);
  CHECK(go_selector_text(spec) ==
        "&LabelSelector{MatchLabels:map[string]string{app: web,},MatchExpressions:[]LabelSelectorRequirement{"
        "LabelSelectorRequirement{Key:tier,Operator:In,Values:[a b],},},}");
}

TEST_CASE("pod events update the pod counts of a budget") {
  BudgetIndex index;
  BudgetIndex::Pods pods = {{"ns/a", guarded_pod("a", true)},
                            {"ns/b", guarded_pod("b", false)},
                            {"ns/x", guarded_pod("x", true, false, "db")},
                            {"other/a", guarded_pod("a", true)}};
  auto one = budget("2", "");
  index.set(one, pods);
  const auto* numbers = index.find("ns", "b");
  REQUIRE(numbers);
  CHECK(numbers->count == 2);
  CHECK(numbers->healthy == 1);
  CHECK(numbers->owners.size() == 1);
  using Names = std::vector<std::string>;
  CHECK(index.apply(guarded_pod("b", false), guarded_pod("b", true)));
  CHECK(numbers->healthy == 2);
  CHECK_FALSE(index.apply(guarded_pod("b", true), guarded_pod("b", true)));  // no change that affects the counts
  CHECK(index.apply(guarded_pod("a", true), guarded_pod("a", true, true)));
  CHECK(numbers->healthy == 1);
  CHECK(numbers->count == 2);
  index.apply(nullptr, guarded_pod("y", true, false, "db"));
  CHECK(numbers->count == 2);
  CHECK(index.apply(guarded_pod("x", true, false, "db"), guarded_pod("x", true, false, "web", "")));
  CHECK(numbers->unmanaged == 1);
  CHECK(numbers->count == 3);
  CHECK(index.apply(guarded_pod("a", true, true), nullptr));
  CHECK(index.apply(guarded_pod("b", true), nullptr));
  CHECK(numbers->owners.empty());
  CHECK(numbers->count == 1);
  CHECK(index.covering(*guarded_pod("z", true)) == Names{"b"});
  CHECK(index.covering(*guarded_pod("z", true, false, "db")).empty());
  // A new selector recounts the pods. An empty one covers all pods of the namespace, a missing one covers none.
  pods = {{"ns/x", guarded_pod("x", true, false, "web", "")},
          {"ns/y", guarded_pod("y", true, false, "db")},
          {"other/a", guarded_pod("a", true)}};
  one.spec.selector->matchLabels["app"] = "db";
  index.set(one, pods);
  CHECK(index.find("ns", "b")->count == 1);
  one.spec.selector->matchLabels.clear();
  index.set(one, pods);
  CHECK(index.find("ns", "b")->count == 2);
  one.spec.selector.reset();
  index.set(one, pods);
  CHECK(index.find("ns", "b")->count == 0);
  index.erase(one);
  CHECK(index.find("ns", "b") == nullptr);
  CHECK_FALSE(index.apply(nullptr, guarded_pod("a", true)));
}

TEST_CASE("the budgets that cover a pod, oldest first") {
  BudgetIndex index;
  for (std::string name : {"web", "second"}) {
    auto one = budget("1", "");
    one.metadata.name = name;
    index.set(one, {});
    index.set(one, {});
  }
  CHECK(index.covering(*guarded_pod("a", true)) == std::vector<std::string>{"web", "second"});
}
