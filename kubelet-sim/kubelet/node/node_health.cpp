// Reads the state of a node's machine, and chooses the pods to evict when memory or disk runs out.
#include "kubelet-sim/kubelet/node/node_health.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "libs/api/quantity.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kMemoryThreshold = 100 << 20;  // memory.available<100Mi
constexpr float kDiskThreshold = 0.15F;               // imagefs.available<15%
constexpr std::int64_t kCriticalPriority = 2'000'000'000;

std::string resource_name(PressedResource resource) {
  return resource == PressedResource::kMemory ? "memory" : "ephemeral-storage";
}

// "300Mi", "20484Ki" or plain bytes.
std::string bytes_text(std::int64_t bytes) {
  for (auto [size, unit] : {std::pair(std::int64_t{1} << 30, "Gi"), std::pair(std::int64_t{1} << 20, "Mi"),
                            std::pair(std::int64_t{1} << 10, "Ki")}) {
    if (bytes >= size && bytes % size == 0) return std::to_string(bytes / size) + unit;
  }
  return std::to_string(bytes);
}

std::int64_t request_of(const api::Container& container, const std::string& resource) {
  auto it = container.resources.requests.find(resource);
  return it == container.resources.requests.end() ? 0 : api::quantity_value(it->second);
}

std::int64_t use_of(const Candidate& candidate, const std::string& container) {
  auto it = candidate.usage.find(container);
  return it == candidate.usage.end() ? 0 : it->second;
}

// By how much the pod is above its request.
std::int64_t excess(const Candidate& candidate, const std::string& resource) {
  std::int64_t sum = 0;
  for (const auto& container : candidate.pod->spec.containers) {
    sum += use_of(candidate, container.name) - request_of(container, resource);
  }
  return sum;
}

}  // namespace

MachineState machine_state(const api::StringMap& annotations) {
  auto text = [&](const char* name) {
    auto it = annotations.find(std::string("kubeloop.dev/") + name);
    return it == annotations.end() ? std::string() : it->second;
  };
  auto quantity = [&](const char* name) {
    std::string value = text(name);
    return api::parse_quantity(value) ? value : std::string();
  };
  MachineState state;
  state.is_network_ready = text("network") != "not-ready";
  state.memory_available = quantity("memory-available");
  state.disk_available = quantity("disk-available");
  state.shutdown = parse_go_duration(text("shutdown"));
  return state;
}

std::optional<Shortage> find_shortage(const MachineState& machine, const api::StringMap& capacity) {
  Shortage shortage;
  shortage.resource = PressedResource::kMemory;
  shortage.available = machine.memory_available;
  shortage.threshold = kMemoryThreshold;
  if (!machine.memory_available.empty() && api::quantity_value(machine.memory_available) < shortage.threshold) {
    return shortage;
  }
  auto disk = capacity.find("ephemeral-storage");
  if (machine.disk_available.empty() || disk == capacity.end()) return std::nullopt;
  shortage.resource = PressedResource::kDisk;
  shortage.available = machine.disk_available;
  // The percentage has single precision, which the threshold in the messages shows.
  shortage.threshold = static_cast<std::int64_t>(static_cast<double>(api::quantity_value(disk->second)) *
                                                 static_cast<double>(kDiskThreshold));
  if (api::quantity_value(machine.disk_available) >= shortage.threshold) return std::nullopt;
  return shortage;
}

const Candidate* next_victim(const std::vector<Candidate>& candidates, const Shortage& shortage) {
  std::string resource = resource_name(shortage.resource);
  const Candidate* victim = nullptr;
  auto rank = [&](const Candidate& one) {
    auto above = excess(one, resource);
    return std::tuple(above > 0 ? 0 : 1, one.pod->spec.priority.value_or(0), -above);
  };
  for (const auto& one : candidates) {
    if (is_critical(*one.pod)) continue;
    if (!victim || rank(one) < rank(*victim)) victim = &one;
  }
  return victim;
}

Eviction eviction_for(const Candidate& victim, const Shortage& shortage) {
  std::string resource = resource_name(shortage.resource);
  Eviction eviction;
  eviction.reason = "Evicted";
  eviction.message = fmt::format("The node was low on resource: {}. Threshold quantity: {}, available: {}. ", resource,
                                 bytes_text(shortage.threshold), shortage.available);
  for (const auto& container : victim.pod->spec.containers) {
    std::int64_t used = use_of(victim, container.name), request = request_of(container, resource);
    if (used <= request) continue;
    eviction.message += fmt::format("Container {} was using {}, request is {}, has larger consumption of {}. ",
                                    container.name, bytes_text(used), bytes_text(request), resource);
  }
  eviction.condition_message = eviction.message;
  return eviction;
}

bool is_critical(const api::Pod& pod) {
  auto source = pod.metadata.annotations.find("kubernetes.io/config.source");
  bool is_static = source != pod.metadata.annotations.end() && source->second != "api";
  return is_static || pod.spec.priority.value_or(0) >= kCriticalPriority;
}

}  // namespace kubeloop::kubelet_sim
