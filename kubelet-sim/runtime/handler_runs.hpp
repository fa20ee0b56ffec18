// A probe as the body of a hidden process of its container. The kubelet and `kubeloop-next-start` run the same one.
#pragma once
#include <functional>
#include <string>

#include "kubelet-sim/runtime/runtime.hpp"

namespace kubeloop::kubelet_sim {

using HandlerBody = std::function<ProbeReply(Process&)>;

// `agent` is the User-Agent of an HTTP request.
HandlerBody probe_body(const api::Pod& pod, const api::Container& container, const api::Probe& probe,
                       const std::string& agent);

// What decides a probe instead, if the container's behaviour is described.
std::optional<ProbeScript> probe_script(const Behaviour& behaviour, ProbeKind kind, const api::Probe& probe);

}  // namespace kubeloop::kubelet_sim
