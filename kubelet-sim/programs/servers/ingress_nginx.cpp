// The controller of an installed ingress-nginx. It passes requests to the built-in one, which knows the Ingresses.
#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kIngressRelayTimeout = 2min;  // longer than the timeouts of the built-in controller

http::Response pass_to_built_in_ingress(traffic::ClusterNetwork& network, int port, const WebRequest& web) {
  const api::Pod& built_in = traffic::ingress_pod();
  if (web.connection.peer == built_in.status.podIP) return error_page(502);  // an Ingress leads back to the controller
  auto connection = network.open({.receiver = traffic::Receiver::kIngress,
                                  .server = traffic::Party::of(built_in),
                                  .port = {port},
                                  .client_ip = web.connection.peer});
  if (!connection) return error_page(502);
  auto response = exchange_http(web.process, *connection, web.request, web.request.headers.get("Host"),
                                web.process.now() + kIngressRelayTimeout);
  if (!response) return error_page(504);
  response->headers.erase("Date");
  return std::move(*response);
}

}  // namespace

std::vector<ServerPlan::Port> ports_of_ingress_nginx(const Shell& shell, const Words& line) {
  auto* network = cluster_network(shell);
  if (!network) return {};
  const auto relay = [&](std::string_view flag, int usual) {
    return ServerPlan::Port{.number = whole_number(option_value(line, {flag}, std::to_string(usual))),
                            .handler = std::bind_front(pass_to_built_in_ingress, std::ref(*network), usual),
                            .is_guessed = true};
  };
  return {relay("--http-port", 80), relay("--https-port", 443)};
}

}  // namespace kubeloop::kubelet_sim
