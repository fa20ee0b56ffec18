// The built-in Ingress controller, which behaves like ingress-nginx: where a request goes (ingress.cpp), what
// annotations make of it (ingress_annotations.cpp), and which certificate a client sees (ingress_tls.cpp). Pure.
#pragma once
#include "kubelet-sim/traffic/routing.hpp"
#include "libs/base/crypto/server_chain.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::kubelet_sim::traffic {

struct IngressRequest {
  std::string host;    // the Host header
  std::string target;  // path and query
  std::string client_ip;
  bool is_https = false;
  bool can_use_https = true;  // otherwise it is never redirected there
  http::Headers headers;
  // Returns a number below `total`; a canary gets the request if that is below its weight.
  std::function<std::uint64_t(std::uint64_t total)> draw;

  std::string host_name() const;  // in lower case, without a port
  std::string path() const { return target.substr(0, target.find('?')); }
};

struct IngressRoute {
  Route route;           // from the controller to the pod
  int status = 0;        // the controller's own answer, if no pod gets the request
  std::string target;    // path and query, as the pod gets them
  std::string location;  // of a redirect
};
IngressRoute route_request(const Cluster& cluster, const IngressRequest& request, const Chooser& choose);

// An endpoint of the Service with that key, or why there is none. A proxy sends to the endpoints itself, so a headless
// Service works too.
std::expected<Backend, std::string> ingress_backend(const Cluster& cluster, const std::string& key,
                                                    const api::IngressServicePort& wanted, const Chooser& choose);

// An Ingress that has a rule for this host, served or not; or null.
const api::Ingress* ingress_with_host(const Cluster& cluster, std::string_view host);
// Whether the host of a rule, which may begin with "*.", stands for `host`.
bool fits_ingress_host(std::string_view rule, std::string_view host);
bool has_existing_class(const Cluster& cluster, const api::Ingress& ingress);

// `name` lacks the prefix of ingress-nginx, and must be in api::kSimulatedNginxAnnotations. "" if it is absent.
std::string nginx_annotation(const api::Ingress& ingress, std::string_view name);
bool nginx_flag(const api::Ingress& ingress, std::string_view name, bool otherwise = false);
// The redirect for "/", if an Ingress with this host has app-root.
std::optional<IngressRoute> redirect_from_root(const Cluster& cluster, const IngressRequest& request);
// The redirect or the refusal that the annotations ask for, if any. `has_tls`: the host is under some spec.tls.
std::optional<IngressRoute> answer_by_annotations(const api::Ingress& ingress, const IngressRequest& request,
                                                  bool has_tls);
// Why the canary gets this request: "because of the header X-Trial". "" if it does not.
std::string why_canary(const api::Ingress& canary, const IngressRequest& request);

bool is_tls_host(const Cluster& cluster, std::string_view host);

inline constexpr const char* kFakeCertificateName = "O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate";
struct IngressCertificate {
  std::optional<crypto::ServerChain> chain;  // nothing: the fake certificate
  std::string reason;                        // why it is this one
};
// `host` is the name in the client's URL, whatever its Host header says.
IngressCertificate ingress_certificate(const Cluster& cluster, const std::string& host);

}  // namespace kubeloop::kubelet_sim::traffic
