// Adds up the resources that a pod was granted, and those with which it runs.
#include "kubelet-sim/kubelet/lifecycle/pod_resources.hpp"

#include <algorithm>

#include "libs/api/quota/amounts.hpp"

namespace kubeloop::kubelet_sim {
namespace {

enum class Sizing { kGranted, kInForce };

// A pod that has nothing but its resources.
api::Pod sized_pod(const PodState& state, const Observation& observed, Sizing sizing) {
  const api::PodSpec& spec = observed.pod->spec;
  const PodRuntime& runtime = *observed.pod_runtime;
  const auto sized = [&](const api::Container& container) {
    api::Container one;
    one.restartPolicy = container.restartPolicy;
    const auto granted = state.granted.find(container.name);
    one.resources = granted == state.granted.end() ? container.resources : granted->second;
    const auto* record = runtime.latest(container.name);
    if (sizing == Sizing::kInForce && record && record->is_running(observed.now)) one.resources = record->resources;
    return one;
  };
  api::Pod pod;
  for (const auto& container : spec.initContainers) pod.spec.initContainers.push_back(sized(container));
  for (const auto& container : spec.containers) pod.spec.containers.push_back(sized(container));
  pod.spec.overhead = spec.overhead;
  pod.spec.resources = state.granted.empty() ? spec.resources : state.granted_to_pod;
  if (sizing == Sizing::kInForce) pod.spec.resources = runtime.resources;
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

void set_pod_resources(api::PodStatus& status, const PodState& state, const Observation& observed) {
  const api::Pod granted = sized_pod(state, observed, Sizing::kGranted);
  status.allocatedResources = stored_amounts(api::pod_requests(granted));
  if (status.phase == "Running") {
    status.resources = cgroup_resources(sized_pod(state, observed, Sizing::kInForce));
  } else {
    status.resources = api::ResourceRequirements{.requests = status.allocatedResources,
                                                 .limits = stored_amounts(api::pod_limits(granted))};
  }
}

}  // namespace kubeloop::kubelet_sim
