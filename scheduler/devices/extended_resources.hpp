// Extended resources that DRA devices provide: on a node that has none of such a resource, the scheduler creates a
// claim for what the pod's containers request. Pure. Source: DRAExtendedResource in kube-scheduler's DynamicResources.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scheduler/devices/allocator.hpp"

namespace kubeloop::scheduler {

inline constexpr const char* kExtendedClaimAnnotation = "resource.kubernetes.io/extended-resource-claim";

// Those of a pod's requests that a DeviceClass provides. DynamicResources leaves them in the CycleState, if there are
// any, for NodeResourcesFit.
struct DeviceBackedResources {
  std::vector<std::string> names;  // sorted
};
DeviceBackedResources device_backed_resources(const PodInfo& pod, const ClusterObjects& objects);

struct ExtendedClaim {
  ClaimPtr claim;  // has its name, but does not exist yet
  std::vector<api::ExtendedResourceRequest> mappings;
};
// No value if the pod needs no claim on this node.
std::optional<ExtendedClaim> extended_claim_on(const NodeInfo& node, const PodInfo& pod, const Snapshot& snapshot);

// "NAMESPACE/POD-extended-resources-", shortened as generated names are.
std::string extended_claim_prefix(const api::Pod& pod);
// The claim that was created for this pod, or null.
ClaimPtr find_extended_claim(const api::Pod& pod, const ClusterObjects& objects);

struct ResourceUsage {
  std::int64_t capacity = 0, used = 0;
};
// For scores: how many devices for the resource the node reaches, and how many of them are allocated.
ResourceUsage device_usage(std::string_view resource, const api::Node& node, const ClusterObjects& objects);

}  // namespace kubeloop::scheduler
