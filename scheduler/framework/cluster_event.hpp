// Changes in the cluster that may make an unschedulable pod schedulable, and how they are derived from two versions of
// an object. Plain data and pure functions. Source: ClusterEvent in Kubernetes' scheduling framework.
#pragma once
#include <cstdint>
#include <memory>
#include <vector>

#include "libs/api/views/node.hpp"
#include "scheduler/framework/pod_info.hpp"

namespace kubeloop::scheduler {

struct ClusterObjects;

enum class EventSource {
  kNode,
  kAssignedPod,  // a pod that is bound or assumed; the end of a nomination counts as its deletion
  kPendingPod,   // the waiting pod itself
  kNamespace,
  kService,
  kWorkload,
  kBudget,
  kClaim,
  kVolume,
  kStorageClass,
  kStorageCapacity,  // a CSIStorageCapacity, or a CSIDriver, which says whether capacity matters
  kCSINode,
  kVolumeAttachment,
  kDeviceClaim,
  kDevices,   // a ResourceSlice or a DeviceClass
  kWildcard,  // matches every waiting pod
};

// Bit flags: one event may have several.
namespace action {
inline constexpr std::uint32_t kAdd = 1u << 0;
inline constexpr std::uint32_t kDelete = 1u << 1;
inline constexpr std::uint32_t kUpdateNodeAllocatable = 1u << 2;
inline constexpr std::uint32_t kUpdateNodeLabel = 1u << 3;
inline constexpr std::uint32_t kUpdateNodeTaint = 1u << 4;  // also set when spec.unschedulable becomes false
inline constexpr std::uint32_t kUpdateNodeCondition = 1u << 5;
inline constexpr std::uint32_t kUpdateNodeAnnotation = 1u << 6;
inline constexpr std::uint32_t kUpdatePodLabel = 1u << 7;
inline constexpr std::uint32_t kUpdatePodScaleDown = 1u << 8;
inline constexpr std::uint32_t kUpdatePodToleration = 1u << 9;
inline constexpr std::uint32_t kUpdatePodGatesEliminated = 1u << 10;
inline constexpr std::uint32_t kUpdatePodTerminating = 1u << 11;
inline constexpr std::uint32_t kUpdateOther = 1u << 12;
inline constexpr std::uint32_t kUpdatePodClaims = 1u << 13;  // claims were made from its templates
inline constexpr std::uint32_t kFreedDevices = 1u << 14;     // with another flag: a claim has lost its devices
inline constexpr std::uint32_t kUpdateNodeFeatures = 1u << 15;
inline constexpr std::uint32_t kAny = ~0u;
}  // namespace action

struct ClusterEvent {
  EventSource source = EventSource::kWildcard;
  std::uint32_t actions = 0;
  std::shared_ptr<const api::Node> node_before, node_after;
  PodInfoPtr pod_before, pod_after;
  std::uint64_t revision = 0;               // of the object; 0 if no object changed
  std::string_view kind;                    // of an object that is neither a node nor a pod; in static storage
  std::string key;                          // of such an object
  const ClusterObjects* objects = nullptr;  // as they are now; set unless the event is about a pod
  std::string reserved_for{};               // of a volume: the key of the claim in its claimRef

  // The key of the only claim that a change of a claim or a volume can matter to; "" if there is no such claim.
  const std::string& only_claim() const { return source == EventSource::kClaim ? key : reserved_for; }
};

// The event for a pod that no longer takes room on a node.
ClusterEvent departure_of(PodInfoPtr pod, std::uint64_t revision);

// The event in words: "Node node-4 was added", "Pod default/web changed (labels)".
std::string event_text(const ClusterEvent& event);

// The events after which a plugin is asked whether to retry a pod it rejected.
struct EventInterest {
  EventSource source;
  std::uint32_t actions;

  bool matches(const ClusterEvent& event) const { return source == event.source && (actions & event.actions) != 0; }
};

// The flags for the differences between two versions of a node that matter to scheduling; 0 if there are none.
std::uint32_t node_actions(const api::Node& before, const api::Node& after);
// The same for a pod. Never 0: other changes give kUpdateOther.
std::uint32_t pod_actions(const PodInfo& before, const PodInfo& after);

}  // namespace kubeloop::scheduler
