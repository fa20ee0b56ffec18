// Decides which requests wait at the read barrier of a shared store, and which need a value that cannot be decoded.
#include "apiserver/server/catch_up.hpp"

#include <algorithm>
#include <array>

#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/storage/shared_store.hpp"
#include "libs/api/status.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

// Long enough for an election of etcd, also when its leader has frozen.
constexpr Duration kLongestBarrier = std::chrono::seconds(8);
constexpr Duration kLongestOptionalBarrier = std::chrono::seconds(2);

// Without one of these, admission could allow what it should refuse.
constexpr std::array<std::string_view, 6> kAdmissionPrefixes{
    "/registry/mutatingwebhookconfigurations/", "/registry/validatingwebhookconfigurations/",
    "/registry/mutatingadmissionpolicies/",     "/registry/mutatingadmissionpolicybindings/",
    "/registry/validatingadmissionpolicies/",   "/registry/validatingadmissionpolicybindings/"};

enum class Freshness { kUnneeded, kWanted, kRequired };

Freshness freshness_of(const RequestContext& ctx) {
  const RequestInfo& info = ctx.info;
  if (!info.is_resource) {
    return info.path.starts_with("/api") || info.path.starts_with("/openapi") ? Freshness::kWanted
                                                                              : Freshness::kUnneeded;
  }
  const bool is_read = info.verb == "get" || info.verb == "list" || info.verb == "watch";
  return is_read && !ctx.url.get("resourceVersion").empty() ? Freshness::kWanted : Freshness::kRequired;
}

// Those that end with a slash stand for all below them.
std::vector<std::string> needed_keys(const RequestContext& ctx) {
  const RequestInfo& info = ctx.info;
  std::vector<std::string> keys;
  keys.push_back("/registry/apiextensions.k8s.io/customresourcedefinitions/" + info.resource + "." + info.group);
  const auto endpoint = find_endpoint(*ctx.schema, info.group, info.version, info.resource);
  if (!endpoint) return keys;
  const std::string namespace_ = endpoint->kind->is_namespaced ? info.namespace_ : "";
  if (!info.name.empty()) {
    keys.push_back(endpoint->key(namespace_, info.name));
  } else if (info.verb != "create") {
    keys.push_back(endpoint->prefix(namespace_));
  }
  if (!info.is_write()) return keys;
  keys.insert(keys.end(), kAdmissionPrefixes.begin(), kAdmissionPrefixes.end());
  if (namespace_.empty()) return keys;
  keys.push_back("/registry/namespaces/" + namespace_);
  keys.push_back("/registry/limitranges/" + namespace_ + "/");
  keys.push_back("/registry/resourcequotas/" + namespace_ + "/");
  return keys;
}

}  // namespace

awaitable<Result<void>> catch_up(HubPtr hub, RequestPtr ctx) {
  SharedStore& store = *hub->store.shared();
  const Freshness freshness = freshness_of(*ctx);
  if (freshness == Freshness::kUnneeded || !hub->serving.is_started) co_return Result<void>();
  if (is_planted("hub-takes-its-map-for-latest")) co_return Result<void>();
  const bool is_required = freshness == Freshness::kRequired;
  if (!is_required && !store.write_error().empty()) co_return Result<void>();
  // A tenth is left, so that the client hears the cause before it gives up.
  const Duration limit = std::min(ctx->timeout / 10 * 9, is_required ? kLongestBarrier : kLongestOptionalBarrier);
  const Instant deadline = ctx->started + limit;
  auto latest = co_await store.latest(deadline);
  if (latest && hub->objects.revision() < *latest) {
    const bool is_applied = co_await wait_until_applied(hub, *latest, deadline - hub->env.clock.now());
    if (!is_applied) latest = failure(api::service_unavailable("apiserver has not caught up with etcd in time"));
  }
  ctx->schema = hub->serving.schema;
  ctx->timeout = std::max(ctx->timeout - (hub->env.clock.now() - ctx->started), ctx->timeout / 10);
  if (!latest && is_required) co_return failure(std::move(latest.error()));
  co_return Result<void>();
}

std::optional<Status> find_needed_damage(const HubState& hub, const RequestContext& ctx) {
  const SharedStore& store = *hub.store.shared();
  if (!store.has_damage() || !ctx.info.is_resource) return std::nullopt;
  for (const auto& key : needed_keys(ctx)) {
    if (auto damage = store.damage(key)) return damage;
  }
  return std::nullopt;
}

}  // namespace kubeloop::apiserver
