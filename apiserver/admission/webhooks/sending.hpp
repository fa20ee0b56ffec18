// Carries a request of the hub to a Service or a URL. A Service is reached only inside the simulation: through one of
// its ready endpoints, which must be a pod; kubelet-sim answers for that, or the program to which the user has handed
// its port (dialer.hpp). Source: ResolveEndpoint in k8s.io/apiserver/pkg/util/proxy.
#pragma once
#include <string>

#include "apiserver/hub/hub_state.hpp"
#include "libs/http/absolute_url.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::apiserver {

struct ServiceAddress {
  std::string namespace_, name;
  int port = 443;

  std::string host() const { return name + "." + namespace_ + ".svc"; }
};

struct ServiceEndpoint {
  std::string ip;
  int port = 0;
  StoredObjectPtr pod;  // null: no pod of the Service's namespace has that address
};
std::vector<StoredObjectPtr> slices_of_service(const ObjectMap& objects, const ServiceAddress& service);
// One of the ready endpoints, drawn with `rng`. The errors are Kubernetes': `no endpoints available for service "a"`.
Result<ServiceEndpoint> resolve_service(const ObjectMap& objects, const ServiceAddress& service, Rng& rng);

// Whether it has a ready endpoint that is a real program.
bool is_handed_to_program(const HubState& hub, const ServiceAddress& service);

// Both return the answer, whatever its code is. They have no time limit; the caller cancels them. The message of an
// error is what Go would say: "dial tcp 10.128.1.2:8443: connect: connection refused". Its code is 400 if `tls` is
// unusable. The target of `request` is a path with its query. Of simulated pods, only those whose program reads a
// certificate are checked with `tls`.
awaitable<Result<http::Response>> send_to_service(HubPtr hub, ServiceAddress service, http::ClientTls tls,
                                                  http::Request request);
awaitable<Result<http::Response>> send_to_url(HubPtr hub, http::AbsoluteUrl url, http::ClientTls tls,
                                              http::Request request);

}  // namespace kubeloop::apiserver
