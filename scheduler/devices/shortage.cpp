// Says why claims get no devices on a node, by narrowing its devices down step by step. Declared in allocator.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "libs/api/device_rules.hpp"
#include "scheduler/devices/allocator.hpp"

namespace kubeloop::scheduler {
namespace {

using NodeDevices = std::vector<std::pair<const KnownSlice*, std::size_t>>;

// "" if the node has enough for this alternative alone.
std::string shortage_of_choice(const api::DeviceChoice& choice, NodeDevices left, const ClusterObjects& objects) {
  const auto* device_class = objects.device_classes.find(choice.deviceClassName);
  if (device_class == nullptr) return "there is no DeviceClass " + choice.deviceClassName;
  const std::int64_t least = choice.wants_all() ? 1 : choice.count;
  const std::string wanted = choice.wants_all() ? "all" : std::to_string(least);
  const auto keep = [&left](const api::DeviceSelector& selector) {
    std::erase_if(left, [&](const auto& one) {
      return !one.first->matches(selector.cel.expression, one.second).value_or(false);
    });
  };
  std::ranges::for_each(device_class->spec.selectors, keep);
  if (std::ssize(left) < least) {
    return fmt::format("it wants {}, and the node has {} of the class {}", wanted, left.size(), choice.deviceClassName);
  }
  for (const auto& selector : choice.selectors) {
    const std::size_t before = left.size();
    keep(selector);
    if (std::ssize(left) >= least) continue;
    std::string text = selector.cel.expression;
    std::ranges::replace(text, '\n', ' ');
    return fmt::format("it wants {}, and {} of {} devices match the selector `{}`", wanted, left.size(), before, text);
  }
  const auto is_free = [&](const auto& one) { return !objects.devices.is_held(one.first->id(one.second)); };
  const std::int64_t unused = choice.adminAccess ? std::ssize(left) : std::ranges::count_if(left, is_free);
  if (unused >= (choice.wants_all() ? std::ssize(left) : least)) return "";
  return fmt::format("it wants {}, and {} of {} matching devices are free", wanted, unused, left.size());
}

// "" if one of its alternatives can be met.
std::string shortage_of_request(const api::DeviceRequest& request, const NodeDevices& devices,
                                const ClusterObjects& objects) {
  std::vector<std::string> parts;
  for (const auto& choice : api::choices_of(request)) {
    const std::string lack = shortage_of_choice(choice, devices, objects);
    if (lack.empty()) return "";
    parts.push_back("request " + api::request_name(request, choice) + ": " + lack);
  }
  return fmt::to_string(fmt::join(parts, ", and "));
}

// "" unless the claim could be met without its constraints.
std::string shortage_by_constraints(const ClaimPtr& claim, const api::Node& node, const ClusterObjects& objects) {
  const auto relaxed = std::make_shared<api::ResourceClaim>(*claim);
  relaxed->spec.devices.constraints.clear();
  const std::vector<ClaimPtr> alone = {relaxed};
  if (!pick_devices(alone, node, objects)) return "";
  for (const auto& constraint : claim->spec.devices.constraints) {
    relaxed->spec.devices.constraints.push_back(constraint);
    if (pick_devices(alone, node, objects)) continue;
    return "enough devices are free, but not with the same " + constraint.matchAttribute + " (matchAttribute)";
  }
  return "";
}

}  // namespace

std::string device_shortage(std::span<const ClaimPtr> claims, const api::Node& node, const ClusterObjects& objects) {
  NodeDevices devices;
  std::string unusable;
  for (const auto& pool : objects.devices.pools_of(node)) {
    if (!pool.is_valid) unusable += "; two devices of the pool " + pool.id + " have the same name";
    if (!pool.is_complete) unusable += "; the pool " + pool.id + " has not as many slices as resourceSliceCount says";
    if (!pool.is_valid || !pool.is_complete) continue;
    for (const auto* slice : pool.slices) {
      for (std::size_t i = 0; i < slice->spec().devices.size(); ++i) devices.emplace_back(slice, i);
    }
  }
  if (devices.empty()) return "no ResourceSlice offers devices there" + unusable;
  for (const auto& claim : claims) {
    for (const auto& request : claim->spec.devices.requests) {
      const std::string lack = shortage_of_request(request, devices, objects);
      if (!lack.empty()) return fmt::format("claim {}, {}{}", claim->metadata.name, lack, unusable);
    }
  }
  for (const auto& claim : claims) {
    const std::string lack = shortage_by_constraints(claim, node, objects);
    if (!lack.empty()) return fmt::format("claim {}: {}", claim->metadata.name, lack);
  }
  return pick_devices(claims, node, objects) ? "" : "each request could be met alone, but not all of them together";
}

}  // namespace kubeloop::scheduler
