// Computes samples of CPU and memory usage: for a container from its processes or behaviour, for a node from its
// containers and its system. Serves them over HTTP, and plans the OOM kill of a container whose memory will pass its
// limit.
#include "kubelet-sim/kubelet/metrics/usage.hpp"

#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr ResourceUsage kIdleUsage{1, 1 << 20};       // the least that a container without a behaviour uses
constexpr Duration kEarliestOom = 1s;                 // after the start of a container
constexpr ResourceUsage kSystemUsage{40, 400 << 20};  // of the kernel, the kubelet and the container runtime
constexpr const char* kUsageWindow = "15s";

// `limits` is a list of resources. As in Kubernetes, zero means no limit.
ResourceUsage capped(ResourceUsage usage, const api::StringMap& limits) {
  for (const auto& [name, text] : limits) {
    if (api::quantity_milli(text) <= 0) continue;
    if (name == "cpu") usage.millicores = std::min(usage.millicores, api::quantity_milli(text));
    if (name == "memory") usage.bytes = std::min(usage.bytes, api::quantity_value(text));
  }
  return usage;
}

nlohmann::json usage_json(const ResourceUsage& usage) {
  return {{"cpu", api::Quantity::from_nano(__int128{usage.millicores} * 1'000'000).text()},
          {"memory", api::Quantity::from_value(usage.bytes / 1024 * 1024, api::QuantityFormat::kBinarySI).text()}};
}

std::vector<ContainerSample> sample_containers(const KubeletSim& sim, const std::string& node) {
  const Instant now = sim.env().clock.now();
  std::vector<ContainerSample> samples;
  for (const auto& identity : sim.runtime().pods_on(node)) {
    const PodRuntime& on_node = *sim.runtime().find(node, identity);
    const auto pod = sim.find_pod(on_node.namespace_ + "/" + on_node.name);
    if (!pod || identity_of(*pod) != identity) continue;
    for (const auto& [name, records] : on_node.containers) {
      const auto* container = find_container(*pod, name);
      if (!container || records.empty() || !records.back().is_running(now)) continue;
      samples.push_back({pod, name, records.back().started_at, container_usage(sim.runtime(), *pod, *container, now)});
    }
  }
  return samples;
}

nlohmann::json sample_node(const KubeletSim& sim, const NodeProfile& node) {
  const NodeSample taken = sample_usage(sim, node);
  nlohmann::json sample{{"timestamp", api::format_time(sim.env().clock.wall())}, {"window", kUsageWindow}};
  sample["usage"] = usage_json(taken.usage);
  for (const auto& container : taken.containers) {
    sample["pods"][container.pod->metadata.uid].push_back(
        {{"name", container.name}, {"usage", usage_json(container.usage)}});
  }
  return sample;
}

}  // namespace

NodeSample sample_usage(const KubeletSim& sim, const NodeProfile& node) {
  NodeSample sample;
  sample.containers = sample_containers(sim, node.name);
  ResourceUsage wanted = kSystemUsage;
  for (const auto& container : sample.containers) wanted += container.usage;
  sample.usage = capped(wanted, node.capacity);
  for (auto& container : sample.containers) {
    auto& millicores = container.usage.millicores;
    millicores = static_cast<std::int64_t>(__int128{millicores} * sample.usage.millicores / wanted.millicores);
  }
  return sample;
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
  if (pod.spec.resources) usage = capped(usage, pod.spec.resources->limits);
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

http::Response serve_usage(const KubeletSim& sim, const http::Request& request) {
  const auto url = http::parse_url(request.target);
  auto samples = nlohmann::json::object();
  for (auto name : split(url.get("nodes"), ',')) {
    if (!sim.is_node_running(name) || samples.contains(name)) continue;
    samples[std::string(name)] = sample_node(sim, *sim.find_node(name));
  }
  return http::Response(200, "application/json", samples.dump());
}

}  // namespace kubeloop::kubelet_sim
