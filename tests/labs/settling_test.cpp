// When a lab's cluster has acted on the learner's commands, so that it may be graded.
#include "features/labs/grading/settling.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "libs/api/time.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;

WallTime noon() {
  return api::parse_time("2027-01-02T12:00:00Z").value();
}

Duration wait_for(const Activity& activity, Patience patience, bool is_solved) {
  return std::max(settled_at(activity, patience, is_solved), noon()) - noon();
}

Duration wait_for_pod(const json& changes, bool has_autoscaler = false) {
  json pod = {{"metadata", {{"creationTimestamp", api::format_time(noon())}}}, {"spec", {{"nodeName", "node-1"}}}};
  pod.merge_patch(changes);
  Activity activity{.grading_began = noon()};
  activity.add_pod(pod, has_autoscaler);
  return wait_for(activity, Patience::kForRollout, false);
}

TEST_CASE("a cluster at rest is graded at once, and one that never rests after a while") {
  CHECK(wait_for({.grading_began = noon()}, Patience::kForAnyEffect, false) == 0s);
  CHECK(wait_for({.grading_began = noon(), .last_change = noon()}, Patience::kForRollout, true) == 2s);
  CHECK(wait_for({.grading_began = noon(), .last_change = noon() + 30s}, Patience::kForRollout, true) == 10s);
}

TEST_CASE("only an unsolved task of an exam gets the full minute after its last command") {
  const Activity activity{.grading_began = noon(), .last_command = noon() - 20s};
  CHECK(wait_for(activity, Patience::kForAnyEffect, false) == 40s);
  CHECK(wait_for(activity, Patience::kForAnyEffect, true) == 0s);
  CHECK(wait_for(activity, Patience::kForRollout, false) == 0s);
}

TEST_CASE("a pod is waited for while it can still start") {
  CHECK(wait_for_pod(json::object()) == 15s);
  CHECK(wait_for_pod(json::parse(R"({"spec": {"containers": [{"readinessProbe": {"initialDelaySeconds": 900}}]}})")) ==
        kSettleTimeout);
  CHECK(wait_for_pod(json::parse(R"({"status": {"conditions": [{"type": "Ready", "status": "True"}]}})")) == 0s);
  CHECK(wait_for_pod(json::parse(R"({"status": {"containerStatuses": [{"restartCount": 1}]}})")) == 0s);
  const json unbound = json::parse(R"({"spec": {"nodeName": null}})");
  CHECK(wait_for_pod(unbound) == 0s);
  CHECK(wait_for_pod(unbound, true) == 45s);
}

}  // namespace
}  // namespace kubeloop::lab
