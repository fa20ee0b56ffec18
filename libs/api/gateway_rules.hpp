// Which listeners of a Gateway work, which routes attach to them, and which references are allowed. Shared by the
// controller that writes the conditions and by the simulated network, so that the two agree. Pure.
// Source: the specification of the Gateway API, v1.
#pragma once
#include <expected>
#include <memory>

#include "libs/api/views/gateway.hpp"
#include "libs/api/views/network.hpp"
#include "libs/base/crypto/server_chain.hpp"

namespace kubeloop::api {

// On the Service that the controller makes for a Gateway, which also owns it.
inline constexpr const char* kGatewayServiceLabel = "kubeloop.dev/gateway";
inline constexpr const char* kGatewayNameLabel = "gateway.networking.k8s.io/gateway-name";

// By "namespace/name". It copies nothing.
struct GatewayObjects {
  template <class T>
  using ByKey = std::map<std::string, std::shared_ptr<const T>>;
  template <class T>
  static const T* find(const ByKey<T>& objects, const std::string& key) {
    const auto found = objects.find(key);
    return found == objects.end() ? nullptr : found->second.get();
  }

  const ByKey<Gateway>& gateways;
  const ByKey<HttpRoute>& routes;
  const ByKey<ReferenceGrant>& grants;
  const ByKey<Namespace>& namespaces;
  const ByKey<ProxiedService>& services;
  const ByKey<DataObject>& secrets;
};

// Why a condition is not as it should be. Without a reason, all is well.
struct GatewayProblem {
  std::string reason, message;

  explicit operator bool() const { return !reason.empty(); }
};

// The Gateway that a Service was made for, or null.
const OwnerReference* gateway_of_service(const ProxiedService& service);
// Null if the Gateway has none.
const ProxiedService* service_of_gateway(const GatewayObjects& objects, const Gateway& gateway);
// "namespace/name" of what an object refers to; the namespace may be "" for its own.
std::string referenced_key(const ObjectMeta& from, const std::string& namespace_, const std::string& name);

// HTTP or HTTPS, on a valid port.
bool is_web_listener(const GatewayListener& listener);
// Whether allowedRoutes.kinds has HTTPRoute.
bool takes_http_routes(const GatewayListener& listener);

struct ListenerProblems {
  GatewayProblem refusal, conflict, certificate, kinds;

  // The first of those that keep it from listening.
  const GatewayProblem& obstacle() const { return refusal ? refusal : conflict ? conflict : certificate; }
};
ListenerProblems check_listener(const GatewayObjects& objects, const Gateway& gateway, const GatewayListener& listener);
std::expected<crypto::ServerChain, GatewayProblem> read_certificate(const GatewayObjects& objects,
                                                                    const Gateway& gateway,
                                                                    const CertificateReference& reference);

// `pattern` is "" for all hosts, or may begin with "*." for one or more labels.
bool fits_gateway_host(std::string_view pattern, std::string_view host);

// Null if it is not a Gateway, or does not exist.
const Gateway* parent_gateway(const GatewayObjects& objects, const HttpRoute& route, const ParentReference& parent);
struct Attachment {
  std::vector<const GatewayListener*> listeners;
  GatewayProblem problem;  // if there is none
};
// `gateway` is the one that `parent` names.
Attachment attach_route(const GatewayObjects& objects, const HttpRoute& route, const ParentReference& parent,
                        const Gateway& gateway);
// The oldest first, which is the order of their precedence.
std::vector<const HttpRoute*> routes_of_listener(const GatewayObjects& objects, const Gateway& gateway,
                                                 const GatewayListener& listener);

GatewayProblem check_backend(const GatewayObjects& objects, const HttpRoute& route, const BackendReference& backend);
bool is_simulated_filter(const HttpFilter& filter);

}  // namespace kubeloop::api
