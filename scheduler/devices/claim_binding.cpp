// Makes the writes to claims, and reads the conditions that drivers report in them.
#include "scheduler/devices/claim_binding.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <utility>

#include "libs/api/device_rules.hpp"
#include "libs/api/time.hpp"
#include "scheduler/devices/extended_resources.hpp"

namespace kubeloop::scheduler {
namespace {

using nlohmann::json;

constexpr Duration kMaxClaimLag = std::chrono::seconds(30);  // of the informer

// The uid is unknown only for a claim that the scheduler has just created.
ApiWrite patch_of_object(api::Resource resource, const api::ObjectMeta& meta, const char* subresource, json patch) {
  if (!meta.uid.empty()) patch["metadata"]["uid"] = meta.uid;
  return {ApiWrite::Verb::kStrategicMergePatch, resource, meta.namespace_, meta.name, subresource, patch.dump()};
}

ApiWrite patch_of_claim(const api::ResourceClaim& claim, const char* subresource, json patch) {
  return patch_of_object(api::kResourceClaims, claim.metadata, subresource, std::move(patch));
}

ApiWrite creation_of_claim(const api::ResourceClaim& claim, const api::Pod& pod) {
  json object = {{"apiVersion", "resource.k8s.io/v1"}, {"kind", "ResourceClaim"}};
  json& metadata = object["metadata"];
  metadata = {{"name", claim.metadata.name}, {"namespace", claim.metadata.namespace_}};
  metadata["generateName"] = pod.metadata.name + "-extended-resources-";
  metadata["annotations"][kExtendedClaimAnnotation] = "true";
  metadata["finalizers"] = {api::kClaimFinalizer};
  metadata["ownerReferences"][0] = {{"apiVersion", "v1"},
                                    {"kind", "Pod"},
                                    {"name", pod.metadata.name},
                                    {"uid", pod.metadata.uid},
                                    {"controller", true}};
  for (const auto& request : claim.spec.devices.requests) {
    const api::DeviceChoice& choice = api::choices_of(request).front();
    const json exactly = {
        {"deviceClassName", choice.deviceClassName}, {"allocationMode", "ExactCount"}, {"count", choice.count}};
    object["spec"]["devices"]["requests"].push_back({{"name", request.name}, {"exactly", exactly}});
  }
  return {ApiWrite::Verb::kCreate, api::kResourceClaims, claim.metadata.namespace_, "", "", object.dump()};
}

ApiWrite note_of_extended_claim(const DevicePlan::Step& step, const api::Pod& pod) {
  json patch;
  json& status = patch["status"]["extendedResourceClaimStatus"];
  status["resourceClaimName"] = step.claim->metadata.name;
  for (const auto& one : step.mappings) {
    status["requestMappings"].push_back(
        {{"containerName", one.containerName}, {"resourceName", one.resourceName}, {"requestName", one.requestName}});
  }
  return patch_of_object(api::kPods, pod.metadata, "status", std::move(patch));
}

// Success, kPending, or the failure that the driver reports.
PluginStatus state_of_device(const api::AllocatedDevice& device, const api::ResourceClaim& claim) {
  if (device.bindingConditions.empty()) return PluginStatus::success();
  const auto& reports = claim.status.devices;
  const auto report = std::ranges::find_if(reports, [&](const api::AllocatedDeviceStatus& one) {
    return one.driver == device.driver && one.pool == device.pool && one.device == device.device;
  });
  if (report == reports.end()) return PluginStatus::of(PluginStatus::Code::kPending);
  const auto is_true = [&](const std::string& type) {
    const auto* condition = api::find_condition(report->conditions, type);
    return condition != nullptr && condition->status == "True";
  };
  const auto failed = std::ranges::find_if(device.bindingFailureConditions, is_true);
  if (failed != device.bindingFailureConditions.end()) {
    const auto* condition = api::find_condition(report->conditions, *failed);
    return PluginStatus::error(fmt::format("device binding failed: claim={}, reason={}, message={}",
                                           claim.metadata.name, condition->reason.str(),
                                           json(condition->message.str()).dump()));
  }
  if (std::ranges::all_of(device.bindingConditions, is_true)) return PluginStatus::success();
  return PluginStatus::of(PluginStatus::Code::kPending);
}

}  // namespace

// The first write of an allocation names the revision that it is based on. Reservations merge, so that many pods can
// share a claim without conflicts.
std::vector<ApiWrite> reserving_writes(const DevicePlan& plan, const api::Pod& pod) {
  std::vector<ApiWrite> writes;
  for (const auto& step : plan.steps) {
    const auto& meta = step.claim->metadata;
    if (api::is_reserved_for(*step.claim, pod)) continue;
    json patch;
    if (step.creates_claim()) {
      writes.push_back(creation_of_claim(*step.claim, pod));
    } else if (!step.allocation_json.empty()) {
      patch["metadata"]["resourceVersion"] = meta.resourceVersion;
      if (std::ranges::count(meta.finalizers, api::kClaimFinalizer) == 0) {
        patch["metadata"]["finalizers"] = {api::kClaimFinalizer};
        writes.push_back(patch_of_claim(*step.claim, "", std::exchange(patch, nullptr)));
      }
    }
    if (!step.allocation_json.empty()) patch["status"]["allocation"] = json::parse(step.allocation_json);
    patch["status"]["reservedFor"][0] = {{"resource", "pods"}, {"name", pod.metadata.name}, {"uid", pod.metadata.uid}};
    writes.push_back(patch_of_claim(*step.claim, "status", std::move(patch)));
    if (step.creates_claim()) writes.push_back(note_of_extended_claim(step, pod));
  }
  return writes;
}

std::vector<ApiWrite> unreserving_writes(const DevicePlan& plan, const api::Pod& pod) {
  std::vector<ApiWrite> writes;
  for (const auto& step : plan.steps) {
    if (step.creates_claim()) {
      std::ranges::move(deleting_writes(*step.claim), std::back_inserter(writes));
    } else if (plan.is_undone_on_failure) {
      json patch;
      patch["status"]["reservedFor"][0] = {{"$patch", "delete"}, {"uid", pod.metadata.uid}};
      writes.push_back(patch_of_claim(*step.claim, "status", std::move(patch)));
    }
  }
  return writes;
}

ApiWrite deallocating_write(const api::ResourceClaim& claim) {
  json patch = {{"status", {{"allocation", nullptr}, {"reservedFor", nullptr}, {"devices", nullptr}}}};
  patch["metadata"]["resourceVersion"] = claim.metadata.resourceVersion;
  return patch_of_claim(claim, "status", std::move(patch));
}

std::vector<ApiWrite> deleting_writes(const api::ResourceClaim& claim) {
  json patch;
  patch["metadata"]["$deleteFromPrimitiveList/finalizers"] = {api::kClaimFinalizer};
  return {patch_of_claim(claim, "", std::move(patch)),
          {ApiWrite::Verb::kDelete, api::kResourceClaims, claim.metadata.namespace_, claim.metadata.name}};
}

PluginStatus binding_state(const api::ResourceClaim& claim, WallTime now, Duration timeout) {
  const auto& allocation = claim.status.allocation;
  if (!allocation) return PluginStatus::of(PluginStatus::Code::kPending);
  for (const auto& device : allocation->devices.results) {
    auto state = state_of_device(device, claim);
    if (state.is_success()) continue;
    const auto allocated = api::parse_time(allocation->allocationTimestamp);
    const bool is_late = state.code == PluginStatus::Code::kPending && allocated && now - *allocated > timeout;
    return is_late ? PluginStatus::error("device binding timeout: claim=" + claim.metadata.name) : state;
  }
  return PluginStatus::success();
}

// The cache forgets the plan when the pod is bound. By then its claims must show that the devices are taken.
PluginStatus binding_progress(const DevicePlan& plan, const Snapshot& snapshot, Duration waited, Duration timeout) {
  for (const auto& step : plan.steps) {
    const auto* claim = snapshot.objects.device_claims.find(step.claim_key);
    if (claim != nullptr && claim->status.allocation) continue;
    if (claim == nullptr && (!step.creates_claim() || waited >= kMaxClaimLag)) {
      return PluginStatus::error("claim " + step.claim_key + " got deleted in the meantime");
    }
    if (waited >= kMaxClaimLag) return PluginStatus::error("claim " + step.claim_key + " has lost its allocation");
    return PluginStatus::of(PluginStatus::Code::kPending);
  }
  for (const auto& step : plan.steps) {
    auto state = binding_state(*snapshot.objects.device_claims.find(step.claim_key), snapshot.now, timeout);
    if (state.is_success()) continue;
    if (waited >= timeout) return PluginStatus::error("device binding timeout: context deadline exceeded");
    if (state.code != PluginStatus::Code::kPending) return state;
    return PluginStatus::of(state.code, "waiting for binding conditions for device on node " + plan.node);
  }
  return PluginStatus::success();
}

}  // namespace kubeloop::scheduler
