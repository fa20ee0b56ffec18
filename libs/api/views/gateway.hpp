// Typed views of the Gateway API. Members have the defaults of its standard definitions, since others may lack them.
#pragma once
#include "libs/api/codec/view.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/views/container.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::api {

inline constexpr const char* kGatewayGroup = "gateway.networking.k8s.io";
inline constexpr Resource kGatewayClasses{kGatewayGroup, "v1", "gatewayclasses", "GatewayClass", false};
inline constexpr Resource kGateways{kGatewayGroup, "v1", "gateways", "Gateway", true};
inline constexpr Resource kHttpRoutes{kGatewayGroup, "v1", "httproutes", "HTTPRoute", true};
inline constexpr Resource kReferenceGrants{kGatewayGroup, "v1beta1", "referencegrants", "ReferenceGrant", true};

struct GatewayClassSpec {
  std::string controllerName;
};
BOOST_DESCRIBE_STRUCT(GatewayClassSpec, (), (controllerName))
struct GatewayClass {
  ObjectMeta metadata;
  GatewayClassSpec spec;
  RawJson status;
};
BOOST_DESCRIBE_STRUCT(GatewayClass, (), (metadata, spec, status))

struct CertificateReference {
  std::string group, kind = "Secret", namespace_, name;
};
BOOST_DESCRIBE_STRUCT(CertificateReference, (), (group, kind, namespace_, name))
struct ListenerTls {
  std::string mode = "Terminate";
  std::vector<CertificateReference> certificateRefs;
};
BOOST_DESCRIBE_STRUCT(ListenerTls, (), (mode, certificateRefs))
struct RouteKind {
  std::string group = kGatewayGroup, kind;
};
BOOST_DESCRIBE_STRUCT(RouteKind, (), (group, kind))
struct RouteNamespaces {
  std::string from = "Same";
  std::optional<SelectorSpec> selector;
};
BOOST_DESCRIBE_STRUCT(RouteNamespaces, (), (from, selector))
struct AllowedRoutes {
  RouteNamespaces namespaces;
  std::vector<RouteKind> kinds;
};
BOOST_DESCRIBE_STRUCT(AllowedRoutes, (), (namespaces, kinds))
struct GatewayListener {
  std::string name, hostname, protocol;
  std::int64_t port = 0;
  ListenerTls tls;
  AllowedRoutes allowedRoutes;
};
BOOST_DESCRIBE_STRUCT(GatewayListener, (), (name, hostname, protocol, port, tls, allowedRoutes))
struct GatewayAddress {
  std::string type = "IPAddress", value;
};
BOOST_DESCRIBE_STRUCT(GatewayAddress, (), (type, value))
struct GatewaySpec {
  std::string gatewayClassName;
  std::vector<GatewayListener> listeners;
  std::vector<GatewayAddress> addresses;
};
BOOST_DESCRIBE_STRUCT(GatewaySpec, (), (gatewayClassName, listeners, addresses))
struct Gateway {
  ObjectMeta metadata;
  GatewaySpec spec;
  RawJson status;
};
BOOST_DESCRIBE_STRUCT(Gateway, (), (metadata, spec, status))

struct ParentReference {
  std::string group = kGatewayGroup, kind = "Gateway", namespace_, name, sectionName;
  std::int64_t port = 0;
};
BOOST_DESCRIBE_STRUCT(ParentReference, (), (group, kind, namespace_, name, sectionName, port))
struct BackendReference {
  std::string group, kind = "Service", namespace_, name;
  std::int64_t port = 0;
};
BOOST_DESCRIBE_STRUCT(BackendReference, (), (group, kind, namespace_, name, port))
struct PathMatch {
  std::string type = "PathPrefix", value = "/";
};
BOOST_DESCRIBE_STRUCT(PathMatch, (), (type, value))
// Of a header or a query parameter.
struct ValueMatch {
  std::string type = "Exact", name, value;
};
BOOST_DESCRIBE_STRUCT(ValueMatch, (), (type, name, value))
struct HttpMatch {
  PathMatch path;
  std::vector<ValueMatch> headers, queryParams;
  std::string method;
};
BOOST_DESCRIBE_STRUCT(HttpMatch, (), (path, headers, queryParams, method))
struct HeaderChanges {
  std::vector<HttpHeader> set, add;
  std::vector<std::string> remove;
};
BOOST_DESCRIBE_STRUCT(HeaderChanges, (), (set, add, remove))
struct PathChange {
  std::string type, replaceFullPath, replacePrefixMatch;
};
BOOST_DESCRIBE_STRUCT(PathChange, (), (type, replaceFullPath, replacePrefixMatch))
// A redirect; a rewrite has only `hostname` and `path`.
struct UrlChange {
  std::string scheme, hostname;
  PathChange path;
  std::int64_t port = 0, statusCode = 302;
};
BOOST_DESCRIBE_STRUCT(UrlChange, (), (scheme, hostname, path, port, statusCode))
struct MirrorFraction {
  std::int64_t numerator = 0, denominator = 100;
};
BOOST_DESCRIBE_STRUCT(MirrorFraction, (), (numerator, denominator))
struct RequestMirror {
  BackendReference backendRef;
  std::int64_t percent = 100;
  std::optional<MirrorFraction> fraction;
};
BOOST_DESCRIBE_STRUCT(RequestMirror, (), (backendRef, percent, fraction))
struct HttpFilter {
  std::string type;
  HeaderChanges requestHeaderModifier, responseHeaderModifier;
  UrlChange requestRedirect, urlRewrite;
  RequestMirror requestMirror;
};
BOOST_DESCRIBE_STRUCT(HttpFilter, (),
                      (type, requestHeaderModifier, responseHeaderModifier, requestRedirect, urlRewrite, requestMirror))
struct HttpBackend {
  std::string group, kind = "Service", namespace_, name;
  std::int64_t port = 0, weight = 1;
  std::vector<HttpFilter> filters;

  BackendReference reference() const { return {group, kind, namespace_, name, port}; }
};
BOOST_DESCRIBE_STRUCT(HttpBackend, (), (group, kind, namespace_, name, port, weight, filters))
struct HttpRule {
  std::vector<HttpMatch> matches;
  std::vector<HttpFilter> filters;
  std::vector<HttpBackend> backendRefs;
};
BOOST_DESCRIBE_STRUCT(HttpRule, (), (matches, filters, backendRefs))
struct HttpRouteSpec {
  std::vector<ParentReference> parentRefs;
  std::vector<std::string> hostnames;
  std::vector<HttpRule> rules;
};
BOOST_DESCRIBE_STRUCT(HttpRouteSpec, (), (parentRefs, hostnames, rules))
struct HttpRoute {
  ObjectMeta metadata;
  HttpRouteSpec spec;
  RawJson status;
};
BOOST_DESCRIBE_STRUCT(HttpRoute, (), (metadata, spec, status))

// An entry of `from` has no name, and one of `to` no namespace.
struct GrantEntry {
  std::string group, kind, namespace_, name;
};
BOOST_DESCRIBE_STRUCT(GrantEntry, (), (group, kind, namespace_, name))
struct ReferenceGrantSpec {
  std::vector<GrantEntry> from, to;
};
BOOST_DESCRIBE_STRUCT(ReferenceGrantSpec, (), (from, to))
struct ReferenceGrant {
  ObjectMeta metadata;
  ReferenceGrantSpec spec;
};
BOOST_DESCRIBE_STRUCT(ReferenceGrant, (), (metadata, spec))

}  // namespace kubeloop::api
