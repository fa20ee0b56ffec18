// Checks path, verb and media types of a request for custom objects, and calls its handler.
#include "apiserver/server/routes.hpp"

#include <algorithm>

#include "apiserver/admission/conversion.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/negotiation.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Only the metadata of a custom object has a form in protobuf. Removes the other clauses that ask for one.
Result<void> accept_no_protobuf(http::Headers& headers) {
  if (!headers.get("Accept").contains("protobuf")) return {};
  std::string kept;
  for (const auto clause : split(headers.get("Accept"), ',')) {
    if (clause.contains("protobuf") && !clause.contains("as=PartialObjectMetadata")) continue;
    kept.append(kept.empty() ? "" : ",").append(clause);
  }
  if (kept.empty()) return failure(api::not_acceptable(media_types()));
  headers.set("Accept", kept);
  return {};
}

Result<void> check_custom_request(RequestContext& ctx, const api::KindInfo& kind) {
  const RequestInfo& info = ctx.info;
  const bool is_of_subresource = !info.subresource.empty();
  if (is_of_subresource && std::ranges::count(kind.subresources, info.subresource, &api::SubresourceInfo::name) == 0) {
    return failure(api::not_found(kind.full_name, info.name));
  }
  const bool is_of_object = info.verb == "get" || info.verb == "update" || info.verb == "patch";
  if (is_of_subresource && !is_of_object) {
    Status status = api::not_found(kind.full_name, "");  // for its details
    status.code() = 405;
    status.reason() = "MethodNotAllowed";
    status.message() = info.verb + " is not supported on resources of kind " + api::go_quoted(kind.full_name);
    return failure(std::move(status));
  }
  if (is_of_object && info.name.empty()) return failure(api::bad_request("name must be provided"));
  constexpr std::array kPatches{"application/json-patch+json", "application/merge-patch+json",
                                "application/apply-patch+yaml"};
  const auto is_sent = [&](const char* type) { return ctx.request.headers.get("Content-Type").starts_with(type); };
  if (info.verb == "patch" && std::ranges::none_of(kPatches, is_sent)) {
    return failure(api::unsupported_media_type({kPatches.begin(), kPatches.end()}));
  }
  return accept_no_protobuf(ctx.request.headers);
}

}  // namespace

awaitable<http::Response> route_custom(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  const RequestInfo& info = ctx->info;
  const CustomKind& kind = custom_kind(*endpoint.kind);
  const bool may_span_namespaces = info.verb == "list" || info.verb == "watch";
  if (info.namespace_.empty() ? kind.info().is_namespaced && !may_span_namespaces : !kind.info().is_namespaced) {
    co_return page_not_found();
  }
  if (!kind.deprecation().empty()) ctx->warnings.push_back(kind.deprecation());
  if (auto ok = check_custom_request(*ctx, kind.info()); !ok) co_return status_response(*ctx, ok.error());
  if (info.is_write() && !kind.is_compiled()) co_await compile_aside(hub, &kind);
  const auto handler = info.subresource == "scale" ? scale
                       : info.verb == "get"        ? get
                       : info.verb == "list"       ? list
                       : info.verb == "watch"      ? watch
                       : info.verb == "create"     ? create
                       : info.verb == "update"     ? update
                       : info.verb == "patch"      ? patch
                       : info.verb == "delete"     ? static_cast<decltype(&get)>(remove)
                                                   : remove_collection;
  auto response = co_await handler(hub, ctx, endpoint);
  co_return response;
}

}  // namespace kubeloop::apiserver
