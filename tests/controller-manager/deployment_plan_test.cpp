// Tests the decisions of the Deployment controller: rolling updates, scaling, pause and history. Source: Kubernetes'
// documentation of Deployments, and its deployment_util.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "controller-manager/controllers/deployment/plan.hpp"
#include "controller-manager/controllers/deployment/request_bodies.hpp"
#include "controller-manager/controllers/deployment/rollout_plan.hpp"
#include "controller-manager/controllers/deployment/set_state.hpp"
#include "controller-manager/controllers/deployment/status_plan.hpp"
#include "controller-manager/framework/field_values.hpp"
#include "controller-manager/framework/template_hash.hpp"
#include "libs/api/time.hpp"
#include "tests/controller-manager/deployment_samples.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using namespace kubeloop::controller_manager::deployment_samples;
using nlohmann::json;

namespace {

using Strings = std::vector<std::string>;

// Names and sizes after the step, oldest first.
std::string sizes(const SetStates& sets) {
  std::string text;
  for (const auto* set : sets.all()) text += fmt::format("{}{}={}", text.empty() ? "" : " ", set->name, set->replicas);
  return text;
}

// Runs the planner and plays the ReplicaSet controller: every set gets the pods it wants, and all of them become
// available. Records each change of a set's size in `steps`. run() stops when nothing changes any more.
struct Rollout {
  api::Deployment subject;
  std::vector<SetState> sets;
  Strings steps;
  std::int64_t most = 0, least_available = 1000;
  WallTime now = kDeploymentNow;
  int syncs = 0;

  explicit Rollout(api::Deployment d) : subject(std::move(d)) {}

  DeploymentPlan sync(const std::string& template_, bool pods_get_ready = true) {
    auto plan = plan_deployment(subject, template_, sets, now);
    if (plan.creation) {
      auto created = *plan.creation;
      created.uid = "uid-" + created.name;
      created.created = api::format_time(now);
      created.name = template_;
      created.status.terminatingReplicas = 0;
      steps.push_back(fmt::format("{} {}", created.name, created.replicas));
      sets.push_back(std::move(created));
    }
    for (const auto& change : plan.changes) {
      for (auto& set : sets) {
        if (set.name != change.name) continue;
        if (change.replicas) {
          set.replicas = *change.replicas;
          steps.push_back(fmt::format("{} {}", set.name, set.replicas));
        }
        for (const auto& [key, value] : change.annotations) set.annotations[key] = value;
      }
    }
    for (const auto& removed : plan.removals) {
      std::erase_if(sets, [&](const auto& set) { return set.name == removed.name; });
      steps.push_back("remove " + removed.name);
    }
    subject.status = plan.status;
    if (!plan.revision.empty()) subject.metadata.annotations[kRevision] = plan.revision;
    std::int64_t total = 0, available = 0;
    for (auto& set : sets) {
      set.status.replicas = set.replicas;
      set.status.availableReplicas = std::min(set.status.availableReplicas, set.replicas);
      total += set.replicas;
      available += set.status.availableReplicas;
      if (pods_get_ready) set.status.readyReplicas = set.status.availableReplicas = set.replicas;
    }
    most = std::max(most, total);
    least_available = std::min(least_available, available);
    now += 1s;
    return plan;
  }
  Strings run(const std::string& template_, bool pods_get_ready = true) {
    steps.clear();
    most = 0;
    least_available = 1000;
    for (syncs = 0; syncs < 200; ++syncs) {
      auto before = subject.status;
      auto size = steps.size();
      sync(template_, pods_get_ready);
      if (is_same(before, subject.status) && steps.size() == size) break;
    }
    return steps;
  }
  std::string annotation(const std::string& name, const char* key) const {
    for (const auto& set : sets) {
      if (set.name != name) continue;
      auto it = set.annotations.find(key);
      return it == set.annotations.end() ? "-" : it->second;
    }
    return "no such set";
  }
};

Strings conditions_of(const api::DeploymentStatus& status) {
  Strings result;
  for (const auto& c : status.conditions) result.push_back(fmt::format("{} {} {}", c.type, c.status, c.reason));
  return result;
}

}  // namespace

TEST_CASE("maxSurge rounds up, maxUnavailable rounds down, and if both are 0 one pod may be unavailable") {
  struct Row {
    std::int64_t replicas;
    std::string surge, unavailable;
    std::int64_t expected_surge, expected_unavailable;
  };
  for (const auto& row : std::vector<Row>{{3, "25%", "25%", 1, 0},
                                          {4, "25%", "25%", 1, 1},
                                          {10, "25%", "25%", 3, 2},
                                          {1, "25%", "25%", 1, 0},
                                          {2, "0%", "1%", 0, 1},
                                          {1, "0", "1%", 0, 1},
                                          {2, "1%", "25%", 1, 0},
                                          {10, "3", "2", 3, 2},
                                          {2, "1", "5", 1, 2},
                                          {0, "25%", "25%", 0, 0},
                                          {10, "100%", "0", 10, 0},
                                          {4, "", "", 1, 1}}) {
    CAPTURE(row.replicas);
    CAPTURE(row.surge);
    auto limits = rollout_limits(deployment(row.replicas, row.surge, row.unavailable));
    CHECK(limits.surge == row.expected_surge);
    CHECK(limits.unavailable == row.expected_unavailable);
  }
  auto recreate = deployment(10);
  recreate.spec.strategy.type = "Recreate";
  CHECK(rollout_limits(recreate).surge == 0);
  CHECK(rollout_limits(recreate).unavailable == 0);
  CHECK(rollout_limits(deployment(10, "x%", "2")).surge == 0);
  CHECK_FALSE(int_or_percent("x%", 10, true));
  CHECK_FALSE(int_or_percent("", 10, true));
}

TEST_CASE("a rolling update of three pods alternates between one new pod more and one old pod less") {
  Rollout rollout(deployment(3));
  CHECK(rollout.run("a") == Strings{"a 3"});
  rollout.subject.metadata.generation = 2;
  CHECK(rollout.run("b") == Strings{"b 1", "a 2", "b 2", "a 1", "b 3", "a 0"});
  CHECK(rollout.most == 4);
  CHECK(rollout.least_available == 3);
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Available True MinimumReplicasAvailable", "Progressing True NewReplicaSetAvailable"});
}

TEST_CASE("a rolling update of ten pods starts with three new and eight old ones and stays within its limits") {
  Rollout rollout(deployment(10));
  rollout.run("a");
  rollout.subject.metadata.generation = 2;
  auto steps = rollout.run("b");
  REQUIRE(steps.size() > 2);
  CHECK(steps[0] == "b 3");
  CHECK(steps[1] == "a 8");
  CHECK(steps.back() == "a 0");
  CHECK(rollout.most == 13);
  CHECK(rollout.least_available >= 8);
}

TEST_CASE("with maxSurge 0 old pods are removed first, with maxUnavailable 0 new pods are created first") {
  Rollout down(deployment(2, "0", "1"));
  down.run("a");
  down.subject.metadata.generation = 2;
  CHECK(down.run("b") == Strings{"b 0", "a 1", "b 1", "a 0", "b 2"});
  Rollout one(deployment(1, "1", "0"));
  one.run("a");
  one.subject.metadata.generation = 2;
  CHECK(one.run("b") == Strings{"b 1", "a 0"});
}

TEST_CASE("a rollout of a broken template stops while enough old pods are available, and can be rolled back") {
  Rollout rollout(deployment(4));
  rollout.run("a");
  rollout.subject.metadata.generation = 2;
  CHECK(rollout.run("bad", false) == Strings{"bad 1", "a 3", "bad 2"});
  CHECK(rollout.least_available == 3);
  // The progress deadline passes: Progressing becomes False, once.
  auto plan = rollout.sync("bad", false);
  REQUIRE(plan.requeue_after);
  CHECK(*plan.requeue_after <= 601s);
  rollout.now += *plan.requeue_after;
  rollout.sync("bad", false);
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Available True MinimumReplicasAvailable", "Progressing False ProgressDeadlineExceeded"});
  CHECK(rollout.subject.status.conditions[1].message == "ReplicaSet \"bad\" has timed out progressing.");
  CHECK_FALSE(rollout.sync("bad", false).requeue_after);

  rollout.subject.metadata.generation = 3;
  rollout.run("a");
  CHECK(rollout.annotation("a", kRevision) == "3");
  CHECK(rollout.annotation("a", kRevisionHistory) == "1");
  CHECK(rollout.annotation("bad", kRevision) == "2");
  CHECK(rollout.subject.metadata.annotations[kRevision] == "3");
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Available True MinimumReplicasAvailable", "Progressing True NewReplicaSetAvailable"});
}

TEST_CASE("if the first status writes of a rollout are lost, it keeps the last rollout's result and cannot time out") {
  Rollout rollout(deployment(4));
  rollout.run("a");
  rollout.subject.metadata.generation = 2;
  auto before = rollout.subject.status;
  // The status writes at the start are lost: that the set was created, and that it has no pods yet.
  for (int i = 0; i < 4; ++i) {
    rollout.sync("bad", false);
    rollout.subject.status = before;
  }
  for (int i = 0; i < 3; ++i) {
    rollout.sync("bad", false);
    rollout.now += 601s;
  }
  CHECK(rollout.subject.status.updatedReplicas == 2);
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Available True MinimumReplicasAvailable", "Progressing True NewReplicaSetAvailable"});
}

TEST_CASE("unhealthy old replicas are removed first, then available ones down to the required minimum") {
  SetStates sets;
  sets.old = {set_of("a", 8, 7, 2)};
  sets.current = set_of("b", 5, 5, 1);
  CHECK(roll_one_step(deployment(10, "3", "2"), sets) == RolloutStep::kScaled);
  // 13 - 8 = 5 replicas may be removed: the unhealthy one, and 12 - 8 = 4 available ones.
  CHECK(sizes(sets) == "a=3 b=5");
  sets.old = {set_of("a", 8, 7, 2)};
  sets.current = set_of("b", 5, 0, 1);
  CHECK(roll_one_step(deployment(10, "3", "2"), sets) == RolloutStep::kNone);
}

// Source: the recording deployment-proportional-scaling. Without this rule all available pods would be removed.
TEST_CASE("scaled down during a stuck rollout: no old pods are removed until the old set's status is up to date") {
  auto old = set_of("old", 5, 11, 1), current = set_of("new", 4, 0);
  for (auto* set : {&old, &current}) set->annotations = {{kDesiredReplicas, "6"}, {kMaxReplicas, "9"}};
  auto plan = plan_deployment(deployment(6, "3", "2"), "new", {old, current}, kDeploymentNow);
  CHECK((plan.must_wait && plan.changes.empty()));
  old.status.availableReplicas = 5;
  plan = plan_deployment(deployment(6, "3", "2"), "new", {old, current}, kDeploymentNow);
  CHECK((!plan.must_wait && plan.changes.back().name == "old" && plan.changes.back().replicas == 4));
}

TEST_CASE("proportional scaling, Kubernetes' example: scaled from 10 to 15, sets of 8 and 5 become 11 and 7") {
  auto subject = deployment(10, "3", "2");
  SetStates sets;
  sets.old = {set_of("a", 8, 8, 2)};
  sets.current = set_of("b", 5, 0, 1);
  for (auto* set : sets.all()) set_size_annotations(*set, subject);
  CHECK_FALSE(is_scaling_event(subject, sets));
  subject.spec.replicas = 15;
  CHECK(is_scaling_event(subject, sets));
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=11 b=7");
  CHECK_FALSE(is_scaling_event(subject, sets));
  subject.spec.replicas = 5;
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=5 b=3");
  subject.spec.replicas = 0;
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=0 b=0");
}

TEST_CASE("proportional scaling gives the remainder to the largest set, or to the newest of equal ones when growing") {
  auto subject = deployment(4, "0", "1");
  SetStates sets;
  sets.old = {set_of("a", 2, 2, 2)};
  sets.current = set_of("b", 2, 2, 1);
  for (auto* set : sets.all()) set_size_annotations(*set, subject);
  subject.spec.replicas = 5;  // each share is 0.5: the first set rounds it up, nothing is left for the second
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=2 b=3");
  subject.spec.replicas = 4;
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=2 b=2");
}

TEST_CASE("scaling changes the only set with replicas, or the latest one; a complete current set stops the old ones") {
  auto subject = deployment(5);
  SetStates sets;
  sets.old = {set_of("a", 0, 0, 2)};
  sets.current = set_of("b", 3, 3, 1);
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=0 b=5");
  sets.current = set_of("b", 0, 0, 1);
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=0 b=5");
  sets.old = {set_of("a", 0, 0, 3), set_of("c", 0, 0, 2)};
  sets.current.reset();
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=0 c=5");
  sets.old = {set_of("a", 2, 2, 2)};
  sets.current = set_of("b", 5, 4, 1);
  set_size_annotations(*sets.current, subject);
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=2 b=5");
  sets.current->status.availableReplicas = 5;
  scale_sets(subject, sets);
  CHECK(sizes(sets) == "a=0 b=5");
}

TEST_CASE("Recreate scales the old sets to 0, and creates new pods only when all old pods have ended") {
  auto subject = deployment(3);
  subject.spec.strategy.type = "Recreate";
  subject.spec.strategy.rollingUpdate.reset();
  Rollout rollout(subject);
  CHECK(rollout.run("a") == Strings{"a 3"});
  rollout.subject.metadata.generation = 2;
  rollout.sets[0].pods_not_ended = 3;
  CHECK(rollout.run("b") == Strings{"a 0"});
  rollout.sets[0].pods_not_ended = 0;
  CHECK(rollout.run("b") == Strings{"b 3"});
}

TEST_CASE("a paused deployment is scaled but not rolled out, and its progress deadline does not run") {
  Rollout rollout(deployment(3));
  rollout.run("a");
  rollout.subject.spec.paused = true;
  rollout.subject.metadata.generation = 2;
  CHECK(rollout.run("b") == Strings{});
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Available True MinimumReplicasAvailable", "Progressing Unknown DeploymentPaused"});
  rollout.subject.spec.replicas = 5;
  CHECK(rollout.run("b") == Strings{"a 5"});
  rollout.now += 3600s;
  CHECK_FALSE(rollout.sync("b").requeue_after);
  rollout.subject.spec.paused = false;
  rollout.subject.metadata.generation = 3;
  rollout.sync("b", false);
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Available True MinimumReplicasAvailable", "Progressing Unknown DeploymentResumed"});
  rollout.run("b");
  CHECK(conditions_of(rollout.subject.status)[1] == "Progressing True NewReplicaSetAvailable");
}

TEST_CASE("a pause leaves the annotations of a set that has the wanted size") {
  Rollout rollout(deployment(4));
  rollout.run("a");
  rollout.subject.spec.strategy = deployment(4, "4").spec.strategy;
  rollout.subject.spec.paused = true;
  rollout.run("a");
  CHECK(rollout.annotation("a", kMaxReplicas) == "5");
  rollout.subject.spec.replicas = 5;
  rollout.run("a");
  CHECK(rollout.annotation("a", kMaxReplicas) == "9");
}

TEST_CASE("revisionHistoryLimit old sets are kept, those with the highest revisions") {
  auto subject = deployment(1);
  subject.spec.revisionHistoryLimit = 1;
  Rollout rollout(subject);
  for (std::string name : {"a", "b", "c"}) {
    ++rollout.subject.metadata.generation;
    rollout.run(name);
  }
  Strings names;
  for (const auto& set : rollout.sets) names.push_back(set.name);
  CHECK(names == Strings{"b", "c"});
  // A rollback gives "b" the highest revision, so the next rollout removes "c".
  ++rollout.subject.metadata.generation;
  rollout.run("b");
  ++rollout.subject.metadata.generation;
  rollout.run("d");
  names.clear();
  for (const auto& set : rollout.sets) names.push_back(set.name);
  CHECK(names == Strings{"b", "d"});
}

TEST_CASE("the current set gets the deployment's annotations, except kubectl's and the controller's own") {
  auto subject = deployment(1);
  subject.metadata.annotations = {{"kubernetes.io/change-cause", "why"},
                                  {"kubectl.kubernetes.io/last-applied-configuration", "{}"},
                                  {kRevision, "7"}};
  auto set = set_of("a", 1, 1);
  set_revision_annotations(set, subject, 2);
  CHECK(set.annotations == api::StringMap{{"kubernetes.io/change-cause", "why"}, {kRevision, "2"}});
  set_revision_annotations(set, subject, 2);
  set_revision_annotations(set, subject, 1);
  CHECK(set.annotations.at(kRevision) == "2");
  set_revision_annotations(set, subject, 5);
  set_revision_annotations(set, subject, 9);
  CHECK(set.annotations.at(kRevisionHistory) == "2,5");
  CHECK(highest_revision({set, set_of("b", 1, 1)}) == 9);
  // Revisions are compared as numbers, not as text.
  set_revision_annotations(set, subject, 10);
  CHECK(set.annotations.at(kRevision) == "10");
}

TEST_CASE("an unchanged condition keeps its position and timestamps, a changed one moves to the end") {
  std::vector<api::Condition> list;
  set_rollout_condition(list, "A", "True", "R", "m", kDeploymentNow);
  set_rollout_condition(list, "B", "True", "R", "m", kDeploymentNow);
  set_rollout_condition(list, "A", "True", "R", "other", kDeploymentNow + 5s);
  CHECK(list[0].type == "A");
  CHECK(list[0].message == "m");
  set_rollout_condition(list, "A", "True", "S", "m", kDeploymentNow + 5s);
  CHECK(list[1].type == "A");
  CHECK(list[1].lastTransitionTime == "2026-01-01T01:00:00Z");
  CHECK(list[1].lastUpdateTime == "2026-01-01T01:00:05Z");
  set_rollout_condition(list, "B", "False", "S", "m", kDeploymentNow + 9s);
  CHECK(list[1].lastTransitionTime == "2026-01-01T01:00:09Z");
}

TEST_CASE("the first conditions of a deployment, and ReplicaFailure copied from a ReplicaSet") {
  Rollout rollout(deployment(3));
  rollout.sync("a", false);
  CHECK(conditions_of(rollout.subject.status) ==
        Strings{"Progressing True NewReplicaSetCreated", "Available False MinimumReplicasUnavailable"});
  CHECK(rollout.subject.status.unavailableReplicas == 3);
  CHECK(rollout.subject.status.observedGeneration == 1);
  api::Condition trouble;
  trouble.type = "ReplicaFailure";
  trouble.status = "True";
  trouble.reason = "FailedCreate";
  trouble.message = "quota";
  trouble.lastTransitionTime = "2026-01-01T00:00:00Z";
  rollout.sets[0].status.conditions = {trouble};
  rollout.sync("a", false);
  CHECK(conditions_of(rollout.subject.status).back() == "ReplicaFailure True FailedCreate");
  CHECK(rollout.subject.status.conditions.back().lastUpdateTime == "2026-01-01T00:00:00Z");
  rollout.sets[0].status.conditions.clear();
  rollout.sync("a");
  CHECK(conditions_of(rollout.subject.status).size() == 2);
}

TEST_CASE("an existing set with the template is used; without a progress deadline there is no Progressing condition") {
  Rollout rollout(deployment(3));
  rollout.sets = {set_of("a", 1, 0)};
  rollout.sync("a", false);
  CHECK(conditions_of(rollout.subject.status)[0] == "Available False MinimumReplicasUnavailable");
  CHECK(rollout.annotation("a", kRevision) == "1");
  auto endless = deployment(3);
  endless.spec.progressDeadlineSeconds = 2147483647;
  Rollout quiet(endless);
  quiet.run("a");
  CHECK(conditions_of(quiet.subject.status) == Strings{"Available True MinimumReplicasAvailable"});
}

TEST_CASE("equivalent templates have the same canonical form") {
  std::string one = canonical_template(R"({"spec":{"b":1,"a":[]},"metadata":{"labels":{"x":"y"},"c":null}})");
  std::string other = canonical_template(R"({"metadata":{"labels":{"pod-template-hash":"q","x":"y"}},"spec":{"b":1}})");
  CHECK(one == other);
  CHECK(one == R"({"metadata":{"labels":{"x":"y"}},"spec":{"b":1}})");
}

TEST_CASE("a new ReplicaSet has the template hash in its name, labels, selector and template") {
  auto subject = deployment(3);
  subject.spec.minReadySeconds = 5;
  api::SelectorExpression expression;
  expression.key = "tier";
  expression.operator_ = "Exists";
  subject.spec.selector.matchExpressions = {expression};
  std::string template_ = canonical_template(subject.spec.template_.text);
  auto plan = plan_deployment(subject, template_, {}, kDeploymentNow);
  auto set = new_set_body(subject, plan).value();
  std::string hash = template_hash(subject.spec.template_.text, std::nullopt);
  CHECK(set["metadata"]["name"] == "web-" + hash);
  CHECK(set["metadata"]["labels"] == json{{"app", "web"}, {"pod-template-hash", hash}});
  CHECK(set["metadata"]["annotations"] == json{{kRevision, "1"}, {kDesiredReplicas, "3"}, {kMaxReplicas, "4"}});
  CHECK(set["metadata"]["ownerReferences"][0]["kind"] == "Deployment");
  CHECK(set["spec"]["replicas"] == 3);
  CHECK(set["spec"]["minReadySeconds"] == 5);
  CHECK(set["spec"]["selector"]["matchLabels"] == json{{"app", "web"}, {"pod-template-hash", hash}});
  CHECK(set["spec"]["selector"]["matchExpressions"] == json::parse(R"([{"key":"tier","operator":"Exists"}])"));
  CHECK(set["spec"]["template"]["metadata"]["labels"]["pod-template-hash"] == hash);
}
