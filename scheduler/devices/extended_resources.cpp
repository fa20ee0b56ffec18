// Turns the containers' requests for extended resources into requests for devices, and counts such devices.
#include "scheduler/devices/extended_resources.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "libs/base/rng.hpp"

namespace kubeloop::scheduler {
namespace {

// What one container requests of one resource.
struct ContainerNeed {
  std::string container, request;
  std::int64_t count;
  bool ends_early;  // an init container that is no sidecar
};

std::vector<ContainerNeed> needs_for(const std::string& resource, const api::PodSpec& spec) {
  std::vector<ContainerNeed> needs;
  std::size_t position = 0;
  for (const auto* containers : {&spec.initContainers, &spec.containers}) {
    for (const auto& container : *containers) {
      const auto requests = api::read_amounts(container.resources.requests);
      const auto found = requests.find(resource);
      if (found != requests.end() && !found->second.is_zero()) {
        const bool ends_early = containers == &spec.initContainers && container.restartPolicy != "Always";
        auto request = fmt::format("container-{}-request-{}", position, std::distance(requests.begin(), found));
        needs.push_back({container.name, std::move(request), found->second.value(), ends_early});
      }
      ++position;
    }
  }
  return needs;
}

// Containers that keep running get devices of their own. An init container borrows those of the containers that start
// after it, and all init containers share one request for what they need beyond that.
void request_devices(const std::string& resource, const std::string& device_class, const api::PodSpec& spec,
                     std::vector<api::DeviceRequest>& requests, std::vector<api::ExtendedResourceRequest>& mappings) {
  const auto add_request = [&](const std::string& name, std::int64_t count) {
    requests.push_back(
        {name, api::DeviceChoice{.deviceClassName = device_class, .allocationMode = "ExactCount", .count = count}});
  };
  const auto needs = needs_for(resource, spec);
  for (const auto& need : needs) {
    if (need.ends_early) continue;
    add_request(need.request, need.count);
    mappings.push_back({need.container, resource, need.request});
  }
  std::string extra_request;
  std::int64_t extra_count = 0;
  for (auto need = needs.begin(); need != needs.end(); ++need) {
    if (!need->ends_early) continue;
    std::int64_t missing = need->count;
    for (auto later = need; later != needs.end() && missing > 0; ++later) {
      if (later->ends_early) continue;
      mappings.push_back({need->container, resource, later->request});
      missing -= later->count;
    }
    if (missing > 0) mappings.push_back({need->container, resource, ""});
    if (missing <= extra_count) continue;
    extra_request = need->request;
    extra_count = missing;
  }
  if (extra_count > 0) add_request(extra_request, extra_count);
  for (auto& mapping : mappings) {
    if (mapping.requestName.empty()) mapping.requestName = extra_request;
  }
}

// The scheduler chooses the name itself, so that its writes do not depend on a response. The pod's uid comes from the
// seeded random numbers, and the time gives each attempt another name.
std::string new_claim_name(const api::Pod& pod, WallTime now) {
  constexpr std::size_t kSuffixLength = 5;
  Rng rng = Rng(static_cast<std::uint64_t>(now.time_since_epoch().count())).fork(pod.metadata.uid);
  return extended_claim_prefix(pod).substr(pod.metadata.namespace_.size() + 1) +
         rng.word(kSuffixLength, "bcdfghjklmnpqrstvwxz2456789");
}

}  // namespace

DeviceBackedResources device_backed_resources(const PodInfo& pod, const ClusterObjects& objects) {
  DeviceBackedResources backed;
  for (const auto& [name, amount] : pod.requests.real.scalars) {
    if (objects.devices.class_of_resource(name) != nullptr) backed.names.push_back(name);
  }
  return backed;
}

std::optional<ExtendedClaim> extended_claim_on(const NodeInfo& node, const PodInfo& pod, const Snapshot& snapshot) {
  std::vector<api::DeviceRequest> requests;
  std::vector<api::ExtendedResourceRequest> mappings;
  for (const auto& [name, amount] : pod.requests.real.scalars) {
    const auto* device_class = snapshot.objects.devices.class_of_resource(name);
    if (device_class == nullptr || node.allocatable.scalar(name) > 0) continue;
    request_devices(name, device_class->metadata.name, pod.pod->spec, requests, mappings);
  }
  if (requests.empty()) return std::nullopt;
  std::ranges::sort(requests, {}, &api::DeviceRequest::name);
  auto claim = std::make_shared<api::ResourceClaim>();
  claim->metadata.namespace_ = pod.namespace_();
  claim->metadata.name = new_claim_name(*pod.pod, snapshot.now);
  claim->metadata.annotations = {{kExtendedClaimAnnotation, "true"}};
  claim->metadata.ownerReferences.push_back({"v1", "Pod", pod.pod->metadata.name, pod.uid(), true});
  claim->spec.devices.requests = std::move(requests);
  return ExtendedClaim{std::move(claim), std::move(mappings)};
}

std::string extended_claim_prefix(const api::Pod& pod) {
  constexpr std::size_t kLongestBase = 58;
  return pod.metadata.namespace_ + "/" + (pod.metadata.name + "-extended-resources-").substr(0, kLongestBase);
}

ClaimPtr find_extended_claim(const api::Pod& pod, const ClusterObjects& objects) {
  const std::string prefix = extended_claim_prefix(pod);
  const auto& claims = objects.device_claims.all;
  for (auto it = claims.lower_bound(prefix); it != claims.end() && it->first.starts_with(prefix); ++it) {
    const auto& metadata = it->second->metadata;
    const auto* owner = api::controller_of(metadata);
    if (owner != nullptr && owner->uid == pod.metadata.uid && metadata.annotations.contains(kExtendedClaimAnnotation)) {
      return it->second;
    }
  }
  return nullptr;
}

ResourceUsage device_usage(std::string_view resource, const api::Node& node, const ClusterObjects& objects) {
  const auto* device_class = objects.devices.class_of_resource(resource);
  if (device_class == nullptr) return {};
  ResourceUsage usage;
  for (const auto* slice : objects.devices.slices_of(node)) {
    for (std::size_t i = 0; i < slice->spec().devices.size(); ++i) {
      bool is_of_class = slice->offers(i, node);
      for (const auto& selector : device_class->spec.selectors) {
        if (!is_of_class) break;
        const auto answer = slice->matches(selector.cel.expression, i);
        if (!answer) return {};
        is_of_class = *answer;
      }
      if (!is_of_class) continue;
      ++usage.capacity;
      if (objects.devices.is_held_or_shared(slice->id(i))) ++usage.used;
    }
  }
  return usage;
}

}  // namespace kubeloop::scheduler
