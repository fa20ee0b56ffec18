// Chooses the devices for the claims of one pod on one node, and says why there are none. Pure. It finds the same
// devices as Kubernetes' allocator: the first that fit, in the order of pools, slices and devices. (Before 1.36, the
// order of pools and slices is left to chance there.) Source: k8s.io/dynamic-resource-allocation/structured.
#pragma once
#include <expected>
#include <span>
#include <string>
#include <vector>

#include "scheduler/framework/diagnosis.hpp"
#include "scheduler/framework/snapshot.hpp"

namespace kubeloop::scheduler {

// Of the search on one node. It stands in for kube-scheduler's filterTimeout, and is the same on every machine.
inline constexpr int kMaxAllocationSteps = 200'000;

using ClaimPtr = std::shared_ptr<const api::ResourceClaim>;

struct PickedDevice {
  const api::DeviceRequest* request;
  const api::DeviceChoice* choice;
  const KnownSlice* slice;
  std::size_t index;      // in the slice
  api::Amounts consumed;  // of a device that allows multiple allocations

  const api::Device& device() const { return slice->spec().devices[index]; }
};
using PickedDevices = std::vector<PickedDevice>;

// allocator.cpp. The devices for each claim; they point into the claims and into `objects`. The classes must exist.
std::expected<std::vector<PickedDevices>, PluginStatus> pick_devices(std::span<const ClaimPtr> claims,
                                                                     const api::Node& node,
                                                                     const ClusterObjects& objects);

// allocation.cpp. The JSON of the claim's status.allocation.
std::string allocation_json(const api::ResourceClaim& claim, const PickedDevices& picked, const std::string& node,
                            const Snapshot& snapshot);

// shortage.cpp. In words: the selector, count, taint, capacity, counter or constraint at which the claims fail on this
// node.
std::string device_shortage(std::span<const ClaimPtr> claims, const api::Node& node, const ClusterObjects& objects);

}  // namespace kubeloop::scheduler
