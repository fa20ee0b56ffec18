// Reads a target, resolves its name, and follows the way to each of its endpoints.
#include "kubelet-sim/traffic/reach.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "kubelet-sim/traffic/dns.hpp"
#include "kubelet-sim/traffic/gateway.hpp"
#include "kubelet-sim/traffic/ingress.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

std::string protocol_of_target(const WebAddress& address) {
  const auto word = address.scheme.empty() ? to_lower(address.target.substr(1)) : address.scheme;
  return word == "udp" ? "UDP" : word == "sctp" ? "SCTP" : "TCP";
}

std::expected<Port, std::string> port_of_target(const WebAddress& address, const Service* service) {
  const auto protocol = protocol_of_target(address);
  if (auto number = address.port_or_default()) return Port{*number, protocol};
  if (!service) return std::unexpected(address.host + " is not a Service, so its port must be a number");
  auto port = find_service_port(*service, address.port, protocol);
  if (!port) return std::unexpected(port.error());
  return Port{static_cast<int>((*port)->port), protocol};
}

// A port of a Gateway or of the Ingress controller speaks either HTTP or HTTPS.
Route checked_for_scheme(const Cluster& cluster, Route route, const std::string& scheme) {
  if (!route.is_reached() || (scheme != "http" && scheme != "https")) return route;
  const auto* gateway = route.proxy ? gateway_at(cluster, route.server.ip) : nullptr;
  if (!gateway && route.receiver != Receiver::kIngress) return route;
  const bool has_tls = gateway ? has_https_listener(cluster, *gateway, route.port.number) : route.port.number == 443;
  if (has_tls == (scheme == "https")) return route;
  route.outcome = Outcome::kRejected;
  route.steps.push_back(route.reason);
  route.reason = fmt::format("port {} of {} speaks only {}", route.port.number,
                             gateway ? "Gateway " + full_name(gateway->metadata) : "the Ingress controller",
                             has_tls ? "HTTPS" : "plain HTTP");
  return route;
}

// It follows the redirect to https, as a browser would, and stops at any other.
Route route_through_ingress(const Cluster& cluster, Route first, IngressRequest request, const Chooser& choose) {
  if (!first.is_reached() || first.receiver != Receiver::kIngress) return first;
  first.steps.push_back(first.reason);
  request.client_ip = first.client_ip;
  request.is_https = first.port.number == 443;
  auto onward = route_request(cluster, request, choose);
  if (const auto next = WebAddress::parse(onward.location); !request.is_https && next.scheme == "https" &&
                                                            next.host == request.host_name() &&
                                                            next.target == request.target) {
    first.steps.push_back(onward.route.reason);
    request.is_https = true;
    onward = route_request(cluster, request, choose);
  }
  if (request.is_https) first.steps.push_back(ingress_certificate(cluster, request.host_name()).reason);
  onward.route.steps.insert(onward.route.steps.begin(), first.steps.begin(), first.steps.end());
  return std::move(onward.route);
}

// Tries each of the backends among which the rule chooses. `ip` is the address that the client has used.
class GatewayWalk {
 public:
  GatewayWalk(const Cluster& cluster, const Party& client, const std::string& ip, const WebAddress& address)
      : cluster_(cluster), client_(client), ip_(ip), address_(address) {}

  void add_routes(const Route& first, std::vector<Route>& routes) {
    for (backend_ = 0; backend_ < backends_; ++backend_) {
      endpoints_ = 1;
      for (endpoint_ = 0; endpoint_ < endpoints_ && routes.size() < kMaxTriedEndpoints; ++endpoint_)
        routes.push_back(follow(first, true));
    }
  }

 private:
  // It follows the redirect to https, as a browser would, and stops at any other.
  Route follow(Route first, bool may_redirect) {
    const Chooser choose = [&](const Service&, const std::vector<Backend>& backends) {
      endpoints_ = std::max(endpoints_, backends.size());
      return endpoint_ % backends.size();
    };
    GatewayRequest asked{full_name(first.proxy->metadata), first.port.number, http::Request("GET", address_.target)};
    asked.request.headers.add("Host", address_.host);
    asked.backend = backend_;
    auto onward = route_through_gateway(cluster_, asked, choose);
    backends_ = std::max(backends_, onward.backends);
    first.steps.push_back(first.reason);
    if (onward.is_https) {
      const auto& gateway = *gateway_at(cluster_, first.server.ip);
      first.steps.push_back(gateway_certificate(cluster_, gateway, asked.port, to_lower(address_.host)).reason);
    }
    const auto next = WebAddress::parse(onward.location);
    if (may_redirect && !onward.is_https && next.scheme == "https" && next.host == to_lower(address_.host) &&
        next.target == address_.target) {
      first.steps.push_back(onward.route.reason);
      onward.route = find_route(cluster_, client_, ip_, {next.port_or_default().value_or(443)}, choose);
      if (onward.route.is_reached() && onward.route.proxy) onward.route = follow(onward.route, false);
    }
    onward.route.steps.insert(onward.route.steps.begin(), first.steps.begin(), first.steps.end());
    return std::move(onward.route);
  }

  const Cluster& cluster_;
  const Party& client_;
  const std::string& ip_;
  const WebAddress& address_;
  std::size_t backend_ = 0, backends_ = 1, endpoint_ = 0, endpoints_ = 1;
};

std::vector<Route> all_routes(const Cluster& cluster, const Party& client, const std::vector<std::string>& ips,
                              const Port& port, const WebAddress& address) {
  std::vector<Route> routes;
  bool has_weight = false, prefers_canary = false;
  IngressRequest request{address.host, address.target};
  request.draw = [&](std::uint64_t total) -> std::uint64_t {
    has_weight = true;
    return prefers_canary ? 0 : total - 1;
  };
  auto try_endpoints = [&](const std::string& ip) {
    for (std::size_t index = 0, count = 1; index < count && routes.size() < kMaxTriedEndpoints; ++index) {
      const Chooser choose = [&](const Service&, const std::vector<Backend>& backends) {
        count = std::max(count, backends.size());
        return index % backends.size();
      };
      const auto first = checked_for_scheme(cluster, find_route(cluster, client, ip, port, choose), address.scheme);
      if (first.is_reached() && first.proxy) return GatewayWalk(cluster, client, ip, address).add_routes(first, routes);
      routes.push_back(route_through_ingress(cluster, first, request, choose));
    }
  };
  std::ranges::for_each(ips, try_endpoints);
  prefers_canary = true;
  if (has_weight) std::ranges::for_each(ips, try_endpoints);
  return routes;
}

}  // namespace

WebAddress WebAddress::parse(std::string_view text) {
  WebAddress address;
  text = text.substr(0, text.find('#'));
  if (auto end = text.find("://"); end < text.find_first_of("/?")) {
    address.scheme = to_lower(text.substr(0, end));
    text.remove_prefix(end + 3);
  }
  auto host = text.substr(0, text.find_first_of("/?"));
  address.target = text.substr(host.size());
  if (!address.target.starts_with('/')) address.target.insert(0, "/");
  if (auto at = host.rfind('@'); at != host.npos) {
    address.user = host.substr(0, at);
    host.remove_prefix(at + 1);
  }
  if (auto colon = host.rfind(':'); colon != host.npos && !host.ends_with(']')) {
    address.port = host.substr(colon + 1);
    host = host.substr(0, colon);
  }
  address.host = host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
  return address;
}

std::optional<int> WebAddress::port_or_default() const {
  return port.empty() ? std::optional(scheme == "https" ? 443 : 80) : parse_port_number(port);
}

std::string WebAddress::authority() const {
  return (host.contains(':') ? "[" + host + "]" : host) + (port.empty() ? "" : ":" + port);
}

Result<Reach> reach(const Cluster& cluster, const api::Pod& from, std::string_view target) {
  const auto address = WebAddress::parse(target);
  if (address.host.empty() || (!address.port_or_default() && std::ranges::all_of(address.port, is_digit))) {
    return failure(400, "BadRequest",
                   fmt::format("\"{}\" is not a target such as web:80, dns:53/UDP or http://web/path", target));
  }
  const auto client = Party::of(from);
  if (from.is_terminal()) return Reach{false, "refused: " + client.text() + " has ended"};
  if (client.ip.empty()) return Reach{false, "refused: " + client.text() + " has no address yet"};
  const auto& started = cluster.depends_on_add_ons() ? cluster.add_ons.as_started(from) : from;
  const auto resolver = Resolver::parse(resolv_conf_text(started), hosts_text(from, client.ip));
  const auto name = resolve(cluster, client, resolver, address.host);
  if (name.status != DnsStatus::kFound) {
    const bool is_unknown = name.status == DnsStatus::kNoSuchName && !name.service;
    const Obstacle obstacle = is_unknown ? Obstacle{Obstacle::Kind::kUnknownName} : name.obstacle;
    return Reach{false, "refused: " + name.reason, {}, obstacle, name.reason, true};
  }
  const auto port = port_of_target(address, name.service);
  if (!port) return Reach{false, "refused: " + port.error()};

  auto routes = all_routes(cluster, client, name.addresses(), *port, address);
  const auto reached = std::ranges::stable_partition(routes, std::not_fn(&Route::is_reached)).size();
  const auto& shown = routes.front();
  Reach result{shown.is_reached(), (shown.is_reached() ? "reached: " : "refused: ") + shown.reason, shown.steps};
  if (reached == 0) result.obstacle = shown.obstacle;
  result.obstacle_text = shown.reason;
  if (!name.reason.empty()) result.steps.insert(result.steps.begin(), name.reason);
  if (!result.is_reached && reached > 0)
    result.reason += fmt::format(" (it works with {} of {} endpoints)", reached, routes.size());
  return result;
}

http::Response serve_reach(const Cluster& cluster, const http::Request& request) {
  const auto url = http::parse_url(request.target);
  if (request.method != "GET" || url.segments.size() != 3) {
    return http::status_response(400, "BadRequest", "expected GET /reach/NAMESPACE/POD?to=TARGET");
  }
  const auto &space = url.segments[1], &name = url.segments[2];
  const auto anybody = imaginary_pod(space, name, {}, "10.255.255.4");
  const auto* from = name == "-" ? &anybody : cluster.pods.find(space + "/" + name);
  if (!from) return http::status_response(404, "NotFound", fmt::format("no node has a pod {}/{}", space, name));
  api::Pod revived;
  if (url.has("diagnosis") && from->is_terminal()) {
    revived = *from;
    revived.status = anybody.status;
    from = &revived;
  }
  const auto answer = reach(cluster, *from, url.get("to"));
  if (!answer) return http::status_response(answer.error().code(), answer.error().reason(), answer.error().message());
  nlohmann::json body{{"reached", answer->is_reached}, {"reason", answer->reason}, {"steps", answer->steps}};
  if (url.has("diagnosis")) {
    body["obstacle"] = {{"kind", static_cast<int>(answer->obstacle.kind)},
                        {"text", answer->obstacle_text},
                        {"namespace", answer->obstacle.policy_namespace},
                        {"policy", answer->obstacle.policy},
                        {"lookup", answer->has_failed_lookup}};
  }
  return http::Response(200, "application/json",
                        body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
}

}  // namespace kubeloop::kubelet_sim::traffic
