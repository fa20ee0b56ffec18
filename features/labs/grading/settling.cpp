// Reads the flow log and the pods for signs that a cluster is still at work.
#include "features/labs/grading/settling.hpp"

#include <algorithm>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::lab {
namespace {

// The components answer a change within the first. A cluster that never rests is waited for only for the second.
constexpr Duration kTimeToReact = 2s, kLongestChurn = 10s;
// The first covers an image pull, or a period of a probe. The second covers a scan of the autoscaler and a node's boot.
constexpr Duration kTimeForPodStep = 15s, kTimeForScaleUp = 45s;

WallTime time_in_member(const nlohmann::json& object, std::string_view name) {
  return api::parse_time(api::text_at(object, name)).value_or(WallTime());
}

bool has_failed_to_start(const nlohmann::json& status) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const nlohmann::json& container : api::member_of(status, list)) {
      const std::string reason = simulator::text_at(container, {"state", "waiting", "reason"});
      const bool is_stuck = !reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing";
      if (is_stuck || api::number_at(container, "restartCount") > 0) return true;
    }
  }
  return false;
}

Duration longest_probe_delay(const nlohmann::json& spec) {
  std::int64_t seconds = 0;
  for (const nlohmann::json& container : api::member_of(spec, "containers")) {
    for (const char* probe : {"startupProbe", "readinessProbe"})
      seconds = std::max(seconds, api::number_at(api::member_of(container, probe), "initialDelaySeconds"));
  }
  return std::chrono::seconds(seconds);
}

bool belongs_to_job(const nlohmann::json& metadata) {
  return std::ranges::any_of(api::member_of(metadata, "ownerReferences"),
                             [](const nlohmann::json& owner) { return api::text_at(owner, "kind") == "Job"; });
}

}  // namespace

void Activity::add_event(const apiserver::FlowEvent& event) {
  const std::string& object = event.object_name();
  if (object.starts_with("leases") || object.starts_with("events")) return;
  if (event.kind == apiserver::FlowKind::kCommit) last_change = std::max(last_change, event.time);
  if (event.kind != apiserver::FlowKind::kRequest || apiserver::is_own_actor(event.actor())) return;
  const std::string& verb = event.verb();
  const bool only_reads = (verb == "get" || verb == "list" || verb == "watch") && !object.ends_with("/exec");
  if (!only_reads && event.time <= grading_began) last_command = std::max(last_command, event.time);
}

void Activity::add_pod(const nlohmann::json& pod, bool has_autoscaler) {
  const nlohmann::json& metadata = api::member_of(pod, "metadata");
  const nlohmann::json& spec = api::member_of(pod, "spec");
  const nlohmann::json& status = api::member_of(pod, "status");
  const std::string& phase = api::text_at(status, "phase");
  if (phase == "Succeeded" || phase == "Failed") return;
  if (metadata.contains("deletionTimestamp")) {
    next_removal = std::max(next_removal, time_in_member(metadata, "deletionTimestamp") + kTimeToReact);
    return;
  }
  const bool is_done = simulator::has_condition(pod, "Ready") && !belongs_to_job(metadata);
  const bool has_node = !api::text_at(spec, "nodeName").empty();
  if (is_done || has_failed_to_start(status) || (!has_node && !has_autoscaler)) return;
  const Duration needed = has_node ? kTimeForPodStep + longest_probe_delay(spec) : kTimeForScaleUp;
  next_start = std::max(next_start, last_step_of_pod(pod) + needed);
}

WallTime last_step_of_pod(const nlohmann::json& pod) {
  WallTime last = time_in_member(api::member_of(pod, "metadata"), "creationTimestamp");
  for (const nlohmann::json& condition : api::member_of(api::member_of(pod, "status"), "conditions"))
    last = std::max(last, time_in_member(condition, "lastTransitionTime"));
  return last;
}

WallTime settled_at(const Activity& activity, Patience patience, bool is_solved) {
  const WallTime at_rest = std::max(activity.last_command, activity.last_change) + kTimeToReact;
  WallTime settled = std::max(std::min(at_rest, activity.grading_began + kLongestChurn), activity.next_start);
  if (!is_solved) settled = std::max(settled, activity.next_removal);
  if (!is_solved && patience == Patience::kForAnyEffect)
    settled = std::max(settled, activity.last_command + kSettleTimeout);
  return std::min(settled, activity.grading_began + kSettleTimeout);
}

}  // namespace kubeloop::lab
