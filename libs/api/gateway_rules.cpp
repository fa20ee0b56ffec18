// Judges listeners, attachments and references, and words what is wrong with them.
#include "libs/api/gateway_rules.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::api {
namespace {

std::string gateway_object_key(const ObjectMeta& metadata) {
  return metadata.namespace_ + "/" + metadata.name;
}

// `to` has the namespace as the reference gives it.
GatewayProblem check_grant(const GatewayObjects& objects, const ObjectMeta& from, std::string_view from_kind,
                           const GrantEntry& to) {
  if (to.namespace_.empty() || to.namespace_ == from.namespace_) return {};
  auto is_source = [&](const GrantEntry& one) {
    return one.group == kGatewayGroup && one.kind == from_kind && one.namespace_ == from.namespace_;
  };
  auto is_target = [&](const GrantEntry& one) {
    return one.group == to.group && one.kind == to.kind && (one.name.empty() || one.name == to.name);
  };
  for (const auto& [key, grant] : objects.grants) {
    if (grant->metadata.namespace_ == to.namespace_ && std::ranges::any_of(grant->spec.from, is_source) &&
        std::ranges::any_of(grant->spec.to, is_target))
      return {};
  }
  return {"RefNotPermitted", fmt::format("no ReferenceGrant in namespace {} lets {}s of namespace {} refer to {} {}",
                                         to.namespace_, from_kind, from.namespace_, to.kind, to.name)};
}

bool is_http_route_kind(const RouteKind& kind) {
  return kind.group == kGatewayGroup && kind.kind == kHttpRoutes.kind;
}

GatewayProblem listener_conflict(const Gateway& gateway, const GatewayListener& listener) {
  for (const auto& other : gateway.spec.listeners) {
    if (&other == &listener || other.port != listener.port || !is_web_listener(other)) continue;
    if (other.protocol != listener.protocol)
      return {"ProtocolConflict", fmt::format("listener {} has the same port, but another protocol", other.name)};
    if (other.hostname == listener.hostname)
      return {"HostnameConflict", fmt::format("listener {} has the same port and hostname", other.name)};
  }
  return {};
}

bool allows_route_namespace(const GatewayObjects& objects, const Gateway& gateway, const GatewayListener& listener,
                            const std::string& namespace_) {
  const auto& [from, spec] = listener.allowedRoutes.namespaces;
  if (from == "All") return true;
  if (from == "Same") return namespace_ == gateway.metadata.namespace_;
  const auto* space = GatewayObjects::find(objects.namespaces, namespace_);
  if (from != "Selector" || !spec || !space) return false;
  const auto selector = to_label_selector(*spec);
  return selector && selector->matches(space->metadata.labels);
}

bool shares_hostname(const GatewayListener& listener, const HttpRoute& route) {
  return route.spec.hostnames.empty() || std::ranges::any_of(route.spec.hostnames, [&](const std::string& host) {
           return fits_gateway_host(listener.hostname, host) || fits_gateway_host(host, listener.hostname);
         });
}

}  // namespace

const OwnerReference* gateway_of_service(const ProxiedService& service) {
  const auto* owner =
      service.metadata.labels.contains(kGatewayServiceLabel) ? controller_of(service.metadata) : nullptr;
  return owner && owner->kind == kGateways.kind ? owner : nullptr;
}

const ProxiedService* service_of_gateway(const GatewayObjects& objects, const Gateway& gateway) {
  const auto prefix = gateway.metadata.namespace_ + "/";
  for (auto it = objects.services.lower_bound(prefix); it != objects.services.end() && it->first.starts_with(prefix);
       ++it) {
    const auto* owner = gateway_of_service(*it->second);
    if (owner && owner->uid == gateway.metadata.uid) return it->second.get();
  }
  return nullptr;
}

std::string referenced_key(const ObjectMeta& from, const std::string& namespace_, const std::string& name) {
  return (namespace_.empty() ? from.namespace_ : namespace_) + "/" + name;
}

bool is_web_listener(const GatewayListener& listener) {
  return (listener.protocol == "HTTP" || listener.protocol == "HTTPS") && listener.port > 0 && listener.port < 65536;
}

bool takes_http_routes(const GatewayListener& listener) {
  const auto& kinds = listener.allowedRoutes.kinds;
  return is_web_listener(listener) && (kinds.empty() || std::ranges::any_of(kinds, is_http_route_kind));
}

std::expected<crypto::ServerChain, GatewayProblem> read_certificate(const GatewayObjects& objects,
                                                                    const Gateway& gateway,
                                                                    const CertificateReference& reference) {
  auto invalid = [](std::string message) {
    return std::unexpected(GatewayProblem{"InvalidCertificateRef", std::move(message)});
  };
  if (!reference.group.empty() || reference.kind != "Secret") return invalid(reference.name + " is not a Secret");
  if (auto problem =
          check_grant(objects, gateway.metadata, kGateways.kind, {"", "Secret", reference.namespace_, reference.name}))
    return std::unexpected(std::move(problem));
  const auto key = referenced_key(gateway.metadata, reference.namespace_, reference.name);
  const auto* secret = GatewayObjects::find(objects.secrets, key);
  if (!secret) return invalid(fmt::format("Secret {} does not exist", key));
  auto entry = [&](const char* name) {
    const auto found = secret->data.find(name);
    return found == secret->data.end() ? "" : crypto::base64_decode(found->second).value_or("");
  };
  auto chain = crypto::ServerChain::read(entry("tls.crt"), entry("tls.key"));
  if (!chain) return invalid(fmt::format("Secret {} has no certificate in tls.crt with its key in tls.key", key));
  return std::move(*chain);
}

ListenerProblems check_listener(const GatewayObjects& objects, const Gateway& gateway,
                                const GatewayListener& listener) {
  ListenerProblems problems;
  if (!is_web_listener(listener)) {
    problems.refusal = {"UnsupportedProtocol", "the built-in controller speaks only HTTP and HTTPS"};
    return problems;
  }
  problems.conflict = listener_conflict(gateway, listener);
  if (!std::ranges::all_of(listener.allowedRoutes.kinds, is_http_route_kind))
    problems.kinds = {"InvalidRouteKinds", "the built-in controller knows only HTTPRoutes"};
  if (listener.protocol != "HTTPS") return problems;
  if (listener.tls.mode != "Terminate") problems.refusal = {"UnsupportedValue", "HTTPS needs the tls.mode Terminate"};
  if (listener.tls.certificateRefs.empty())
    problems.certificate = {"InvalidCertificateRef", "HTTPS needs tls.certificateRefs"};
  for (const auto& reference : listener.tls.certificateRefs) {
    const auto chain = read_certificate(objects, gateway, reference);
    if (!chain && !problems.certificate) problems.certificate = chain.error();
  }
  return problems;
}

bool fits_gateway_host(std::string_view pattern, std::string_view host) {
  if (pattern.empty() || pattern == host) return true;
  return pattern.starts_with("*.") && host.size() >= pattern.size() && host.ends_with(pattern.substr(1));
}

const Gateway* parent_gateway(const GatewayObjects& objects, const HttpRoute& route, const ParentReference& parent) {
  if (parent.group != kGatewayGroup || parent.kind != kGateways.kind) return nullptr;
  return GatewayObjects::find(objects.gateways, referenced_key(route.metadata, parent.namespace_, parent.name));
}

Attachment attach_route(const GatewayObjects& objects, const HttpRoute& route, const ParentReference& parent,
                        const Gateway& gateway) {
  Attachment attachment;
  bool is_named = false, is_allowed = false;
  for (const auto& listener : gateway.spec.listeners) {
    if (!parent.sectionName.empty() && parent.sectionName != listener.name) continue;
    if (parent.port != 0 && parent.port != listener.port) continue;
    is_named = true;
    if (!takes_http_routes(listener) || !allows_route_namespace(objects, gateway, listener, route.metadata.namespace_))
      continue;
    is_allowed = true;
    if (shares_hostname(listener, route)) attachment.listeners.push_back(&listener);
  }
  const auto subject = "no listener of Gateway " + gateway_object_key(gateway.metadata);
  if (!is_named) {
    attachment.problem = {"NoMatchingParent", subject + " has this sectionName and port"};
  } else if (!is_allowed) {
    attachment.problem = {"NotAllowedByListeners",
                          subject + " allows HTTPRoutes of namespace " + route.metadata.namespace_};
  } else if (attachment.listeners.empty()) {
    attachment.problem = {"NoMatchingListenerHostname", subject + " shares a hostname with the route"};
  }
  return attachment;
}

std::vector<const HttpRoute*> routes_of_listener(const GatewayObjects& objects, const Gateway& gateway,
                                                 const GatewayListener& listener) {
  std::vector<const HttpRoute*> found;
  for (const auto& entry : objects.routes) {
    const HttpRoute& route = *entry.second;
    auto leads_here = [&](const ParentReference& parent) {
      return parent_gateway(objects, route, parent) == &gateway &&
             std::ranges::count(attach_route(objects, route, parent, gateway).listeners, &listener) > 0;
    };
    if (std::ranges::any_of(route.spec.parentRefs, leads_here)) found.push_back(&route);
  }
  std::ranges::stable_sort(found, {}, [](const HttpRoute* route) { return route->metadata.creationTimestamp; });
  return found;
}

GatewayProblem check_backend(const GatewayObjects& objects, const HttpRoute& route, const BackendReference& backend) {
  if (!backend.group.empty() || backend.kind != "Service")
    return {"InvalidKind", fmt::format("the backend {} is a {}, not a Service", backend.name, backend.kind)};
  if (auto problem =
          check_grant(objects, route.metadata, kHttpRoutes.kind, {"", "Service", backend.namespace_, backend.name}))
    return problem;
  const auto key = referenced_key(route.metadata, backend.namespace_, backend.name);
  const auto* service = GatewayObjects::find(objects.services, key);
  if (!service) return {"BackendNotFound", fmt::format("Service {} does not exist", key)};
  if (service->spec.type != "ExternalName" &&
      std::ranges::count(service->spec.ports, backend.port, &ServicePort::port) == 0)
    return {"BackendNotFound", fmt::format("Service {} has no port {}", key, backend.port)};
  return {};
}

bool is_simulated_filter(const HttpFilter& filter) {
  const auto& type = filter.type;
  return type == "RequestHeaderModifier" || type == "ResponseHeaderModifier" || type == "RequestRedirect" ||
         type == "URLRewrite" || type == "RequestMirror";
}

}  // namespace kubeloop::api
