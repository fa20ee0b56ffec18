// Adds up the resources that a pod was granted, and those with which it runs.
#include "kubelet-sim/kubelet/lifecycle/pod_resources.hpp"

#include <algorithm>

#include "libs/api/quota/amounts.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// `pod` has what it was granted.
api::Pod with_resources_in_force(api::Pod pod, const Observation& observed) {
  pod.spec.resources = observed.pod_runtime->resources;
  for (auto* list : {&pod.spec.containers, &pod.spec.initContainers}) {
    for (auto& container : *list) {
      const auto* record = observed.pod_runtime->latest(container.name);
      if (record && record->is_running(observed.now)) container.resources = record->resources;
    }
  }
  return pod;
}

// As the API server stores them, which reads a sum such as 1049000 bytes as the decimal number 1049k.
api::StringMap stored_amounts(const api::Amounts& amounts) {
  return api::write_amounts(api::read_amounts(api::write_amounts(amounts)));
}

// A pod's cgroup has a limit only if the pod sets one, or all of its containers do.
bool has_cgroup_limit(const api::PodSpec& spec, const std::string& resource) {
  const auto is_limited = [&](const api::Container& one) { return one.resources.limits.contains(resource); };
  if (spec.resources && spec.resources->limits.contains(resource)) return true;
  return std::ranges::all_of(spec.containers, is_limited) && std::ranges::all_of(spec.initContainers, is_limited);
}

api::ResourceRequirements cgroup_resources(const api::Pod& pod) {
  auto resources = pod.spec.resources.value_or({});
  const auto requests = stored_amounts(api::pod_requests(pod)), limits = stored_amounts(api::pod_limits(pod));
  for (const std::string name : {"cpu", "memory"}) {
    if (requests.contains(name)) resources.requests[name] = requests.at(name);
    if (limits.contains(name) && has_cgroup_limit(pod.spec, name)) resources.limits[name] = limits.at(name);
  }
  return resources;
}

}  // namespace

api::Pod with_granted_resources(api::Pod pod, const PodState& state) {
  if (!state.granted.empty()) pod.spec.resources = state.granted_to_pod;
  for (auto* list : {&pod.spec.containers, &pod.spec.initContainers}) {
    for (auto& container : *list) {
      const auto granted = state.granted.find(container.name);
      if (granted != state.granted.end()) container.resources = granted->second;
    }
  }
  return pod;
}

void set_pod_resources(api::PodStatus& status, const PodState& state, const Observation& observed) {
  const api::Pod granted = with_granted_resources(*observed.pod, state);
  status.allocatedResources = stored_amounts(api::pod_requests(granted));
  if (status.phase == "Running") {
    status.resources = cgroup_resources(with_resources_in_force(granted, observed));
  } else {
    status.resources = api::ResourceRequirements{.requests = status.allocatedResources,
                                                 .limits = stored_amounts(api::pod_limits(granted))};
  }
}

}  // namespace kubeloop::kubelet_sim
