// Answers the requests that containers send to the API server.
#include "kubelet-sim/traffic/api_gateway.hpp"

#include <fmt/format.h>

namespace kubeloop::kubelet_sim::traffic {

// What the API server tells a stranger. No request is passed on, because it would carry the kubelets' certificate.
http::Response api_server_page(const WebRequest& web) {
  if (web.path == "/healthz" || web.path == "/livez" || web.path == "/readyz")
    return http::Response(200, "text/plain", "ok");
  if (web.path == "/version") {
    return http::Response(200, "application/json", R"({"major":"1","minor":"35","gitVersion":"v1.35.0+kubeloop"})");
  }
  if (web.request.headers.has("Authorization")) {
    return http::status_response(501, "", "kubeloop does not pass the requests of containers to the API server");
  }
  return http::status_response(403, "Forbidden",
                               fmt::format(R"(forbidden: User "system:anonymous" cannot get path "{}")", web.path));
}

}  // namespace kubeloop::kubelet_sim::traffic
