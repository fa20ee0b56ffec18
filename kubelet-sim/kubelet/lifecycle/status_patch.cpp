// Compares two pod statuses, and builds the patch that sends only the changed fields to the API server. Its
// members are written in the order of their names.
#include "kubelet-sim/kubelet/lifecycle/pod_status.hpp"
#include "libs/api/codec/json_writer.hpp"

#include <algorithm>
#include <array>
#include <tuple>

namespace kubeloop::kubelet_sim {
namespace {

using api::JsonWriter;

constexpr std::array<std::string_view, 9> kOwnConditions = {
    "DisruptionTarget",          "PodResizePending", "PodResizeInProgress",
    "PodReadyToStartContainers", "Initialized",      "Ready",
    "ContainersReady",           "PodScheduled",     kAllContainersRestarting};

// Evictions, preemption and controllers set this condition too. The kubelet may replace it, but never removes it.
bool is_shared(std::string_view type) {
  return type == "DisruptionTarget";
}

void write_text_or_null(JsonWriter& out, std::string_view name, const std::string& text) {
  text.empty() ? out.name(name).raw("null") : out.member(name, text);
}

void write_amounts(JsonWriter& out, std::string_view name, const api::StringMap& amounts) {
  if (amounts.empty()) return;
  out.name(name).object();
  for (const auto& [resource, amount] : amounts) out.member(resource, amount);
  out.end();
}

void write_container_state(JsonWriter& out, const api::ContainerState& state) {
  out.object();
  if (state.running) out.name("running").object().member("startedAt", state.running->startedAt).end();
  if (const auto& ended = state.terminated) {
    out.name("terminated").object().member_unless_empty("containerID", ended->containerID);
    out.member("exitCode", ended->exitCode);
    write_text_or_null(out, "finishedAt", ended->finishedAt);
    out.member_unless_empty("message", ended->message).member_unless_empty("reason", ended->reason);
    write_text_or_null(out, "startedAt", ended->startedAt);
    out.end();
  }
  if (const auto& waiting = state.waiting) {
    out.name("waiting").object().member_unless_empty("message", waiting->message);
    out.member_unless_empty("reason", waiting->reason).end();
  }
  out.end();
}

void write_mounts(JsonWriter& out, const std::vector<api::VolumeMount>& mounts) {
  out.list();
  for (const auto& mount : mounts) {
    out.object().member("mountPath", mount.mountPath).member("name", mount.name);
    if (mount.readOnly) out.member("readOnly", true);
    out.member_unless_empty("recursiveReadOnly", mount.recursiveReadOnly).end();
  }
  out.end();
}

void write_status_entry(JsonWriter& out, const api::ContainerStatus& from) {
  write_amounts(out.object(), "allocatedResources", from.allocatedResources);
  out.member_unless_empty("containerID", from.containerID).member("image", from.image).member("imageID", from.imageID);
  write_container_state(out.name("lastState"), from.lastState);
  out.member("name", from.name).member("ready", from.ready);
  if (from.resources) {
    write_amounts(out.name("resources").object(), "limits", from.resources->limits);
    write_amounts(out, "requests", from.resources->requests);
    out.end();
  }
  out.member("restartCount", from.restartCount);
  if (from.started) out.member("started", *from.started);
  write_container_state(out.name("state"), from.state);
  if (from.user && from.user->linux_) {
    const api::LinuxUser& user = *from.user->linux_;
    out.name("user").object().name("linux").object().member("gid", user.gid).name("supplementalGroups").list();
    for (const auto group : user.supplementalGroups) out.value(group);
    out.end().member("uid", user.uid).end().end();
  }
  if (!from.volumeMounts.empty()) write_mounts(out.name("volumeMounts"), from.volumeMounts);
  out.end();
}

std::string status_list_text(const std::vector<api::ContainerStatus>& entries) {
  if (entries.empty()) return "null";
  JsonWriter out;
  out.list();
  for (const auto& entry : entries) write_status_entry(out, entry);
  return out.end().take();
}

// These write the member if it differs; as null if it was removed.
void write_change(JsonWriter& out, std::string_view name, const std::string& before, const std::string& after) {
  if (before != after) write_text_or_null(out, name, after);
}

void write_change(JsonWriter& out, std::string_view name, std::int64_t before, std::int64_t after) {
  if (before != after) after == 0 ? out.name(name).raw("null") : out.member(name, after);
}

void write_change(JsonWriter& out, std::string_view name, const std::vector<api::ContainerStatus>& before,
                  const std::vector<api::ContainerStatus>& after) {
  if (before == after) return;
  // They may differ only in members that a status does not show.
  if (const std::string text = status_list_text(after); text != status_list_text(before)) out.name(name).raw(text);
}

// Lists of addresses are merged by `ip`, so the patch must name those that go.
void write_change(JsonWriter& out, std::string_view name, const std::vector<api::PodIP>& before,
                  const std::vector<api::PodIP>& after) {
  if (before == after) return;
  if (after.empty()) return void(out.name(name).raw("null"));
  out.name(name).list();
  for (const auto& entry : after) out.object().member("ip", entry.ip).end();
  for (const auto& entry : before) {
    if (!std::ranges::count(after, entry)) out.object().member("$patch", "delete").member("ip", entry.ip).end();
  }
  out.end();
}

// Maps are merged, so the patch must name the keys that go.
void write_change(JsonWriter& out, std::string_view name, const api::StringMap& before, const api::StringMap& after) {
  if (before == after) return;
  if (after.empty()) return void(out.name(name).raw("null"));
  api::StringMap changes = after;
  for (const auto& [key, value] : before) changes.emplace(key, "");
  out.name(name).object();
  for (const auto& [key, value] : changes) write_text_or_null(out, key, value);
  out.end();
}

void write_change(JsonWriter& out, std::string_view name, const Boxed<api::ResourceRequirements>& before,
                  const Boxed<api::ResourceRequirements>& after) {
  if (before == after) return;
  if (!after) return void(out.name(name).raw("null"));
  const auto earlier = before.value_or({});
  write_change(out.name(name).object(), "limits", earlier.limits, after->limits);
  write_change(out, "requests", earlier.requests, after->requests);
  out.end();
}

bool is_same_condition(const api::Condition& a, const api::Condition& b) {
  return a.status == b.status && a.reason == b.reason && a.message == b.message &&
         a.lastTransitionTime == b.lastTransitionTime && a.observedGeneration == b.observedGeneration;
}

// Whether the kubelet's condition of that type must be added, changed or removed.
bool is_condition_due(const api::PodStatus& before, const api::PodStatus& after, std::string_view type) {
  const auto* from = api::find_condition(before.conditions, type);
  const auto* to = api::find_condition(after.conditions, type);
  if (!to) return from && !is_shared(type);
  return !from || !is_same_condition(*from, *to);
}

// `from` is null for a new condition.
void write_condition_change(JsonWriter& out, const api::Condition* from, const api::Condition& to) {
  static const api::Condition kNone;
  const api::Condition& before = from ? *from : kNone;
  out.object();
  if (!from) out.name("lastProbeTime").raw("null");
  if (!from || from->lastTransitionTime != to.lastTransitionTime)
    out.member("lastTransitionTime", to.lastTransitionTime);
  write_change(out, "message", before.message, to.message);
  write_change(out, "observedGeneration", before.observedGeneration, to.observedGeneration);
  write_change(out, "reason", before.reason, to.reason);
  if (!from || from->status != to.status) out.member("status", to.status);
  out.member("type", to.type).end();
}

void write_condition_changes(JsonWriter& out, const api::PodStatus& before, const api::PodStatus& after) {
  const auto is_due = [&](std::string_view type) { return is_condition_due(before, after, type); };
  if (std::ranges::none_of(kOwnConditions, is_due)) return;
  out.name("$setElementOrder/conditions").list();
  for (const auto& condition : after.conditions) out.object().member("type", condition.type).end();
  out.end().name("conditions").list();
  for (const auto type : kOwnConditions) {
    if (!is_due(type)) continue;
    if (const auto* to = api::find_condition(after.conditions, type)) {
      write_condition_change(out, api::find_condition(before.conditions, type), *to);
    } else {
      out.object().member("$patch", "delete").member("type", type).end();
    }
  }
  out.end();
}

}  // namespace

bool is_same_status(const api::PodStatus& a, const api::PodStatus& b) {
  auto fields = [](const api::PodStatus& one) {
    return std::tie(one.phase, one.reason, one.message, one.hostIP, one.podIP, one.startTime, one.observedGeneration,
                    one.hostIPs, one.podIPs, one.containerStatuses, one.initContainerStatuses,
                    one.ephemeralContainerStatuses, one.allocatedResources, one.resources);
  };
  return fields(a) == fields(b) &&
         std::ranges::none_of(kOwnConditions, [&](std::string_view type) { return is_condition_due(a, b, type); });
}

std::string status_patch(const std::string& uid, const api::PodStatus& before, const api::PodStatus& after) {
  JsonWriter out;
  out.object().name("metadata").object().member("uid", uid).end().name("status").object();
  const auto compare = [&](std::string_view name, auto member) {
    write_change(out, name, before.*member, after.*member);
  };
  using api::PodStatus;
  compare("allocatedResources", &PodStatus::allocatedResources);
  write_condition_changes(out, before, after);
  compare("containerStatuses", &PodStatus::containerStatuses);
  compare("ephemeralContainerStatuses", &PodStatus::ephemeralContainerStatuses);
  compare("hostIP", &PodStatus::hostIP);
  compare("hostIPs", &PodStatus::hostIPs);
  compare("initContainerStatuses", &PodStatus::initContainerStatuses);
  compare("message", &PodStatus::message);
  compare("observedGeneration", &PodStatus::observedGeneration);
  compare("phase", &PodStatus::phase);
  compare("podIP", &PodStatus::podIP);
  compare("podIPs", &PodStatus::podIPs);
  compare("reason", &PodStatus::reason);
  compare("resources", &PodStatus::resources);
  compare("startTime", &PodStatus::startTime);
  return out.end().end().take();
}

}  // namespace kubeloop::kubelet_sim
