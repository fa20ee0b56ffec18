// Answers /portForward/NAMESPACE/POD, for `kubectl port-forward` and client libraries. Connects to the ports of the pod
// as its own processes do, over loopback. Follows the kubelet's server (v1.35).
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "kubelet-sim/kubelet/requests/channel_forward_stream.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kForwardProtocol = "portforward.k8s.io";
constexpr const char* kTunnelProtocol = "SPDY/3.1+portforward.k8s.io";

// Reads ?port=80,443.
Result<std::vector<int>> ports_in(const http::Url& url) {
  std::vector<int> ports;
  for (const auto& [name, list] : url.query) {
    if (name != "port") continue;
    for (const auto text : split(list, ',')) {
      std::uint16_t port = 0;
      const char* end = text.data() + text.size();
      const auto parsed = std::from_chars(text.data(), end, port);
      if (parsed.ec != std::errc() || parsed.ptr != end) {
        return failure(400, "BadRequest", fmt::format("unable to parse \"{}\" as a port", list));
      }
      if (port == 0) return failure(400, "BadRequest", fmt::format("port \"{}\" must be > 0", list));
      ports.push_back(port);
    }
  }
  if (ports.empty()) return failure(400, "BadRequest", "query parameter \"port\" is required");
  if (ports.size() <= kMaxForwardedPorts) return ports;
  return failure(400, "BadRequest", fmt::format("one WebSocket forwards at most {} ports", kMaxForwardedPorts));
}

Result<http::Response> forward_over_websocket(const Env& env, const http::Request& request, PortOpener open) {
  static constexpr std::string_view kKnown[] = {"v4.channel.k8s.io", "v4.base64.channel.k8s.io", ""};
  const auto offered = http::offered_protocols(request.headers);
  if (std::ranges::count(offered, kTunnelProtocol) > 0) {
    auto response = http::accepted_websocket(request.headers, kTunnelProtocol);
    response.body = std::make_unique<ForwardStream>(env, std::move(open), /*is_websocket=*/true);
    return response;
  }
  const auto ports = ports_in(http::parse_url(request.target));
  if (!ports) return failure(ports.error());
  const auto protocol = http::choose_protocol(offered, kKnown);
  if (!protocol) return failure(protocol.error());
  auto response = http::accepted_websocket(request.headers, *protocol);
  response.body = channel_forward_stream(env, *protocol, *ports, open);
  return response;
}

}  // namespace

http::Response serve_port_forward(KubeletSim& sim, const http::Request& request) {
  auto url = http::parse_url(request.target);
  const bool is_known_path = url.segments.size() == 3;
  const std::string key = is_known_path ? url.segments[1] + "/" + url.segments[2] : "";
  auto pod = sim.find_pod(key);
  if (!pod) return http::Response(404, "text/plain", "pod does not exist");
  if (!sim.is_node_running(pod->spec.nodeName)) return http::Response(503, "text/plain", "the kubelet is silent");
  const auto* runtime = sim.runtime().find(pod->spec.nodeName, identity_of(*pod));
  auto open = [network = runtime ? runtime->network : nullptr, &clock = sim.env().clock](int port) {
    return network ? network->connect(port, "127.0.0.1", clock.now()) : std::nullopt;
  };
  if (http::wants_websocket(request.headers)) {
    auto response = forward_over_websocket(sim.env(), request, std::move(open));
    if (!response) return http::Response(response.error().code(), "text/plain", response.error().message() + "\n");
    return std::move(*response);
  }
  if (to_lower(request.headers.get("Upgrade")) != "spdy/3.1") {
    return http::Response(400, "text/plain", "port-forward needs SPDY/3.1 or a WebSocket\n");
  }
  http::Response response;
  response.code = 101;
  response.headers.add("Upgrade", "SPDY/3.1");
  response.headers.add("X-Stream-Protocol-Version", kForwardProtocol);
  response.body = std::make_unique<ForwardStream>(sim.env(), std::move(open), /*is_websocket=*/false);
  return response;
}

}  // namespace kubeloop::kubelet_sim
