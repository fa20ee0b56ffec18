// Finds the phase of a pod.
#include "features/web/stage/pod_progress.hpp"

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

bool has_running_container(const json& statuses) {
  return std::ranges::any_of(statuses, [](const json& one) { return at(one, {"state", "running"}) != nullptr; });
}

std::string_view phase_by_status(const json& pod) {
  const json& status = member_of(pod, "status");
  if (is_terminating(pod)) return "terminating";
  if (api::text_at(status, "phase") == "Succeeded") return "done";
  if (api::text_at(status, "phase") == "Failed") return "failed";
  if (text_at(pod, {"spec", "nodeName"}).empty()) return "waiting";
  if (status.is_null() || (api::text_at(status, "phase") == "Pending" && !status.contains("startTime"))) return "bound";
  if (has_condition(pod, "Ready")) return "ready";
  const bool may_end = text_at(pod, {"spec", "restartPolicy"}) != "Always";
  if (!container_trouble(status, may_end).empty()) return "blocked";
  if (has_running_container(member_of(status, "containerStatuses"))) return "started";
  const bool is_initializing = !has_condition(pod, "Initialized");
  return is_initializing && has_running_container(member_of(status, "initContainerStatuses")) ? "init" : "preparing";
}

bool is_before_start(std::string_view phase) {
  return phase == "bound" || phase == "preparing" || phase == "init" || phase == "blocked";
}

}  // namespace

void PodProgress::take_pod(const json& pod) {
  const std::string_view phase = phase_by_status(pod);
  const bool still_pulls = by_event_ == "pulling" && (phase == "preparing" || phase == "init");
  if (phase != by_status_ && !still_pulls) by_event_ = "";
  by_status_ = phase;
}

void PodProgress::take_event(const json& event) {
  if (!is_before_start(by_status_)) return;
  const std::string& reason = api::text_at(event, "reason");
  const bool is_init = text_at(event, {"involvedObject", "fieldPath"}).starts_with("spec.initContainers");
  if (reason == "Pulling") by_event_ = "pulling";
  if (reason == "Pulled") by_event_ = by_status_ == "blocked" ? "" : "preparing";
  if (reason == "Started") by_event_ = is_init ? "init" : "started";
  if (reason == "Failed" || reason == "BackOff" || reason == "FailedMount" || reason == "FailedCreatePodSandBox")
    by_event_ = "blocked";
}

}  // namespace kubeloop::simulator
