// Answers what the API server sends to a port of a simulated pod, which it has found behind a Service.
#pragma once
#include "kubelet-sim/kubelet_sim.hpp"

namespace kubeloop::kubelet_sim {

// /podPort/NAMESPACE/POD/PORT/TARGET. A running container answers reviews by its behaviour `webhook`, and everything
// else with 404. If it has answered, the header Kubeloop-Dial is "connected", and Kubeloop-Delay may say how long that
// took: the API server does the waiting.
http::Response serve_pod_port(const KubeletSim& sim, const http::Request& request);

}  // namespace kubeloop::kubelet_sim
