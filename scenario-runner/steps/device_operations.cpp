// The operations of scheduler_perf that publish devices, and that allocate claims without any pod. Declared in
// workload.hpp.
#include <fmt/format.h>
#include <fnmatch.h>

#include <array>
#include <utility>

#include "libs/api/device_rules.hpp"
#include "scenario-runner/language/workload.hpp"
#include "scheduler/cache.hpp"
#include "scheduler/devices/pod_devices.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Of the benchmark's test driver.
std::string test_driver_slice(const PerfOperation& operation, const std::string& node) {
  json slice = {{"metadata", {{"name", node}}}};
  json& spec = slice["spec"];
  spec = {{"driver", operation.driver}, {"nodeName", node}, {"pool", {{"name", node}, {"resourceSliceCount", 1}}}};
  for (std::int64_t i = 0; i < operation.count; ++i) {
    json device = {{"name", fmt::format("instance-{}", i)}};
    device["attributes"] = {{"model", {{"string", "A100"}}},
                            {"family", {{"string", "GPU"}}},
                            {"driverVersion", {{"version", "1.2.3"}}},
                            {"dra.example.com/numa", {{"int", i}}}};
    device["capacity"]["memory"]["value"] = "1Gi";
    spec["devices"].push_back(std::move(device));
  }
  return slice.dump();
}

awaitable<Result<void>> list_into_cache(client::ApiClient client, api::Resource kind, scheduler::Cache* cache) {
  const auto text = co_await client.list(kind, client::ListOptions());
  if (!text) co_return failure(text.error());
  json list = json::parse(*text);
  for (const json& object : list["items"]) cache->add_object(kind.plural, object);
  co_return Result<void>();
}

// The status for the claim, with devices of the first node from `next` on that has them; "" if none has.
std::string allocate_on_next_node(const scheduler::ClaimPtr& claim, scheduler::Cache& cache, std::size_t& next) {
  const auto& snapshot = cache.snapshot();
  const std::array claims = {claim};
  for (const auto& request : claim->spec.devices.requests) {
    for (const auto& choice : api::choices_of(request)) {
      if (snapshot.objects.device_classes.find(choice.deviceClassName) == nullptr) return "";
    }
  }
  for (std::size_t tried = 0; tried < snapshot.nodes.size(); ++tried) {
    const auto* node = snapshot.nodes[next++ % snapshot.nodes.size()];
    const auto picked = scheduler::pick_devices(claims, *node->node, snapshot.objects);
    if (!picked) continue;
    const auto step =
        scheduler::allocating_step(claim, scheduler::allocation_json(*claim, picked->front(), node->name, snapshot));
    cache.objects().devices.hold(step.allocation, 1);
    return R"({"status":{"allocation":)" + step.allocation_json + "}}";
  }
  return "";
}

}  // namespace

awaitable<Result<void>> create_resource_driver(client::ApiClient client, const PerfOperation* operation) {
  scheduler::Cache cache;
  auto listed = co_await list_into_cache(client, api::kNodes, &cache);
  if (!listed) co_return listed;
  for (const auto& entry : cache.nodes()) {
    if (fnmatch(operation->node_pattern.c_str(), entry.first.c_str(), 0) != 0) continue;
    const std::string slice = test_driver_slice(*operation, entry.first);
    const auto created = co_await client.create(api::kResourceSlices, "", slice, client::Cause());
    if (!created) co_return failure(created.error());
  }
  co_return Result<void>();
}

awaitable<Result<void>> allocate_resource_claims(client::ApiClient client, const PerfOperation* operation) {
  static constexpr std::array kKinds = {api::kNodes, api::kDeviceClasses, api::kResourceSlices, api::kResourceClaims};
  scheduler::Cache cache;
  for (const auto& kind : kKinds) {
    auto listed = co_await list_into_cache(client, kind, &cache);
    if (!listed) co_return listed;
  }
  std::size_t next = 0;
  const std::string& namespace_ = operation->namespaces.front();
  for (const auto& entry : cache.objects().device_claims.all) {
    const auto& meta = entry.second->metadata;
    if (entry.second->status.allocation || (!namespace_.empty() && meta.namespace_ != namespace_)) continue;
    const std::string status = allocate_on_next_node(entry.second, cache, next);
    if (status.empty()) co_return failure(409, "Conflict", "no node has devices for the claim " + entry.first);
    const auto written = co_await client.patch(api::kResourceClaims, meta.namespace_, meta.name,
                                               client::PatchType::kMerge, status, client::Cause(), "status");
    if (!written) co_return failure(written.error());
  }
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
