// Takes the usage from the container's behaviour, or else from its processes.
#include "kubelet-sim/runtime/container_usage.hpp"

#include "libs/api/quantity.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr ResourceUsage kIdleUsage{1, 1 << 20};  // the least that a container without a behaviour uses
constexpr Duration kEarliestOom = 1s;            // after the start of a container

}  // namespace

ResourceUsage capped(ResourceUsage usage, const api::StringMap& limits) {
  for (const auto& [name, text] : limits) {
    if (api::quantity_milli(text) <= 0) continue;
    if (name == "cpu") usage.millicores = std::min(usage.millicores, api::quantity_milli(text));
    if (name == "memory") usage.bytes = std::min(usage.bytes, api::quantity_value(text));
  }
  return usage;
}

ResourceUsage container_usage(const Runtime& runtime, const api::Pod& pod, const api::Container& container,
                              Instant now) {
  const auto* on_node = runtime.find(pod.spec.nodeName, identity_of(pod));
  const auto* record = on_node ? on_node->latest(container.name) : nullptr;
  if (!record || !record->is_running(now)) return {};
  const Behaviour behaviour = runtime.behaviour(pod, container);
  ResourceUsage usage{std::max(record->inside->millicores(), kIdleUsage.millicores),
                      std::max(record->inside->memory_bytes(), kIdleUsage.bytes)};
  if (behaviour.usage.cpu) usage.millicores = behaviour.usage.cpu->at(now - record->started_at);
  if (behaviour.usage.memory) usage.bytes = behaviour.usage.memory->at(now - record->started_at);
  if (on_node->resources) usage = capped(usage, on_node->resources->limits);
  return capped(usage, record->resources.limits);
}

void plan_oom_kills(const Runtime& runtime, const api::Pod& pod, Instant now) {
  const auto* on_node = runtime.find(pod.spec.nodeName, identity_of(pod));
  if (!on_node) return;
  for (const auto& [name, records] : on_node->containers) {
    const auto* container = find_container(pod, name);
    if (!container || records.empty()) continue;
    Container& inside = *records.back().inside;
    if (const auto planned = std::exchange(inside.oom_killer, nullptr)) planned->signal(SIGKILL);
    const auto curve = inside.memory_limit > 0 ? runtime.behaviour(pod, *container).usage.memory : std::nullopt;
    const auto age = curve ? curve->first_above(inside.memory_limit) : std::nullopt;
    if (!age || *age >= kLongestRun) continue;
    inside.oom_killer = inside.spawn([&inside](Process& self) {
      if (inside.oom_killer.get() == &self) inside.run_out_of_memory(0s);
      return 0;
    });
    const Instant at = records.back().started_at + std::max(*age, kEarliestOom);
    if (inside.oom_killer) inside.oom_killer->run_at(std::max(at, now));
  }
}

}  // namespace kubeloop::kubelet_sim
