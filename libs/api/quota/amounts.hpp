// Amounts of several resources by name ("cpu", "memory"), their arithmetic, and what a pod requests and may use at
// most. Plain data, exact. Shared by quotas, limit ranges and the simulator. Source: k8s.io/apiserver/pkg/quota/v1, and
// PodRequests and PodLimits in k8s.io/component-helpers/resource.
#pragma once
#include <functional>
#include <map>
#include <string>

#include "libs/api/quantity.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::api {

using Amounts = std::map<std::string, Quantity>;

// From and to a list of quantities as objects have it. Malformed quantities count as 0.
Amounts read_amounts(const StringMap& list);
StringMap write_amounts(const Amounts& amounts);

void add_amounts(Amounts& to, const Amounts& what);
void subtract_amounts(Amounts& from, const Amounts& what);
// Raises each amount in `to` to the one in `what` if that is larger.
void raise_amounts(Amounts& to, const Amounts& what);

// "pods=1,requests.cpu=500m"
std::string amounts_text(const Amounts& amounts);

// max(sum of containers and sidecars, each init container with the sidecars before it); then the pod's own
// spec.resources replace the sum, and its overhead is added.
Amounts pod_requests(const Pod& pod);
// The first two steps of pod_requests(), for callers who count a container differently.
Amounts sum_over_containers(const PodSpec& spec, const std::function<Amounts(const Container&)>& amounts_of);
Amounts pod_level_requests(const PodSpec& spec);
// Like pod_requests(), for the limits, but overhead is only added to resources that have a limit.
Amounts pod_limits(const Pod& pod);

}  // namespace kubeloop::api
