// Port-forward for client libraries: one connection to each port, for as long as the WebSocket lasts. Port number i of
// the request has channel 2i for data and 2i+1 for an error; the first message on both is the port, low byte first.
// Source: portforward/websocket.go in the streaming server of k8s.io/kubelet.
#pragma once
#include <memory>
#include <string_view>
#include <vector>

#include "kubelet-sim/kubelet/requests/forward_stream.hpp"

namespace kubeloop::kubelet_sim {

// With more, the base64 protocol has no ASCII character for a channel.
inline constexpr std::size_t kMaxForwardedPorts = 40;

// Connects to all `ports` at once. Closes the WebSocket when the last of these connections has ended.
std::unique_ptr<http::Duplex> channel_forward_stream(const Env& env, std::string_view protocol,
                                                     const std::vector<int>& ports, const PortOpener& open);

}  // namespace kubeloop::kubelet_sim
