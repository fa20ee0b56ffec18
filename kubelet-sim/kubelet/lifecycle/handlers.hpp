// What the kubelet says when a probe or a hook fails. Pure functions.
// Follows the kubelet's prober, its probe packages and lifecycle/handlers.go (v1.35).
#pragma once
#include <optional>
#include <string>

#include "kubelet-sim/runtime/behaviour.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::kubelet_sim {

// The message of a container whose postStart hook failed.
std::string post_start_error(const api::Pod& pod, const api::Container& container, const std::string& ip,
                             const ProbeReply& reply);

// The message of a failed probe, without "Readiness probe failed: ". `ip` is the pod's address.
std::string probe_error(const api::Probe& probe, const api::Container& container, const std::string& ip,
                        const ProbeReply& reply);

}  // namespace kubeloop::kubelet_sim
