// What happens to a pod's claims between the decision and the binding: the writes that allocate, reserve or give them
// up, and the wait for the drivers' binding conditions. Pure. Source: PreBind of kube-scheduler's DynamicResources.
#pragma once
#include <vector>

#include "scheduler/framework/plugin.hpp"

namespace kubeloop::scheduler {

// For all devices of a pod to become ready, unless DynamicResourcesArgs say otherwise.
inline constexpr Duration kDeviceBindingTimeout = std::chrono::minutes(10);

// In the order in which they must be sent.
std::vector<ApiWrite> reserving_writes(const DevicePlan& plan, const api::Pod& pod);
// After a failed binding. These writes, like the next two kinds, may be sent in any order.
std::vector<ApiWrite> unreserving_writes(const DevicePlan& plan, const api::Pod& pod);
ApiWrite deallocating_write(const api::ResourceClaim& claim);
std::vector<ApiWrite> deleting_writes(const api::ResourceClaim& claim);

// For an allocated claim. Success if the drivers have met its binding conditions, or if it has none. An error if they
// report a failure, or if `timeout` has passed since the allocation. Otherwise kPending.
PluginStatus binding_state(const api::ResourceClaim& claim, WallTime now, Duration timeout);
// See PreBindPlugin::progress(). A kPending has a message if it waits for a driver.
PluginStatus binding_progress(const DevicePlan& plan, const Snapshot& snapshot, Duration waited, Duration timeout);

}  // namespace kubeloop::scheduler
