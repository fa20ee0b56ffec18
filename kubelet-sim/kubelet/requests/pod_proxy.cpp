// Writes a request into a connection of the simulation, and reads the answer, from outside any simulated process.
#include "kubelet-sim/kubelet/requests/pod_proxy.hpp"

#include <algorithm>

#include "kubelet-sim/traffic/cluster.hpp"
#include "libs/http/message_encoding.hpp"
#include "libs/http/response_decoder.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxProxiedBytes = 16 << 20;
constexpr Duration kProxiedTimeout = 2min;

void remove_hop_headers(http::Headers& headers) {
  for (const char* name : {"Connection", "Content-Length", "Transfer-Encoding", "Upgrade", "Date", "Host"})
    headers.erase(name);
}

}  // namespace

PodTarget PodTarget::of(const KubeletSim& sim, const std::string& whole) {
  constexpr std::size_t kOwnSegments = 4;
  const auto segments = http::parse_url(whole).segments;
  PodTarget to;
  to.pod = segments.size() >= kOwnSegments ? sim.find_pod(segments[1] + "/" + segments[2]) : nullptr;
  if (!to.pod) return to;
  if (const auto* running = sim.runtime().find(to.pod->spec.nodeName, identity_of(*to.pod)))
    to.network = running->network;
  to.port = traffic::parse_port_number(segments[3]).value_or(-1);
  std::string_view rest = whole;
  for (std::size_t i = 0; i < kOwnSegments; ++i) rest.remove_prefix(std::min(rest.find_first_of("/?", 1), rest.size()));
  to.target = rest;
  return to;
}

awaitable<http::Response> pass_to_pod(const Env& env, PodTarget to, http::Request request) {
  const std::string address = to.network ? to.network->address : "";
  const std::string gateway = address.substr(0, address.rfind('.')) + ".1";
  const auto connection =
      to.network && to.port > 0 ? to.network->connect(to.port, gateway, env.clock.now()) : std::nullopt;
  if (!connection) co_return http::Response(502, "text/plain", "connect: connection refused");
  request.target = to.target.starts_with('/') ? to.target : "/" + to.target;
  remove_hop_headers(request.headers);
  std::string bytes;
  http::append_request_head(bytes, request, address + ":" + std::to_string(to.port));
  http::append_field(bytes, "Content-Length", std::to_string(request.body.size()));
  connection->out->put(bytes + "Connection: close\r\n\r\n" + request.body, env.clock.wall());
  http::ResponseDecoder decoder(request.method == "HEAD", kMaxProxiedBytes);
  const auto waiter = std::make_shared<SignalWaiter>();
  const Instant deadline = env.clock.now() + kProxiedTimeout;
  for (bytes.clear(); !decoder.is_done() && !decoder.is_failed();) {
    const auto piece = connection->in->take();
    if (piece && piece->empty()) {
      decoder.feed_end();
      break;
    }
    if (piece) {
      bytes += *piece;
      bytes.erase(0, decoder.feed(bytes));
      continue;
    }
    connection->in->watch(waiter);
    const bool is_woken = co_await waiter->signal.wait_until(env, deadline);
    if (!is_woken) co_return http::Response(502, "text/plain", "i/o timeout");
  }
  if (!decoder.is_done()) co_return http::Response(502, "text/plain", "the pod gives no HTTP response");
  http::Response response = decoder.take_head();
  response.body = http::Body(decoder.take_body());
  remove_hop_headers(response.headers);
  response.headers.erase("Kubeloop-Delay");
  response.headers.set("Kubeloop-Dial", "connected");
  co_return response;
}

}  // namespace kubeloop::kubelet_sim
