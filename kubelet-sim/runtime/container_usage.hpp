// The CPU and memory that one container uses, and the OOM kill when that passes its limit.
#pragma once
#include "kubelet-sim/runtime/runtime.hpp"

namespace kubeloop::kubelet_sim {

struct ResourceUsage {
  std::int64_t millicores = 0;
  std::int64_t bytes = 0;

  ResourceUsage& operator+=(const ResourceUsage& other) {
    millicores += other.millicores;
    bytes += other.bytes;
    return *this;
  }
};

// `limits` is a list of resources. As in Kubernetes, zero means no limit.
ResourceUsage capped(ResourceUsage usage, const api::StringMap& limits);

// What the container uses now, within its limits; zero if it does not run.
ResourceUsage container_usage(const Runtime& runtime, const api::Pod& pod, const api::Container& container,
                              Instant now);

// Lets each container of the pod end as OOMKilled when the memory of its behaviour passes its limit. Call it again when
// a container has started, or limits or annotations have changed.
void plan_oom_kills(const Runtime& runtime, const api::Pod& pod, Instant now);

}  // namespace kubeloop::kubelet_sim
