// Gathers the slices that a node reaches into pools, and checks that each pool is complete and valid. Declared in
// device_index.hpp. Source: GatherPools in k8s.io/dynamic-resource-allocation/structured.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "libs/api/node_rules.hpp"
#include "scheduler/framework/device_index.hpp"

namespace kubeloop::scheduler {
namespace {

// `place` is the spec of a slice, or a device.
bool names_node(const auto& place, const api::Node& node) {
  if (!place.nodeName.empty()) return place.nodeName == node.metadata.name;
  return place.allNodes || (place.nodeSelector && api::matches_any_term(place.nodeSelector->nodeSelectorTerms, node));
}

bool has_counters(const KnownSlice* slice) {
  return !slice->spec().sharedCounters.empty();
}

std::int64_t generation_of_slice(const KnownSlice* slice) {
  return slice->spec().pool.generation;
}

bool reaches_slice(const api::Node& node, const api::ResourceSliceSpec& spec) {
  if (!spec.perDeviceNodeSelection) return names_node(spec, node);
  return std::ranges::any_of(spec.devices, [&](const api::Device& device) { return names_node(device, node); });
}

bool has_unique_devices(const KnownSlices& slices) {
  if (slices.size() < 2) return true;  // the API server sees to it within a slice
  std::set<std::string_view> names;
  return std::ranges::all_of(slices, [&](const KnownSlice* slice) {
    return std::ranges::all_of(slice->spec().devices, [&](const auto& one) { return names.insert(one.name).second; });
  });
}

using CounterSets = std::map<std::string_view, const api::CounterSet*>;

// "" if the pool has all that the device consumes.
std::string missing_counter(const api::Device& device, const CounterSets& sets) {
  for (const auto& wanted : device.consumesCounters) {
    const auto set = sets.find(wanted.counterSet);
    if (set == sets.end()) return "counter set " + wanted.counterSet;
    for (const auto& [name, amount] : wanted.counters) {
      if (!set->second->counters.contains(name)) return fmt::format("counter {} in {}", name, wanted.counterSet);
    }
  }
  return "";
}

std::string flaw_of_pool(const ReachedPool& pool) {
  if (!has_unique_devices(pool.slices)) return "two devices of the pool " + pool.id + " have the same name";
  CounterSets sets;
  for (const auto* slice : pool.all_slices) {
    for (const auto& set : slice->spec().sharedCounters) {
      if (!sets.emplace(set.name, &set).second) return "the pool " + pool.id + " has two counter sets " + set.name;
    }
  }
  for (const auto* slice : pool.all_slices) {
    for (const auto& device : slice->spec().devices) {
      const std::string missing = missing_counter(device, sets);
      if (missing.empty()) continue;
      return fmt::format("the pool {} has no {}, which {} consumes", pool.id, missing, device.name);
    }
  }
  return "";
}

bool has_binding_conditions(const ReachedPool& pool) {
  return std::ranges::any_of(pool.slices, [](const KnownSlice* slice) {
    return std::ranges::any_of(slice->spec().devices, [](const auto& one) { return !one.bindingConditions.empty(); });
  });
}

void sort_pools(std::vector<ReachedPool>& pools) {
  std::ranges::sort(pools, {}, [](const ReachedPool& pool) {
    const auto& spec = pool.all_slices.front()->spec();
    return std::tie(spec.driver, spec.pool.name);
  });
  std::ranges::stable_partition(pools,
                                [](const auto& pool) { return !pool.is_usable() || !has_binding_conditions(pool); });
}

}  // namespace

bool KnownSlice::offers(std::size_t device, const api::Node& node) const {
  return !spec().perDeviceNodeSelection || names_node(spec().devices[device], node);
}

KnownSlices DeviceIndex::slices_of(const api::Node& node) const {
  KnownSlices reached;
  for (const std::string& place : {node.metadata.name, std::string()}) {
    const auto slices = by_node_.find(place);
    if (slices == by_node_.end()) continue;
    for (const auto& [name, slice] : slices->second) {
      if (!has_counters(slice.get()) && reaches_slice(node, slice->spec())) reached.push_back(slice.get());
    }
  }
  return reached;
}

std::optional<ReachedPool> DeviceIndex::pool_with(const std::string& id, KnownSlices reached) const {
  KnownSlices published;
  for (const auto& [name, slice] : by_pool_.at(id)) published.push_back(slice.get());
  std::ranges::copy_if(published, std::back_inserter(reached), has_counters);
  if (reached.empty()) return std::nullopt;
  const auto keep_newest = [](KnownSlices& slices) {
    const std::int64_t newest = generation_of_slice(std::ranges::max(slices, {}, generation_of_slice));
    std::erase_if(slices, [newest](const KnownSlice* slice) { return generation_of_slice(slice) != newest; });
    return newest;
  };
  const std::int64_t generation = keep_newest(reached);
  const std::int64_t expected = reached.front()->spec().pool.resourceSliceCount;
  if (rules.has_pool_order) {
    std::ranges::sort(reached, {}, &KnownSlice::name);
    if (std::ssize(reached) == expected) published = reached;  // the node looks no further
  }
  if (keep_newest(published) != generation) return std::nullopt;
  std::erase_if(reached, has_counters);
  ReachedPool pool{id, std::move(reached), std::move(published)};
  pool.is_complete = std::ssize(pool.all_slices) == expected;
  if (pool.is_complete || !rules.has_pool_order) pool.flaw = flaw_of_pool(pool);
  return pool;
}

void DeviceIndex::check_counters_of(const std::string& pool) {
  const auto from_afar = by_pool_.contains(pool) ? pool_with(pool, {}) : std::nullopt;
  if (from_afar && !from_afar->is_usable()) {
    broken_counter_pools_.insert(pool);
  } else {
    broken_counter_pools_.erase(pool);
  }
}

std::vector<ReachedPool> DeviceIndex::pools_of(const api::Node& node) const {
  std::map<std::string, KnownSlices> reached;
  for (const auto* slice : slices_of(node)) reached[slice->pool_id()].push_back(slice);
  for (const auto& id : broken_counter_pools_) reached.try_emplace(id);
  std::vector<ReachedPool> pools;
  for (auto& [id, slices] : reached) {
    if (auto pool = pool_with(id, std::move(slices))) pools.push_back(std::move(*pool));
  }
  if (rules.has_pool_order && pools.size() > 1) sort_pools(pools);
  return pools;
}

}  // namespace kubeloop::scheduler
