// Finds Gateways by their Services and hosts, and their listeners and certificates by port and host.
#include "kubelet-sim/traffic/gateway.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace kubeloop::kubelet_sim::traffic {
namespace {

bool names_gateway_host(const api::GatewayObjects& objects, const api::Gateway& gateway, std::string_view host) {
  auto fits = [&](const std::string& pattern) { return !pattern.empty() && api::fits_gateway_host(pattern, host); };
  if (std::ranges::any_of(gateway.spec.listeners, fits, &api::GatewayListener::hostname)) return true;
  for (const auto& [key, route] : objects.routes) {
    if (std::ranges::none_of(route->spec.hostnames, fits)) continue;
    for (const auto& parent : route->spec.parentRefs) {
      if (api::parent_gateway(objects, *route, parent) == &gateway) return true;
    }
  }
  return false;
}

}  // namespace

const api::Gateway* gateway_behind(const Cluster& cluster, const Service& service) {
  const auto* owner = cluster.gateway_api ? api::gateway_of_service(service) : nullptr;
  if (!owner) return nullptr;
  return api::GatewayObjects::find(cluster.gateway_api->gateways, service.metadata.namespace_ + "/" + owner->name);
}

const api::Gateway* gateway_at(const Cluster& cluster, const std::string& cluster_ip) {
  const auto services = cluster.services.with(cluster_ip);
  return services.empty() ? nullptr : gateway_behind(cluster, *services[0]);
}

api::Pod gateway_pod(const api::Gateway& gateway, std::string ip) {
  const auto& name = gateway.metadata.name;
  return imaginary_pod(gateway.metadata.namespace_, name, {{api::kGatewayNameLabel, name}}, std::move(ip));
}

std::optional<GatewayHost> gateway_with_host(const Cluster& cluster, std::string_view host) {
  if (!cluster.gateway_api) return std::nullopt;
  for (const auto& [key, gateway] : cluster.gateway_api->gateways) {
    if (!names_gateway_host(*cluster.gateway_api, *gateway, host)) continue;
    const auto* service = api::service_of_gateway(*cluster.gateway_api, *gateway);
    if (service && !service->status.loadBalancer.ingress.empty())
      return GatewayHost{key, service->status.loadBalancer.ingress[0].ip};
  }
  return std::nullopt;
}

std::string why_no_listener(const Cluster& cluster, const api::Gateway& gateway, int port) {
  auto why = fmt::format("Gateway {} has no listener on port {}", full_name(gateway.metadata), port);
  for (const auto& listener : gateway.spec.listeners) {
    if (listener.port != port) continue;
    const auto problems = api::check_listener(*cluster.gateway_api, gateway, listener);
    if (!problems.obstacle()) return "";
    why = fmt::format("listener {} of Gateway {} does not work: {}", listener.name, full_name(gateway.metadata),
                      problems.obstacle().message);
  }
  return why;
}

const api::GatewayListener* listener_for_host(const Cluster& cluster, const api::Gateway& gateway, int port,
                                              std::string_view host) {
  auto rank = [&](const api::GatewayListener& one) { return std::pair(one.hostname == host, one.hostname.size()); };
  const api::GatewayListener* best = nullptr;
  for (const auto& listener : gateway.spec.listeners) {
    if (listener.port != port || !api::fits_gateway_host(listener.hostname, host)) continue;
    if (best && rank(listener) <= rank(*best)) continue;
    if (!api::check_listener(*cluster.gateway_api, gateway, listener).obstacle()) best = &listener;
  }
  return best;
}

bool has_https_listener(const Cluster& cluster, const api::Gateway& gateway, int port) {
  return std::ranges::any_of(gateway.spec.listeners, [&](const api::GatewayListener& listener) {
    return listener.port == port && listener.protocol == "HTTPS" &&
           !api::check_listener(*cluster.gateway_api, gateway, listener).obstacle();
  });
}

IngressCertificate gateway_certificate(const Cluster& cluster, const api::Gateway& gateway, int port,
                                       const std::string& host) {
  const auto name = full_name(gateway.metadata);
  IngressCertificate shown{std::nullopt,
                           fmt::format("Gateway {} has no listener for HTTPS to {} on port {}", name, host, port)};
  const auto* listener = listener_for_host(cluster, gateway, port, host);
  if (!listener || listener->protocol != "HTTPS") return shown;
  for (const auto& reference : listener->tls.certificateRefs) {
    auto chain = api::read_certificate(*cluster.gateway_api, gateway, reference);
    if (!chain || (shown.chain && (shown.chain->has_name(host) || !chain->has_name(host)))) continue;
    shown.reason = fmt::format("Gateway {} shows the certificate of Secret {}{}", name,
                               api::referenced_key(gateway.metadata, reference.namespace_, reference.name),
                               chain->has_name(host) ? "" : ", which is not for " + host);
    shown.chain = std::move(*chain);
  }
  return shown;
}

}  // namespace kubeloop::kubelet_sim::traffic
