// What a request takes of a device: a share of its capacity, and counters that it has in common with other devices of
// its pool. Pure. Source: consumable capacity and partitionable devices in k8s.io/dynamic-resource-allocation.
#pragma once
#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "scheduler/framework/device_index.hpp"

namespace kubeloop::scheduler {

struct CapacityShortage {
  enum class Kind { kUnknown, kAgainstPolicy, kTooLittle };
  Kind kind;
  std::string_view name;  // of the capacity; points into the request or the device
  api::Quantity wanted, left;

  std::string text() const;
};

// How much of each capacity of the device the request consumes, rounded up by the device's policy. A capacity that it
// does not name counts with its default, or whole. `used` is what other shares consume.
std::expected<api::Amounts, CapacityShortage> capacity_for(const api::DeviceChoice& choice, const api::Device& device,
                                                           const api::Amounts& used);

// What is left of the counters of a valid pool. Points into its slices.
class PoolCounters {
 public:
  // Subtracts what the allocated devices consume, also those of other nodes.
  PoolCounters(const ReachedPool& pool, const DeviceIndex& index);

  // Takes the counters of the device (1), even if there are too few, or gives them back (-1).
  void consume(const api::Device& device, int change);
  // "COUNTER of SET" for the first counter of which more is consumed than the pool has; "" if there is none.
  std::string overdrawn() const;

 private:
  std::map<std::pair<std::string_view, std::string_view>, api::Quantity> left_;  // by set and counter
};

}  // namespace kubeloop::scheduler
