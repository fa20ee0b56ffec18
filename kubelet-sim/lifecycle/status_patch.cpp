// Compares two pod statuses, and builds the patch that sends only the changed fields to the API server.
#include "kubelet-sim/lifecycle/pod_status.hpp"
#include "libs/api/codec/json_text.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <tuple>

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr std::array<std::string_view, 8> kOwnConditions = {
    "DisruptionTarget", "PodResizePending", "PodResizeInProgress", "PodReadyToStartContainers", "Initialized", "Ready",
    "ContainersReady",  "PodScheduled"};

// Evictions, preemption and controllers set this condition too. The kubelet may replace it, but never removes it.
bool is_shared(std::string_view type) {
  return type == "DisruptionTarget";
}

void put(json& object, const char* name, const std::string& value) {
  if (!value.empty()) object[name] = value;
}

json state_json(const api::ContainerState& state) {
  json result = json::object();
  if (state.waiting) {
    json& waiting = result["waiting"] = json::object();
    put(waiting, "message", state.waiting->message);
    put(waiting, "reason", state.waiting->reason);
  }
  if (state.running) result["running"]["startedAt"] = state.running->startedAt;
  if (state.terminated) {
    const auto& from = *state.terminated;
    json& ended = result["terminated"] = json::object();
    put(ended, "containerID", from.containerID);
    ended["exitCode"] = from.exitCode;
    ended["finishedAt"] = from.finishedAt.empty() ? json() : json(from.finishedAt);
    put(ended, "message", from.message);
    put(ended, "reason", from.reason);
    ended["startedAt"] = from.startedAt.empty() ? json() : json(from.startedAt);
  }
  return result;
}

json resources_json(const api::ResourceRequirements& from) {
  json result = json::object();
  if (!from.limits.empty()) result["limits"] = from.limits;
  if (!from.requests.empty()) result["requests"] = from.requests;
  return result;
}

json mounts_json(const std::vector<api::VolumeMount>& mounts) {
  json list = json::array();
  for (const auto& from : mounts) {
    json one = json::object();
    one["mountPath"] = from.mountPath;
    one["name"] = from.name;
    if (from.readOnly) one["readOnly"] = true;
    put(one, "recursiveReadOnly", from.recursiveReadOnly);
    list.push_back(std::move(one));
  }
  return list;
}

json containers_json(const std::vector<api::ContainerStatus>& statuses) {
  json list = json::array();
  for (const auto& from : statuses) {
    json one = json::object();
    if (!from.allocatedResources.empty()) one["allocatedResources"] = from.allocatedResources;
    put(one, "containerID", from.containerID);
    one["image"] = from.image;
    one["imageID"] = from.imageID;
    one["lastState"] = state_json(from.lastState);
    one["name"] = from.name;
    one["ready"] = from.ready;
    one["restartCount"] = from.restartCount;
    if (from.resources) one["resources"] = resources_json(*from.resources);
    if (from.started) one["started"] = *from.started;
    one["state"] = state_json(from.state);
    if (from.user && from.user->linux_) {
      json& user = one["user"]["linux"] = json::object();
      user["gid"] = from.user->linux_->gid;
      user["supplementalGroups"] = from.user->linux_->supplementalGroups;
      user["uid"] = from.user->linux_->uid;
    }
    if (!from.volumeMounts.empty()) one["volumeMounts"] = mounts_json(from.volumeMounts);
    list.push_back(std::move(one));
  }
  return list;
}

json pod_condition_json(const api::Condition& from) {
  json one = json::object();
  one["lastProbeTime"] = nullptr;
  one["lastTransitionTime"] = from.lastTransitionTime;
  put(one, "message", from.message);
  if (from.observedGeneration != 0) one["observedGeneration"] = from.observedGeneration;
  put(one, "reason", from.reason);
  one["status"] = from.status;
  one["type"] = from.type;
  return one;
}

json ips_json(const std::vector<api::PodIP>& ips) {
  json list = json::array();
  for (const auto& from : ips) {
    json one = json::object();
    one["ip"] = from.ip;
    list.push_back(std::move(one));
  }
  return list;
}

// All fields that the kubelet owns, except the conditions.
json fields_json(const api::PodStatus& status) {
  json object = json::object();
  if (!status.containerStatuses.empty()) object["containerStatuses"] = containers_json(status.containerStatuses);
  if (!status.ephemeralContainerStatuses.empty()) {
    object["ephemeralContainerStatuses"] = containers_json(status.ephemeralContainerStatuses);
  }
  put(object, "hostIP", status.hostIP);
  if (!status.hostIPs.empty()) object["hostIPs"] = ips_json(status.hostIPs);
  if (!status.initContainerStatuses.empty()) {
    object["initContainerStatuses"] = containers_json(status.initContainerStatuses);
  }
  put(object, "message", status.message);
  if (status.observedGeneration != 0) object["observedGeneration"] = status.observedGeneration;
  put(object, "phase", status.phase);
  put(object, "podIP", status.podIP);
  if (!status.podIPs.empty()) object["podIPs"] = ips_json(status.podIPs);
  put(object, "reason", status.reason);
  put(object, "startTime", status.startTime);
  return object;
}

// The members that differ; null for those that were removed.
json difference(const json& before, const json& after) {
  json result = json::object();
  for (const auto& [name, value] : after.items()) {
    if (auto it = before.find(name); it == before.end() || *it != value) result[name] = value;
  }
  for (const auto& [name, value] : before.items()) {
    if (!after.contains(name)) result[name] = nullptr;
  }
  return result;
}

json conditions_difference(const api::PodStatus& before, const api::PodStatus& after) {
  json changed = json::array();
  for (auto type : kOwnConditions) {
    const auto* to = api::find_condition(after.conditions, type);
    const auto* from = api::find_condition(before.conditions, type);
    if (!to) {
      if (from && !is_shared(type)) changed.push_back(json{{"$patch", "delete"}, {"type", type}});
      continue;
    }
    json wanted = pod_condition_json(*to);
    if (!from) {
      changed.push_back(std::move(wanted));
      continue;
    }
    json delta = difference(pod_condition_json(*from), wanted);
    if (delta.empty()) continue;
    delta["type"] = to->type;
    changed.push_back(std::move(delta));
  }
  return changed;
}

}  // namespace

bool is_same_status(const api::PodStatus& a, const api::PodStatus& b) {
  auto fields = [](const api::PodStatus& one) {
    return std::tie(one.phase, one.reason, one.message, one.hostIP, one.podIP, one.startTime, one.observedGeneration,
                    one.hostIPs, one.podIPs, one.containerStatuses, one.initContainerStatuses,
                    one.ephemeralContainerStatuses);
  };
  if (fields(a) != fields(b)) return false;
  return std::ranges::all_of(kOwnConditions, [&](std::string_view type) {
    const auto* left = api::find_condition(a.conditions, type);
    const auto* right = api::find_condition(b.conditions, type);
    if (!right && is_shared(type)) return true;
    if (!left || !right) return left == right;
    return left->status == right->status && left->reason == right->reason && left->message == right->message &&
           left->lastTransitionTime == right->lastTransitionTime &&
           left->observedGeneration == right->observedGeneration;
  });
}

std::string status_patch(const std::string& uid, const api::PodStatus& before, const api::PodStatus& after) {
  json patch = json::object();
  patch["metadata"]["uid"] = uid;
  json status = difference(fields_json(before), fields_json(after));
  if (json changed = conditions_difference(before, after); !changed.empty()) {
    status["conditions"] = std::move(changed);
    json order = json::array();
    for (const auto& condition : after.conditions) {
      json one = json::object();
      one["type"] = condition.type;
      order.push_back(std::move(one));
    }
    status["$setElementOrder/conditions"] = std::move(order);
  }
  patch["status"] = std::move(status);
  return api::json_text(patch);
}

}  // namespace kubeloop::kubelet_sim
