// Builds the documents that tell clients which kinds the API server has: discovery (discovery.cpp) and OpenAPI v3
// (openapi.cpp), which kubectl uses for explain, create and apply. Pure functions that return JSON text; the API server
// chooses one by path and Accept header.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {

// The Content-Type of an aggregated discovery document. Clients recognise it by this, not by the body.
inline constexpr std::string_view kAggregatedDiscovery =
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

// GET /api: APIVersions. `server_address` is "host:port" of the hub.
std::string discovery_api_versions(const Schema& schema, std::string_view server_address);
// GET /apis: APIGroupList, the named groups that serve at least one kind.
std::string discovery_group_list(const Schema& schema);
// GET /apis/GROUP: APIGroup; nothing when the group serves no kind.
std::optional<std::string> discovery_group(const Schema& schema, std::string_view group);
// GET /api/v1 and /apis/GROUP/VERSION: APIResourceList with the subresources; nothing when no kind is served there.
std::optional<std::string> discovery_resource_list(const Schema& schema, std::string_view group,
                                                   std::string_view version);
// GET /api (core) and /apis, aggregated: APIGroupDiscoveryList of apidiscovery.k8s.io/v2.
std::string discovery_aggregated(const Schema& schema, bool is_core);

struct OpenApiDocument {
  std::string path;  // "api/v1", "apis/coordination.k8s.io/v1": its URL is "/openapi/v3/" + path
  std::string text;
  std::string hash;  // of the text; used as ETag and as the `hash` parameter of the URL in the index
};

// One document for each group-version that serves a kind, and one for each path of discovery above them ("apis",
// "apis/apps", "version"). Slow: keep the result.
std::vector<OpenApiDocument> openapi_documents(const Schema& schema);

// GET /openapi/v3: the URLs of the documents.
std::string openapi_index(const std::vector<OpenApiDocument>& documents);

}  // namespace kubeloop::api
