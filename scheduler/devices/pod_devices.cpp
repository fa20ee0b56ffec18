// Checks the claims of a pod, and asks the allocator about each node.
#include "scheduler/devices/pod_devices.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "libs/api/device_rules.hpp"
#include "libs/api/names.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::scheduler {
namespace {

constexpr std::int64_t kMaxAlternatives = 8;

std::string key_of_claim(const api::ResourceClaim& claim) {
  return claim.metadata.namespace_ + "/" + claim.metadata.name;
}

// Why the claim cannot be allocated on any node; "" = it may be.
std::string why_unallocatable(const api::ResourceClaim& claim, const Snapshot& snapshot) {
  for (const auto& [pod, plan] : snapshot.assumed_devices) {
    for (const auto& step : plan.steps) {
      if (step.claim->metadata.uid != claim.metadata.uid || step.allocation_json.empty()) continue;
      return "resource claim " + key_of_claim(claim) + " is in the process of being allocated";
    }
  }
  for (const auto& request : claim.spec.devices.requests) {
    for (const auto& choice : api::choices_of(request)) {
      if (snapshot.objects.device_classes.find(choice.deviceClassName) != nullptr) continue;
      return fmt::format("request {}: device class {} does not exist", api::request_name(request, choice),
                         choice.deviceClassName);
    }
  }
  return "";
}

// Whether the pod requests an extended resource that neither the node nor a DeviceClass knows.
bool lacks_resource(const PodInfo& pod, const api::Node& node, const DeviceBackedResources& backed) {
  return std::ranges::any_of(pod.requests.real.scalars, [&](const auto& scalar) {
    const std::string& name = scalar.first;
    const bool is_extended = api::is_extended_resource(name) || name.starts_with("deviceclass.resource.kubernetes.io/");
    return is_extended && !node.status.allocatable.contains(name) && std::ranges::count(backed.names, name) == 0;
  });
}

// `is_met` says whether the claim has devices for an alternative.
std::int64_t preference_in(const api::ResourceClaim& claim, const auto& is_met) {
  std::int64_t points = 0;
  for (const auto& request : claim.spec.devices.requests) {
    std::int64_t worth = kMaxAlternatives;
    for (const auto& choice : request.firstAvailable) {
      if (is_met(request, choice)) points += worth;
      --worth;
    }
  }
  return points;
}

}  // namespace

std::expected<std::vector<ClaimPtr>, std::string> device_claims_of(const api::Pod& pod, const ClusterObjects& objects) {
  std::vector<ClaimPtr> claims;
  const auto& meta = pod.metadata;
  for (const auto& entry : pod.spec.resourceClaims) {
    const auto name = api::device_claim_name(pod, entry);
    if (!name) {
      return std::unexpected(fmt::format("pod \"{}/{}\": ResourceClaim not created yet", meta.namespace_, meta.name));
    }
    if (name->empty()) continue;
    const auto found = objects.device_claims.all.find(meta.namespace_ + "/" + *name);
    if (found == objects.device_claims.all.end()) {
      return std::unexpected(fmt::format("could not find ResourceClaim \"{}/{}\"", meta.namespace_, *name));
    }
    const ClaimPtr& claim = found->second;
    if (!claim->metadata.deletionTimestamp.empty()) {
      return std::unexpected(fmt::format("resourceclaim \"{}\" is being deleted", *name));
    }
    if (auto error = api::ownership_error(pod, entry, *claim); !error.empty()) return std::unexpected(std::move(error));
    if (std::ranges::count(claims, claim) == 0) claims.push_back(claim);
  }
  return claims;
}

DevicePlan::Step allocating_step(ClaimPtr claim, std::string allocation) {
  auto view = api::decode_view<api::DeviceAllocation>(allocation).value_or(api::DeviceAllocation());
  std::string key = key_of_claim(*claim);
  return {std::move(key), std::move(claim), std::move(view), std::move(allocation)};
}

PluginStatus PodDevices::read_claims(const PodInfo& info) {
  const api::Pod& pod = *info.pod;
  auto claims = device_claims_of(pod, snapshot_.objects);
  if (!claims) return PluginStatus::unresolvable(std::move(claims.error()));
  auto backed = device_backed_resources(info, snapshot_.objects);
  if (claims->empty() && backed.names.empty()) return PluginStatus::skip();
  std::vector<ClaimPtr> unallocated;
  for (const auto& claim : *claims) {
    if (claim->status.reservedFor.size() >= api::kMaxClaimConsumers && !api::is_reserved_for(*claim, pod)) {
      return PluginStatus::unresolvable("resourceclaim in use");
    }
    if (claim->status.allocation) continue;
    if (auto why = why_unallocatable(*claim, snapshot_); !why.empty()) return PluginStatus::unresolvable(why);
    unallocated.push_back(claim);
  }
  pod_ = &info;
  if (!backed.names.empty()) stale_ = find_extended_claim(pod, snapshot_.objects);
  backed_ = std::move(backed);
  claims_ = std::move(*claims);
  unallocated_ = std::move(unallocated);
  return PluginStatus::success();
}

std::vector<ClaimPtr> PodDevices::claims_to_allocate(const NodeInfo& node) const {
  std::vector<ClaimPtr> claims = unallocated_;
  if (backed_.names.empty()) return claims;
  if (auto extended = extended_claim_on(node, *pod_, snapshot_)) claims.push_back(std::move(extended->claim));
  return claims;
}

bool PodDevices::is_available(const api::ResourceClaim& allocated, const api::Node& node) const {
  const auto& selector = allocated.status.allocation->nodeSelector;
  if (selector && !api::matches_any_term(selector->nodeSelectorTerms, node)) return false;
  return binding_state(allocated, snapshot_.now, binding_timeout_).code != PluginStatus::Code::kError;
}

PluginStatus PodDevices::check(const NodeInfo& node) const {
  static const auto kOutOfReach = PluginStatus::unresolvable("resourceclaim not available on the node");
  if (stale_) return PluginStatus::unresolvable("cannot schedule extended resource claim");
  if (!backed_.names.empty() && lacks_resource(*pod_, *node.node, backed_)) {
    return PluginStatus::unresolvable("cannot fit resource");
  }
  const auto wanted = claims_to_allocate(node);
  std::vector<PickedDevices> picked;
  if (!wanted.empty()) {
    auto found = pick_devices(wanted, *node.node, snapshot_.objects);
    if (!found) return found.error();
    picked = std::move(*found);
  }
  bool reaches_all = true;
  std::int64_t points = 0;
  auto next = picked.begin();
  for (const auto& claim : claims_) {
    const auto& allocation = claim->status.allocation;
    if (!allocation) {
      const PickedDevices& devices = *next++;
      points += preference_in(*claim, [&](const auto&, const auto& choice) {
        return std::ranges::count(devices, &choice, &PickedDevice::choice) > 0;
      });
      continue;
    }
    points += preference_in(*claim, [&](const auto& request, const auto& choice) {
      const std::string name = api::request_name(request, choice);
      return std::ranges::count(allocation->devices.results, name, &api::AllocatedDevice::request) > 0;
    });
    if (is_available(*claim, *node.node)) continue;
    out_of_reach_[claim->metadata.name] = claim;
    reaches_all = false;
  }
  if (!reaches_all) return kOutOfReach;
  const bool allocates = !unallocated_.empty() || !backed_.names.empty();
  if (allocates && points > 0) preferences_[node.slot] = points;
  return PluginStatus::success();
}

std::int64_t PodDevices::preference(const NodeInfo& node) const {
  const auto found = preferences_.find(node.slot);
  return found == preferences_.end() ? 0 : found->second;
}

ClaimPtr PodDevices::claim_to_give_up(const api::Pod& pod) const {
  for (const auto& [name, claim] : out_of_reach_) {
    const auto& users = claim->status.reservedFor;
    const bool is_unused = users.empty() || (users.size() == 1 && api::is_reserved_for(*claim, pod));
    const bool is_promised = std::ranges::any_of(snapshot_.assumed_devices, [&](const auto& assumed) {
      return std::ranges::count(assumed.second.steps, key_of_claim(*claim), &DevicePlan::Step::claim_key) > 0;
    });
    if (is_unused && !is_promised) return claim;
  }
  return nullptr;
}

std::expected<DevicePlan, PluginStatus> PodDevices::plan_on(const std::string& node) const {
  const NodeInfo& info = *snapshot_.find(node);
  auto extended = backed_.names.empty() ? std::nullopt : extended_claim_on(info, *pod_, snapshot_);
  std::vector<ClaimPtr> wanted = unallocated_;
  if (extended) wanted.push_back(extended->claim);
  const auto picked = pick_devices(wanted, *info.node, snapshot_.objects);
  if (!picked) return std::unexpected(picked.error());
  DevicePlan plan{.node = node, .is_undone_on_failure = snapshot_.objects.devices.rules.has_binding_conditions};
  auto next = picked->begin();
  const auto step_for = [&](const ClaimPtr& claim) {
    if (claim->status.allocation) return DevicePlan::Step{key_of_claim(*claim), claim};
    return allocating_step(claim, allocation_json(*claim, *next++, node, snapshot_));
  };
  for (const auto& claim : claims_) plan.steps.push_back(step_for(claim));
  if (extended) plan.steps.emplace_back(step_for(extended->claim)).mappings = std::move(extended->mappings);
  return plan;
}

}  // namespace kubeloop::scheduler
