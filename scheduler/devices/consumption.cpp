// Applies the request policies of capacities, and keeps the balance of counters.
#include "scheduler/devices/consumption.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace kubeloop::scheduler {
namespace {

api::Quantity device_quantity(const std::string& text) {
  return api::parse_quantity(text).value_or(api::Quantity());
}

// No value if the range allows nothing as large.
std::optional<api::Quantity> rounded_into_range(api::Quantity wanted, const api::CapacityRange& range) {
  const api::Quantity least = device_quantity(range.min);
  const __int128 step = device_quantity(range.step).value();
  if (wanted < least) {
    wanted = least;
  } else if (step > 0) {
    constexpr __int128 kNano = 1'000'000'000;
    const __int128 steps = (static_cast<__int128>(wanted.value()) - least.value() + step - 1) / step;
    wanted = api::Quantity::from_nano((least.value() + steps * step) * kNano, api::QuantityFormat::kBinarySI);
  }
  if (!range.max.empty() && wanted > device_quantity(range.max)) return std::nullopt;
  return wanted;
}

std::optional<api::Quantity> rounded_by_policy(api::Quantity wanted, const api::CapacityRequestPolicy& policy) {
  if (policy.validRange) return rounded_into_range(wanted, *policy.validRange);
  if (policy.validValues.empty()) return wanted;
  const auto enough = std::ranges::find_if(policy.validValues,
                                           [&](const std::string& valid) { return device_quantity(valid) >= wanted; });
  return enough == policy.validValues.end() ? std::nullopt : std::optional(device_quantity(*enough));
}

api::Quantity unnamed_share(const api::DeviceCapacity& capacity) {
  const bool has_default = capacity.requestPolicy && !capacity.requestPolicy->default_.empty();
  return device_quantity(has_default ? capacity.requestPolicy->default_ : capacity.value);
}

}  // namespace

std::string CapacityShortage::text() const {
  if (kind == Kind::kUnknown) return fmt::format("has no capacity {}", name);
  if (kind == Kind::kAgainstPolicy) return fmt::format("allows no {} of {} (requestPolicy)", wanted.text(), name);
  return fmt::format("has {} of {} left, not {}", left.text(), name, wanted.text());
}

std::expected<api::Amounts, CapacityShortage> capacity_for(const api::DeviceChoice& choice, const api::Device& device,
                                                           const api::Amounts& used) {
  using Kind = CapacityShortage::Kind;
  static const api::StringMap kNoRequests;
  const api::StringMap& requests = choice.capacity ? choice.capacity->requests : kNoRequests;
  for (const auto& [name, amount] : requests) {
    if (!device.capacity.contains(name)) return std::unexpected(CapacityShortage{Kind::kUnknown, name});
  }
  api::Amounts consumed;
  for (const auto& [name, capacity] : device.capacity) {
    const auto request = requests.find(name);
    api::Quantity share = request == requests.end() ? unnamed_share(capacity) : device_quantity(request->second);
    if (request != requests.end() && capacity.requestPolicy) {
      const auto rounded = rounded_by_policy(share, *capacity.requestPolicy);
      if (!rounded) return std::unexpected(CapacityShortage{Kind::kAgainstPolicy, name, share});
      share = *rounded;
    }
    api::Quantity left = device_quantity(capacity.value);
    if (const auto taken = used.find(name); taken != used.end()) left -= taken->second;
    if (share > left) return std::unexpected(CapacityShortage{Kind::kTooLittle, name, share, left});
    consumed.emplace(name, share);
  }
  return consumed;
}

PoolCounters::PoolCounters(const ReachedPool& pool, const DeviceIndex& index) {
  for (const auto* slice : pool.all_slices) {
    for (const auto& set : slice->spec().sharedCounters) {
      for (const auto& [name, counter] : set.counters) left_[{set.name, name}] = device_quantity(counter.value);
    }
  }
  for (const auto* slice : pool.all_slices) {
    const auto& devices = slice->spec().devices;
    for (std::size_t i = 0; i < devices.size(); ++i) {
      if (index.is_held_or_shared(slice->id(i))) consume(devices[i], 1);
    }
  }
}

void PoolCounters::consume(const api::Device& device, int change) {
  for (const auto& set : device.consumesCounters) {
    for (const auto& [name, counter] : set.counters) {
      const api::Quantity amount = device_quantity(counter.value);
      left_[{set.counterSet, name}] -= change > 0 ? amount : -amount;
    }
  }
}

std::string PoolCounters::overdrawn() const {
  const auto found = std::ranges::find_if(left_, [](const auto& counter) { return counter.second.is_negative(); });
  return found == left_.end() ? "" : fmt::format("{} of {}", found->first.second, found->first.first);
}

}  // namespace kubeloop::scheduler
