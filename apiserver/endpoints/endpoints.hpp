// The paths of the hub that are not resources: health and version, metrics, discovery and OpenAPI, and the flow log.
// The router tries them when the path is not that of a resource.
#pragma once
#include <optional>

#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

struct HealthCheck {
  std::string name;
  std::string failure;  // "": passed
};
// The checks below `root`: "healthz", "livez" or "readyz".
std::vector<HealthCheck> health_checks(const HubState& hub, std::string_view root);

// /healthz, /livez and /readyz with their single checks, and /version. Nothing for any other path. Source:
// k8s.io/apiserver/pkg/server/healthz.
std::optional<http::Response> serve_health(HubState& hub, const RequestContext& ctx);

// /metrics in the Prometheus text format.
http::Response serve_metrics(HubState& hub);

// /, /api, /apis with their groups and versions, and the documents with which others can check the hub's tokens.
// Nothing for any other path. The documents are generated from the schema. The path and the Accept header choose one,
// and ETags let clients cache it.
std::optional<http::Response> serve_discovery(HubState& hub, const RequestContext& ctx);

// /openapi/v2 as JSON or protobuf (406 for any other type), and /openapi/v3 with the documents below it.
bool is_openapi_path(std::string_view path);
awaitable<http::Response> serve_openapi(HubPtr hub, RequestPtr ctx);

// Sets the ETag, and turns the response into a 304 when the client already has this document.
http::Response with_etag(const RequestContext& ctx, http::Response response, const std::string& etag);

// /kubeloop/v1/flow, the flow log as NDJSON.
//   GET ?from=SEQ&follow=true reads it; the first line is {"format":1,"next":N}.
//     kinds=commit,note   sends only events of these kinds
//     digest=true         adds {"digest":D,"next":N} at the end of the log: a hash of all events before N, of any kind
//   POST adds notes: one JSON value, or one on each line. Each becomes the `data` of an event.
http::Response serve_flow(HubPtr hub, RequestPtr ctx);

}  // namespace kubeloop::apiserver
