// Serves discovery (/, /api, /apis) and the issuer of tokens (/openid): chooses the document by path and Accept header,
// and adds the headers with which clients cache it.
#include "apiserver/endpoints/endpoints.hpp"

#include <set>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "apiserver/aggregation/merged_discovery.hpp"
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/request/negotiation.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/protobuf.hpp"
#include "libs/api/schema/discovery.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

std::string etag_of(std::string_view text) {
  return "\"" + crypto::sha256_hex(text) + "\"";
}

enum class DiscoveryForm { kPlain, kAggregated, kNone };

// The first form in the Accept header that we support.
DiscoveryForm form_of(const RequestContext& ctx) {
  for (const auto& clause : parse_accept(ctx.request.headers.get("Accept"))) {
    bool is_any = clause.type == "*/*" || clause.type == "application/*";
    if (clause.type != "application/json" && !is_any) continue;
    auto as = clause.params.find("as");
    if (as == clause.params.end()) return DiscoveryForm::kPlain;
    auto group = clause.params.find("g");
    auto version = clause.params.find("v");
    if (as->second != "APIGroupDiscoveryList" || group == clause.params.end() || version == clause.params.end())
      continue;
    if (group->second != "apidiscovery.k8s.io") continue;
    if (version->second == "v2") return DiscoveryForm::kAggregated;
  }
  return DiscoveryForm::kNone;
}

http::Response serve_roots(HubState& hub, const RequestContext& ctx, bool is_core) {
  auto form = form_of(ctx);
  http::Response response;
  if (form == DiscoveryForm::kNone) return status_response(ctx, api::not_acceptable(media_types()));
  if (form == DiscoveryForm::kPlain) {
    auto host = ctx.request.headers.get("Host");
    response = json_response(ctx, 200,
                             is_core ? api::discovery_api_versions(*ctx.schema, host.empty() ? "localhost" : host)
                                     : merged_group_list(hub, api::discovery_group_list(*ctx.schema)));
  } else {
    const auto& own = hub.documents.discovery(*ctx.schema, is_core);
    const auto& [text, etag] = is_core ? own : merged_aggregated_discovery(hub, own);
    response = with_etag(ctx, json_response(ctx, 200, text, std::string(api::kAggregatedDiscovery)), etag);
    response.headers.set("Cache-Control", "public");
  }
  response.headers.set("Vary", "Accept");
  return response;
}

// All paths that are no resources, in order.
http::Response serve_paths(const HubState& hub, const RequestContext& ctx) {
  std::set<std::string> paths{"/.well-known/openid-configuration",
                              "/api",
                              "/api/v1",
                              "/apis",
                              "/apis/",
                              "/kubeloop/v1/flow",
                              "/metrics",
                              "/openapi/v2",
                              "/openapi/v3",
                              "/openapi/v3/",
                              "/openid/v1/jwks",
                              "/version"};
  for (const auto& kind : ctx.schema->kinds()) {
    if (!kind->is_served || kind->group.empty()) continue;
    paths.insert("/apis/" + kind->group);
    paths.insert("/apis/" + kind->api_version());
  }
  for (const auto& kind : ctx.schema->custom_kinds()) {
    paths.insert("/apis/" + kind->group);
    paths.insert("/apis/" + kind->api_version());
  }
  for (const auto& [name, remote] : hub.remote_apis->all()) paths.insert({"/apis/" + remote->group, remote->path()});
  for (const std::string root : {"healthz", "livez", "readyz"}) {
    paths.insert("/" + root);
    for (const auto& check : health_checks(hub, root)) paths.insert("/" + root + "/" + check.name);
  }
  return json_response(ctx, 200, nlohmann::json{{"paths", paths}}.dump());
}

// The documents with which others can check the tokens of service accounts.
std::optional<http::Response> serve_issuer(const HubState& hub, const RequestContext& ctx) {
  const auto& tokens = hub.serving.authentication->service_accounts();
  if (tokens.options().keys.empty()) return std::nullopt;
  const auto& path = ctx.info.path;
  if (path == "/openid/v1/jwks") {
    return http::Response(200, "application/jwk-set+json", tokens.keys_document().dump());
  }
  if (path != "/.well-known/openid-configuration") return std::nullopt;
  const auto url = "https://" + std::string(ctx.request.headers.get("Host")) + "/openid/v1/jwks";
  return http::Response(200, "application/json", tokens.issuer_document(url).dump());
}

}  // namespace

http::Response with_etag(const RequestContext& ctx, http::Response response, const std::string& etag) {
  response.headers.set("ETag", etag);
  if (ctx.request.headers.get("If-None-Match") == etag) {
    response.code = 304;
    response.body = std::string();
  }
  return response;
}

const SchemaDocuments::Discovery& SchemaDocuments::discovery(const api::Schema& schema, bool is_core) {
  follow(schema);
  auto& known = discovery_[is_core ? 0 : 1];
  if (known.text.empty()) {
    known.text = api::discovery_aggregated(schema, is_core);
    known.etag = etag_of(known.text);
  }
  return known;
}

std::optional<http::Response> serve_discovery(HubState& hub, const RequestContext& ctx) {
  const auto& segments = ctx.url.segments;
  if (segments.empty()) return serve_paths(hub, ctx);
  if (segments[0] == ".well-known" || segments[0] == "openid") return serve_issuer(hub, ctx);
  bool is_core = segments[0] == "api";
  if (!is_core && segments[0] != "apis") return std::nullopt;
  if (segments.size() == 1) return serve_roots(hub, ctx, is_core);
  if (!is_core && segments.size() == 2) {
    auto group = merged_group(hub, segments[1], api::discovery_group(*ctx.schema, segments[1]));
    if (!group) return std::nullopt;
    return json_response(ctx, 200, std::move(*group));
  }
  bool is_version = segments.size() == (is_core ? 2u : 3u);
  if (!is_version) return std::nullopt;
  const auto group = is_core ? std::string() : segments[1];
  auto resources = api::discovery_resource_list(*ctx.schema, group, segments.back());
  const auto is_of_group = [&](const auto& kind) { return kind->group == group; };
  if (!resources && std::ranges::any_of(ctx.schema->kinds(), is_of_group))
    return status_response(ctx, api::unknown_path());
  if (!resources) return std::nullopt;
  return json_response(ctx, 200, std::move(*resources));
}

}  // namespace kubeloop::apiserver
