// Calls the handler for a request that has passed the filters: by verb or subresource if the path is that of a
// resource, otherwise by path (health, metrics, discovery, OpenAPI, flow log).
#include "apiserver/handler_chain.hpp"

#include <algorithm>

#include "apiserver/background.hpp"
#include "apiserver/endpoints/endpoints.hpp"
#include "apiserver/negotiation.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/responses.hpp"
#include "apiserver/strategies/kinds.hpp"

namespace kubeloop::apiserver {
namespace {

bool is_listed(const std::vector<std::string>& verbs, std::string_view verb) {
  return std::ranges::find(verbs, verb) != verbs.end();
}

// Whether the verb can be used on a path of this shape: POST to an object or PUT to a collection cannot.
bool fits_path(const RequestInfo& info) {
  bool is_of_collection = info.verb == "list" || info.verb == "deletecollection" || info.verb == "create";
  if (info.verb == "watch") return info.subresource.empty();
  return is_of_collection == info.name.empty();
}

awaitable<http::Response> route_subresource(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  const auto& info = ctx->info;
  const auto& all = endpoint.kind->subresources;
  auto it = std::ranges::find(all, info.subresource, &api::SubresourceInfo::name);
  if (it == all.end()) co_return status_response(*ctx, api::unknown_path());
  if (!is_listed(it->verbs, info.verb)) co_return status_response(*ctx, api::method_not_allowed());
  if (info.subresource == "binding") co_return co_await bind(hub, ctx, endpoint);
  if (info.subresource == "eviction") co_return co_await evict(hub, ctx, endpoint);
  if (auto refusal = media_type_error(ctx->request, false)) co_return status_response(*ctx, *refusal);
  if (info.subresource == "scale") co_return co_await scale(hub, ctx, endpoint);
  if (info.subresource == "token") co_return co_await request_token(hub, ctx, endpoint);
  // The others are the object itself, with their own rules for what may change.
  const bool is_object = it->kind == endpoint.kind->kind && info.subresource != "log";
  if (!is_object) co_return co_await connect(hub, ctx, endpoint);
  if (info.subresource == "approval") endpoint.strategy = &approval_strategy();
  if (info.subresource == "ephemeralcontainers") endpoint.strategy = &ephemeral_containers_strategy();
  if (info.subresource == "resize") endpoint.strategy = &pod_resize_strategy();
  if (info.verb == "get") co_return co_await get(hub, ctx, endpoint);
  if (info.verb == "update") co_return co_await update(hub, ctx, endpoint);
  if (info.verb == "patch") co_return co_await patch(hub, ctx, endpoint);
  co_return status_response(*ctx, api::method_not_allowed());
}

awaitable<http::Response> route_verb(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  const auto& verb = ctx->info.verb;
  const bool is_read_of_collection = verb == "list" || verb == "watch";
  if (auto refusal = media_type_error(ctx->request, is_read_of_collection)) co_return status_response(*ctx, *refusal);
  if (is_review(*endpoint.kind)) co_return co_await review(hub, ctx, endpoint);
  if (endpoint.kind->kind == "ComponentStatus") co_return co_await component_status(hub, ctx, endpoint);
  if (endpoint.kind->group == "metrics.k8s.io") co_return co_await resource_metrics(hub, ctx, endpoint);
  if (verb == "get") co_return co_await get(hub, ctx, endpoint);
  if (verb == "list") co_return co_await list(hub, ctx, endpoint);
  if (verb == "watch") co_return co_await watch(hub, ctx, endpoint);
  if (verb == "create") co_return co_await create(hub, ctx, endpoint);
  if (verb == "update") co_return co_await update(hub, ctx, endpoint);
  if (verb == "patch") co_return co_await patch(hub, ctx, endpoint);
  if (verb == "delete") co_return co_await remove(hub, ctx, endpoint);
  co_return co_await remove_collection(hub, ctx, endpoint);
}

// Whether the path has a namespace for a cluster-scoped kind, or names a namespaced object without its namespace.
bool is_misplaced(const RequestInfo& info, const api::KindInfo& kind) {
  if (kind.is_namespaced) return info.namespace_.empty() && !info.name.empty();
  // With namespaces/A/namespaces/B, a role in A would give rights over B.
  return !info.namespace_.empty() && (info.resource != "namespaces" || info.name != info.namespace_);
}

bool is_group_served(const api::Schema& schema, std::string_view group) {
  return std::ranges::any_of(schema.kinds(), [&](const auto& kind) { return kind->is_served && kind->group == group; });
}

// Turns a watch on the path of one object into a watch on the collection with a field selector.
void select_name(RequestContext& ctx) {
  if (ctx.info.verb != "watch" || ctx.info.name.empty()) return;
  // The request was authorized for this name, so neither the name nor the client's selector may select another one.
  std::string selector = "metadata.name=";
  for (char c : ctx.info.name) selector.append(c == ',' || c == '=' || c == '\\' ? "\\" : "").push_back(c);
  if (auto given = ctx.url.get("fieldSelector"); !given.empty()) selector.append(",").append(given);
  ctx.url.query.emplace(ctx.url.query.begin(), "fieldSelector", std::move(selector));
}

awaitable<http::Response> route_resource(HubPtr hub, RequestPtr ctx) {
  const auto& info = ctx->info;
  // HEAD is for the other paths, such as /healthz.
  if (info.verb.empty() || ctx->request.method == "HEAD") co_return status_response(*ctx, api::method_not_allowed());
  if (info.group.ends_with(".metrics.k8s.io")) co_return co_await annotated_metrics(hub, ctx);
  bool is_bindings = info.group.empty() && info.version == "v1" && info.resource == "bindings";
  auto plural = is_bindings ? std::string("pods") : info.resource;
  auto endpoint = find_endpoint(*ctx->schema, info.group, info.version, plural);
  if (!endpoint && !is_group_served(*ctx->schema, info.group)) co_return page_not_found();
  if (info.name.contains('/')) co_return status_response(*ctx, api::unknown_path());
  if (!endpoint || is_misplaced(info, *endpoint->kind)) co_return status_response(*ctx, api::unknown_path());
  if (is_bindings) {
    if (info.verb != "create") co_return status_response(*ctx, api::method_not_allowed());
    co_return co_await bind(hub, ctx, *endpoint);
  }
  if (!info.subresource.empty()) co_return co_await route_subresource(hub, ctx, *endpoint);
  // Reviews can only be created, so that none has a path.
  if (!info.name.empty() && !is_listed(endpoint->kind->verbs, "get")) {
    co_return status_response(*ctx, api::unknown_path());
  }
  bool is_writable_path =
      !endpoint->kind->is_namespaced || !info.namespace_.empty() || info.verb == "list" || info.verb == "watch";
  if (!fits_path(info) || !is_writable_path || !is_listed(endpoint->kind->verbs, info.verb)) {
    co_return status_response(*ctx, api::method_not_allowed());
  }
  if (needs_default_roles(*hub, *ctx)) {
    auto stored = co_await store_default_roles(hub);
    if (!stored) co_return status_response(*ctx, stored.error());
  }
  select_name(*ctx);
  if (auto warning = endpoint->strategy->deprecation; !warning.empty()) ctx->warnings.emplace_back(warning);
  co_return co_await route_verb(hub, ctx, *endpoint);
}

}  // namespace

awaitable<http::Response> route(HubPtr hub, RequestPtr ctx) {
  if (ctx->info.path.contains("//")) {
    if (ctx->info.is_resource) co_return status_response(*ctx, api::unknown_path());
    co_return page_not_found();
  }
  if (ctx->info.is_resource) co_return co_await route_resource(hub, ctx);
  const auto& path = ctx->info.path;
  if (path == "/kubeloop/v1/flow") co_return serve_flow(hub, ctx);
  if (auto response = serve_health(*hub, *ctx)) co_return std::move(*response);
  bool is_read = ctx->request.method == "GET" || ctx->request.method == "HEAD";
  if (!is_read) co_return page_not_found();
  if (path == "/metrics") co_return serve_metrics(*hub);
  if (auto response = serve_discovery(*hub, *ctx)) co_return std::move(*response);
  co_return page_not_found();
}

}  // namespace kubeloop::apiserver
