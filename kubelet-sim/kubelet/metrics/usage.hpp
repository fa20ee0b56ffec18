// The CPU and memory that containers and nodes use. Nothing is measured in the background: a sample is computed when
// somebody asks for it, which the API server does for `kubectl top`. Also plans the OOM kill of a container whose
// memory will pass its limit.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::kubelet_sim {

class KubeletSim;
class Runtime;
struct NodeProfile;

struct ResourceUsage {
  std::int64_t millicores = 0;
  std::int64_t bytes = 0;

  ResourceUsage& operator+=(const ResourceUsage& other) {
    millicores += other.millicores;
    bytes += other.bytes;
    return *this;
  }
};

struct ContainerSample {
  std::shared_ptr<const api::Pod> pod;
  std::string name;
  Instant started_at{};
  ResourceUsage usage;
  double cpu_seconds = 0;  // since its start; only NodePages sets it
};
struct NodeSample {
  ResourceUsage usage;
  double cpu_seconds = 0;
  std::vector<ContainerSample> containers;  // the running ones; those of a pod follow each other
};
NodeSample sample_usage(const KubeletSim& sim, const NodeProfile& node);

// What the container uses now, within its limits; zero if it does not run.
ResourceUsage container_usage(const Runtime& runtime, const api::Pod& pod, const api::Container& container,
                              Instant now);

// Lets each container of the pod end as OOMKilled when the memory of its behaviour passes its limit. Call it again when
// a container has started, or limits or annotations have changed.
void plan_oom_kills(const Runtime& runtime, const api::Pod& pod, Instant now);

// GET /kubeloop/v1/usage?nodes=A,B. The answer has a sample for each of these nodes whose kubelet runs, with the
// running containers of its pods:
//
//   {"A": {"timestamp": "2026-01-01T00:00:00Z", "window": "15s",
//          "usage": {"cpu": "290m", "memory": "420Mi"},
//          "pods": {"UID": [{"name": "web", "usage": {"cpu": "250m", "memory": "20Mi"}}]}}}
//
// If the containers want more CPU than the node has, they share it in proportion.
http::Response serve_usage(const KubeletSim& sim, const http::Request& request);

}  // namespace kubeloop::kubelet_sim
