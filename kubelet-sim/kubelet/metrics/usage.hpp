// The CPU and memory that containers and nodes use. Nothing is measured in the background: a sample is computed when
// somebody asks for it, which the API server does for `kubectl top`.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "kubelet-sim/runtime/container_usage.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::kubelet_sim {

class KubeletSim;
struct NodeProfile;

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
