// Reads the start-up time from the probes of a pod, and from the times in its status.
#include "features/scheduling/import/start_times.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <optional>
#include <string>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr std::int64_t kDefaultProbePeriod = 10, kLongestProbeDelay = 86'400;

void want_probes(KeptFields& pod) {
  for (const char* list : {"containers", "initContainers"}) {
    for (const char* probe : {"startupProbe", "readinessProbe"}) {
      for (const char* field : {"initialDelaySeconds", "periodSeconds", "successThreshold"})
        pod.members["spec"].members[list].members[probe].members[field];
    }
  }
}

std::int64_t delay_of_probe(const json& probe) {
  const auto bounded = [&probe](const char* field) {
    return std::clamp<std::int64_t>(api::number_at(probe, field), 0, kLongestProbeDelay);
  };
  const std::int64_t period = bounded("periodSeconds") > 0 ? bounded("periodSeconds") : kDefaultProbePeriod;
  const std::int64_t repeats = std::max<std::int64_t>(bounded("successThreshold") - 1, 0);
  return std::min(bounded("initialDelaySeconds") + (repeats * period), kLongestProbeDelay);
}

std::optional<WallTime> time_since_true(const json& status, const char* type) {
  for (const json& condition : member_of(status, "conditions")) {
    if (api::text_at(condition, "type") == type && api::text_at(condition, "status") == "True")
      return api::parse_time(api::text_at(condition, "lastTransitionTime"));
  }
  return std::nullopt;
}

// When the node began to start the pod, or else when it last restarted a container.
std::optional<WallTime> last_start_of(const json& pod) {
  const json& status = member_of(pod, "status");
  auto start = api::parse_time(api::text_at(status, "startTime"));
  if (!start) start = time_since_true(status, "PodScheduled");
  if (!start) start = api::parse_time(api::text_at(member_of(pod, "metadata"), "creationTimestamp"));
  for (const json& container : member_of(status, "containerStatuses")) {
    if (api::number_at(container, "restartCount") == 0) continue;
    const json& running = member_of(member_of(container, "state"), "running");
    start = std::max(start, api::parse_time(api::text_at(running, "startedAt")));
  }
  return start;
}

// Ready includes the readiness gates. But it also changes when the node is briefly NotReady; ContainersReady does not.
std::optional<std::int64_t> seconds_until_ready(const json& pod) {
  const auto start = last_start_of(pod);
  const bool has_gates = !member_of(member_of(pod, "spec"), "readinessGates").empty();
  for (const char* type : {has_gates ? "Ready" : "ContainersReady", has_gates ? "ContainersReady" : "Ready"}) {
    const auto ready = time_since_true(member_of(pod, "status"), type);
    if (!start || !ready) continue;
    const std::int64_t seconds = (*ready - *start) / std::chrono::seconds(1);
    if (seconds >= 0 && seconds <= kLongestStartSeconds) return seconds;
  }
  return std::nullopt;
}

}  // namespace

KeptFields with_start_fields(KeptFields kinds) {
  for (const char* kind : {"ReplicaSet", "ReplicationController"})
    want_probes(kinds.members[kind].members["spec"].members["template"]);
  KeptFields& pod = kinds.members["Pod"];
  want_probes(pod);
  pod.members["spec"].members["readinessGates"];
  auto& status = pod.members["status"].members;
  status["conditions"].members["lastTransitionTime"];
  status["containerStatuses"].members["restartCount"];
  status["containerStatuses"].members["state"].members["running"];
  return kinds;
}

std::int64_t probe_delay_seconds(const json& pod_spec) {
  std::int64_t seconds = 0;
  for (const char* list : {"containers", "initContainers"}) {
    for (const json& container : member_of(pod_spec, list)) {
      for (const char* probe : {"startupProbe", "readinessProbe"})
        seconds = std::max(seconds, delay_of_probe(member_of(container, probe)));
    }
  }
  return seconds;
}

void note_start_times(json& object) {
  const json& annotations = member_of(object["metadata"], "annotations");
  if (!annotations.is_null() && !annotations.is_object()) return;  // the caller reports that
  const bool is_pod = api::text_at(object, "kind") == "Pod";
  const json& spec = member_of(object, "spec");
  if (const auto delay = probe_delay_seconds(is_pod ? spec : member_of(member_of(spec, "template"), "spec")); delay > 0)
    object["metadata"]["annotations"][kProbeDelayAnnotation] = std::to_string(delay);
  if (const auto seconds = is_pod ? seconds_until_ready(object) : std::nullopt)
    object["metadata"]["annotations"][kReadyAfterAnnotation] = std::to_string(*seconds);
}

}  // namespace kubeloop::simulator
