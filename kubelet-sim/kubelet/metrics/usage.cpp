// Computes a node's usage of CPU and memory from its containers and its system, and serves it over HTTP.
#include "kubelet-sim/kubelet/metrics/usage.hpp"

#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet/node/node_health.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kUsageWindow = "15s";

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
