// Carries a request of the API server to a simulated process that listens in a pod.
#pragma once
#include <string>

#include "kubelet-sim/kubelet_sim.hpp"

namespace kubeloop::kubelet_sim {

// /ROUTE/NAMESPACE/POD/PORT/TARGET, taken apart.
struct PodTarget {
  std::shared_ptr<const api::Pod> pod;        // null: there is none
  std::shared_ptr<NetworkNamespace> network;  // null: it has not started
  std::int64_t port = 0;
  std::string target;  // path and query

  static PodTarget of(const KubeletSim& sim, const std::string& whole);
};

// If somebody has answered, the header Kubeloop-Dial is "connected"; else the body says why not.
awaitable<http::Response> pass_to_pod(const Env& env, PodTarget to, http::Request request);

}  // namespace kubeloop::kubelet_sim
