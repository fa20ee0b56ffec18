// Says why claims get no devices on a node, by narrowing its devices down step by step. Declared in allocator.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "libs/api/device_rules.hpp"
#include "libs/api/node_rules.hpp"
#include "scheduler/devices/allocator.hpp"
#include "scheduler/devices/consumption.hpp"

namespace kubeloop::scheduler {
namespace {

struct NodeDevice {
  const KnownSlice* slice;
  std::size_t index;
  const ReachedPool* pool;

  const api::Device& spec() const { return slice->spec().devices[index]; }
  const std::string& id() const { return slice->id(index); }
};
using NodeDevices = std::vector<NodeDevice>;

// These three say what keeps a free device from the request; "" = nothing of that kind does.

std::string obstacle_of_taints(const NodeDevice& one, const api::DeviceChoice& choice, const DeviceIndex&) {
  const auto* taint = api::find_untolerated(one.spec().taints, choice.tolerations);
  if (taint == nullptr) return "";
  const std::string value = taint->value.empty() ? "" : "=" + taint->value;
  return fmt::format("has the taint {}{}:{}, which it does not tolerate", taint->key, value, taint->effect);
}

std::string obstacle_of_capacity(const NodeDevice& one, const api::DeviceChoice& choice, const DeviceIndex& index) {
  const auto* used = index.consumed(one.id());
  const auto share = capacity_for(choice, one.spec(), used == nullptr ? api::Amounts() : *used);
  return share ? "" : share.error().text();
}

std::string obstacle_of_counters(const NodeDevice& one, const api::DeviceChoice&, const DeviceIndex& index) {
  if (one.spec().consumesCounters.empty() || index.consumed(one.id()) != nullptr) return "";
  PoolCounters counters(*one.pool, index);
  counters.consume(one.spec(), 1);
  const std::string counter = counters.overdrawn();
  return counter.empty() ? "" : "needs more of the shared counter " + counter + " than other devices leave";
}

// "" if enough of the free devices can be taken, each for itself.
std::string shortage_of_free(const api::DeviceChoice& choice, NodeDevices left, const DeviceIndex& index) {
  const std::size_t unused = left.size();
  // A device that lacks the requested capacity altogether is the least telling example.
  std::ranges::stable_partition(left, [&choice](const NodeDevice& one) {
    const auto share = capacity_for(choice, one.spec(), api::Amounts());
    return share.has_value() || share.error().kind != CapacityShortage::Kind::kUnknown;
  });
  std::vector<std::string> examples;
  bool has_lost_one = false;
  for (const auto obstacle_of : {obstacle_of_capacity, obstacle_of_taints, obstacle_of_counters}) {
    std::string example;
    std::erase_if(left, [&](const NodeDevice& one) {
      const std::string obstacle = obstacle_of(one, choice, index);
      if (example.empty() && !obstacle.empty()) example = one.spec().name + " " + obstacle;
      return !obstacle.empty();
    });
    if (example.empty()) continue;
    examples.push_back(std::move(example));
    has_lost_one = has_lost_one || obstacle_of != obstacle_of_capacity;  // "all" means those with enough capacity
  }
  if (choice.wants_all() ? !left.empty() && !has_lost_one : std::ssize(left) >= choice.count) return "";
  return fmt::format("{} of {} free devices can be used: {}", left.size(), unused, fmt::join(examples, ", and "));
}

// "" if the node has enough for this alternative alone.
std::string shortage_of_choice(const api::DeviceChoice& choice, NodeDevices left, const ClusterObjects& objects) {
  const auto* device_class = objects.device_classes.find(choice.deviceClassName);
  if (device_class == nullptr) return "there is no DeviceClass " + choice.deviceClassName;
  const std::int64_t least = choice.wants_all() ? 1 : choice.count;
  const std::string wanted = choice.wants_all() ? "all" : std::to_string(least);
  const auto keep = [&left](const api::DeviceSelector& selector) {
    std::erase_if(
        left, [&](const auto& one) { return !one.slice->matches(selector.cel.expression, one.index).value_or(false); });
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
  const std::int64_t matching = std::ssize(left);
  std::erase_if(left, [&](const NodeDevice& one) { return !choice.adminAccess && objects.devices.is_held(one.id()); });
  if (std::ssize(left) < (choice.wants_all() ? matching : least)) {
    return fmt::format("it wants {}, and {} of {} matching devices are free", wanted, left.size(), matching);
  }
  const std::string lack = shortage_of_free(choice, std::move(left), objects.devices);
  return lack.empty() ? "" : fmt::format("it wants {}, and {}", wanted, lack);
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
    if (constraint.matchAttribute.empty()) {
      return "enough devices are free, but not with different " + constraint.distinctAttribute + " (distinctAttribute)";
    }
    return "enough devices are free, but not with the same " + constraint.matchAttribute + " (matchAttribute)";
  }
  return "";
}

}  // namespace

std::string device_shortage(std::span<const ClaimPtr> claims, const api::Node& node, const ClusterObjects& objects) {
  NodeDevices devices;
  std::string unusable;
  const auto pools = objects.devices.pools_of(node);
  for (const auto& pool : pools) {
    if (!pool.is_valid()) unusable += "; " + pool.flaw;
    if (!pool.is_complete) unusable += "; the pool " + pool.id + " has not as many slices as resourceSliceCount says";
    if (!pool.is_usable()) continue;
    for (const auto* slice : pool.slices) {
      for (std::size_t i = 0; i < slice->spec().devices.size(); ++i) {
        if (slice->offers(i, node)) devices.push_back({slice, i, &pool});
      }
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
  if (pick_devices(claims, node, objects)) return "";
  if (std::ranges::any_of(devices, [](const NodeDevice& one) { return !one.spec().consumesCounters.empty(); })) {
    return "each device could be used alone, but not enough of them together: they consume shared counters";
  }
  return "each request could be met alone, but not all of them together";
}

}  // namespace kubeloop::scheduler
