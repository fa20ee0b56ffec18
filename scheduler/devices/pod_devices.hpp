// The claims of one pod for devices during one decision: whether it can use them at all, what they mean for each node,
// and the plan for the chosen one. Points into the snapshot.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "scheduler/devices/claim_binding.hpp"
#include "scheduler/devices/extended_resources.hpp"

namespace kubeloop::scheduler {

// Each claim of the pod once, or the reason why one is missing or not its own.
std::expected<std::vector<ClaimPtr>, std::string> device_claims_of(const api::Pod& pod, const ClusterObjects& objects);

// A step that gives the claim this status.allocation.
DevicePlan::Step allocating_step(ClaimPtr claim, std::string allocation);

class PodDevices {
 public:
  explicit PodDevices(const Snapshot& snapshot, Duration binding_timeout = kDeviceBindingTimeout)
      : snapshot_(snapshot), binding_timeout_(binding_timeout) {}

  // Skip if the pod has no claims, and requests no extended resource that devices provide. Keeps a pointer to `pod`.
  PluginStatus read_claims(const PodInfo& pod);
  bool has_claims() const { return !claims_.empty() || !backed_.names.empty(); }
  const DeviceBackedResources& backed_resources() const { return backed_; }
  // The claim for extended resources that an earlier attempt has left behind. May be null.
  const ClaimPtr& stale_claim() const { return stale_; }
  // With the one for extended resources, if the pod needs it there.
  std::vector<ClaimPtr> claims_to_allocate(const NodeInfo& node) const;

  PluginStatus check(const NodeInfo& node) const;
  // Higher if earlier alternatives can be met. 0 for a node that check() has not passed.
  std::int64_t preference(const NodeInfo& node) const;
  // An allocated claim that has kept the pod from a node, and that nobody else uses. May be null.
  ClaimPtr claim_to_give_up(const api::Pod& pod) const;
  std::expected<DevicePlan, PluginStatus> plan_on(const std::string& node) const;

 private:
  bool is_available(const api::ResourceClaim& allocated, const api::Node& node) const;

  const Snapshot& snapshot_;
  Duration binding_timeout_;
  const PodInfo* pod_ = nullptr;
  DeviceBackedResources backed_;
  ClaimPtr stale_;
  std::vector<ClaimPtr> claims_, unallocated_;
  // What check() has found.
  mutable std::map<NodeSlot, std::int64_t> preferences_;
  mutable std::map<std::string, ClaimPtr> out_of_reach_;  // by name
};

}  // namespace kubeloop::scheduler
