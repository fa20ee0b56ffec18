// What a kubelet tells about its node, for `nodes/NAME/proxy/`: /metrics, /metrics/resource, /metrics/cadvisor,
// /stats/summary, /configz and /healthz. The figures are those of `kubectl top` (usage.hpp). Single-threaded.
#pragma once
#include <map>
#include <optional>
#include <string>

#include "kubelet-sim/kubelet/metrics/usage.hpp"

namespace kubeloop::kubelet_sim {

// The metrics of the whole process: its running nodes, its pods with a worker, and the containers that it has started.
std::string kubelets_page(std::size_t nodes, std::size_t pods, std::uint64_t started);

class NodePages {
 public:
  // `sim` must outlive it.
  explicit NodePages(const KubeletSim& sim) : sim_(sim) {}

  // The API server names the node in the header Kubeloop-Node. Nothing without it, or for any other path. 503 if the
  // node's kubelet is stopped.
  std::optional<http::Response> serve(const http::Request& request);

 private:
  struct CpuTime {
    Instant at{};
    double seconds = 0;
  };
  // Usage is known only for the present. So the CPU time grows at each request, by the usage then.
  void add_cpu_times(const std::string& node, NodeSample& sample);

  const KubeletSim& sim_;
  std::map<std::string, std::map<std::string, CpuTime>> cpu_times_;  // by node and container; "" is the node itself
};

}  // namespace kubeloop::kubelet_sim
