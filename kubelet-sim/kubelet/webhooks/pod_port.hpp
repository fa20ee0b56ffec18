// Answers what the API server sends to a port of a simulated pod, which it has found behind a Service.
#pragma once
#include "kubelet-sim/kubelet/requests/pod_proxy.hpp"

namespace kubeloop::kubelet_sim {

// /podPort/NAMESPACE/POD/PORT/TARGET. A running container answers reviews by its behaviour `webhook`, and everything
// else with 404. If it has answered, the header Kubeloop-Dial is "connected", and Kubeloop-Delay may say how long that
// took: the API server does the waiting.
http::Response serve_pod_port(const KubeletSim& sim, const PodTarget& to, const http::Request& request);
// Whether a simulated program answers there by itself, so that the request is for pass_to_pod().
bool has_own_answers(const KubeletSim& sim, const PodTarget& to);

}  // namespace kubeloop::kubelet_sim
