// Answers `kubectl port-forward`: /portForward/NAMESPACE/POD. Connects to the ports of the pod as its own processes do,
// over loopback. Follows the kubelet's server (v1.35).
#include "kubelet-sim/kubelet_sim.hpp"
#include "kubelet-sim/requests/forward_stream.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/http/websocket.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kForwardProtocol = "portforward.k8s.io";
constexpr const char* kTunnelProtocol = "SPDY/3.1+portforward.k8s.io";

}  // namespace

http::Response serve_port_forward(KubeletSim& sim, const http::Request& request) {
  auto url = http::parse_url(request.target);
  const bool is_known_path = url.segments.size() == 3;
  const std::string key = is_known_path ? url.segments[1] + "/" + url.segments[2] : "";
  auto pod = sim.find_pod(key);
  if (!pod) return http::Response(404, "text/plain", "pod does not exist");
  if (!sim.is_node_running(pod->spec.nodeName)) return http::Response(503, "text/plain", "the kubelet is silent");
  const bool is_websocket = http::wants_websocket(request.headers);
  http::Response response;
  if (is_websocket) {
    response = http::accepted_websocket(request.headers, kTunnelProtocol);
  } else if (to_lower(request.headers.get("Upgrade")) == "spdy/3.1") {
    response.code = 101;
    response.headers.add("Upgrade", "SPDY/3.1");
    response.headers.add("X-Stream-Protocol-Version", kForwardProtocol);
  } else {
    return http::Response(400, "text/plain", "port-forward needs SPDY/3.1 or a WebSocket\n");
  }
  const auto* runtime = sim.runtime().find(pod->spec.nodeName, identity_of(*pod));
  auto open = [network = runtime ? runtime->network : nullptr, &clock = sim.env().clock](int port) {
    return network ? network->connect(port, "127.0.0.1", clock.now()) : std::nullopt;
  };
  response.body = std::make_unique<ForwardStream>(sim.env(), std::move(open), is_websocket);
  return response;
}

}  // namespace kubeloop::kubelet_sim
