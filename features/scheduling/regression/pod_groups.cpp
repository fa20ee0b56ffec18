// Reads the gang of a pod as the coscheduling plugin, Volcano and Koordinator name it, and counts the gangs' pods.
#include "features/scheduling/regression/pod_groups.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <span>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kGroupNameKeys[] = {"scheduling.x-k8s.io/pod-group", "pod-group.scheduling.sigs.k8s.io",
                                          "pod-group.scheduling.sigs.k8s.io/name", "scheduling.k8s.io/group-name",
                                          "gang.scheduling.koordinator.sh/name"};
constexpr const char* kGroupMinimumKeys[] = {"pod-group.scheduling.sigs.k8s.io/min-available",
                                             "gang.scheduling.koordinator.sh/min-available"};

// The value of the first of these keys among the pod's labels or annotations; "" if it has none.
std::string_view label_or_annotation(const scheduler::PodInfo& pod, std::span<const char* const> keys) {
  for (const std::string_view key : keys) {
    for (const auto* place : {&pod.labels(), &pod.pod->metadata.annotations}) {
      for (const auto& [name, value] : *place) {
        if (name == key) return value;
      }
    }
  }
  return "";
}

std::string group_key_of(const scheduler::PodInfo& pod) {
  const std::string_view name = label_or_annotation(pod, kGroupNameKeys);
  return name.empty() ? "" : concatenated({pod.namespace_(), "/", name});
}

}  // namespace

bool is_gpu_resource(const std::string& name) {
  return to_lower(name).contains("gpu");
}

std::int64_t gpus_in(const scheduler::ResourceAmounts& amounts) {
  std::int64_t gpus = 0;
  for (const auto& [name, amount] : amounts.scalars) gpus += is_gpu_resource(name) ? amount : 0;
  return gpus;
}

std::string peers_of(const scheduler::PodInfo& pod) {
  const std::string group = group_key_of(pod);
  if (group.empty()) return "";
  const auto& requests = pod.requests.real;
  std::uint64_t digest = fnv1a(fmt::format("{} {}", requests.milli_cpu, requests.memory));
  for (const auto& [name, amount] : requests.scalars) digest = fnv1a(fmt::format(" {}={}", name, amount), digest);
  return fmt::format("{}:{:04x}", group, static_cast<std::uint16_t>(digest));
}

void PodGroups::note_object(const nlohmann::json& object) {
  const auto& minimum = api::member_of(api::member_of(object, "spec"), "minMember");
  if (api::member_of(object, "kind") != "PodGroup" || !minimum.is_number_integer()) return;
  const auto& metadata = object["metadata"];
  minimums_[metadata.value("namespace", "") + "/" + metadata.value("name", "")] = minimum.get<std::int64_t>();
}

void PodGroups::note_waiting(const scheduler::PodInfo& pod) {
  const std::string group = group_key_of(pod);
  if (group.empty()) return;
  groups_.try_emplace(group);
  waiting_[pod.uid()] = group;
  if (const auto minimum = parse_number<std::int64_t>(label_or_annotation(pod, kGroupMinimumKeys)))
    minimums_[group] = *minimum;
}

void PodGroups::end_wait(const std::string& uid) {
  waiting_.erase(uid);
}

void PodGroups::count_placed(const scheduler::PodInfo& pod, int sign) {
  const std::string key = group_key_of(pod);
  if (key.empty()) return;
  Group& group = groups_[key];
  group.placed += sign;
  group.gpus += sign * gpus_in(pod.requests.real);
}

PodGroups::Partial PodGroups::partial() const {
  Partial found;
  for (const auto& [uid, key] : waiting_) {
    const Group& group = groups_.at(key);
    const auto minimum = minimums_.find(key);
    if (group.placed == 0 || (minimum != minimums_.end() && group.placed >= minimum->second)) continue;
    if (found.groups.insert(key).second) found.gpus += group.gpus;
  }
  return found;
}

}  // namespace kubeloop::simulator
