// The proxies behind the Gateway API: which Gateway a connection reaches (gateway.cpp), and where a request goes from
// there (gateway_requests.cpp). Pure. A Gateway listens behind the Service that the controller manager makes for it.
#pragma once
#include "kubelet-sim/traffic/ingress.hpp"

namespace kubeloop::kubelet_sim::traffic {

// Both are null for any other Service or cluster IP.
const api::Gateway* gateway_behind(const Cluster& cluster, const Service& service);
const api::Gateway* gateway_at(const Cluster& cluster, const std::string& cluster_ip);
// For NetworkPolicies, its proxy is this pod in its namespace.
api::Pod gateway_pod(const api::Gateway& gateway, std::string ip);

struct GatewayHost {
  std::string gateway, address;
};
// The first Gateway with an address that has this host in a listener, or in a route that names it as a parent.
std::optional<GatewayHost> gateway_with_host(const Cluster& cluster, std::string_view host);

// "" if a listener works on the port.
std::string why_no_listener(const Cluster& cluster, const api::Gateway& gateway, int port);
// Of those that work on the port, the one with the most specific hostname that fits; or null.
const api::GatewayListener* listener_for_host(const Cluster& cluster, const api::Gateway& gateway, int port,
                                              std::string_view host);
// Whether a listener for HTTPS works on the port, which then speaks only TLS.
bool has_https_listener(const Cluster& cluster, const api::Gateway& gateway, int port);
// Without a chain, the handshake fails.
IngressCertificate gateway_certificate(const Cluster& cluster, const api::Gateway& gateway, int port,
                                       const std::string& host);

struct GatewayRequest {
  std::string gateway;  // its key
  int port = 0;
  http::Request request;
  // Returns a number below `total`. Without it, the rule takes the backend with this position among those that have a
  // weight, and mirrors nothing.
  std::function<std::uint64_t(std::uint64_t total)> draw;
  std::size_t backend = 0;
};

struct GatewayRoute {
  Route route;            // from the proxy to the pod
  int status = 0;         // the proxy's own answer, if no pod gets the request
  std::string location;   // of a redirect
  http::Request request;  // as the pod gets it
  bool is_https = false;
  std::size_t backends = 0;  // of the rule, with a weight
  std::vector<Route> mirrors;
  std::vector<api::HeaderChanges> response_changes;
};
GatewayRoute route_through_gateway(const Cluster& cluster, const GatewayRequest& asked, const Chooser& choose);

void change_headers(http::Headers& headers, const api::HeaderChanges& changes);

}  // namespace kubeloop::kubelet_sim::traffic
