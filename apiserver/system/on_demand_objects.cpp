// Decides which requests need the objects that are stored on demand, and writes these.
#include "apiserver/system/on_demand_objects.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/stored_addresses.hpp"
#include "apiserver/system/background.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kRegistrationGroup = "apiregistration.k8s.io";
constexpr const char* kMetricsApiService = "v1beta1.metrics.k8s.io";
constexpr const char* kMetricsApiServiceKey = "/registry/apiservices/v1beta1.metrics.k8s.io";
constexpr const char* kBuiltInLabel = "kubeloop.dev/built-in";

awaitable<Result<void>> remove_on_demand_object(HubPtr hub, const char* group, const char* plural, Write removal) {
  auto ctx = make_internal_request("delete", plural, "", "apiserver");
  ctx->info.group = group;
  ctx->info.name = removal.header->name;
  const auto removed = co_await commit_write(hub, ctx, std::move(removal));
  if (!removed && !is_conflict(removed.error())) co_return failure(removed.error());
  co_return Result<void>();
}

awaitable<Result<void>> write_address_objects(HubPtr hub) {
  constexpr const char* kGroup = "networking.k8s.io";
  AddressObjectChanges changes = plan_address_objects(hub->objects);
  for (auto& removal : changes.removals) {
    auto removed = co_await remove_on_demand_object(hub, kGroup, "ipaddresses", std::move(removal));
    if (!removed) co_return removed;
  }
  std::vector<SystemObject> missing;
  missing.reserve(changes.missing.size());
  for (auto& object : changes.missing) missing.push_back({kGroup, "ipaddresses", std::move(object)});
  co_return co_await write_system_objects(hub, std::move(missing));
}

// It looks as if it had been applied, so that `kubectl apply` of metrics-server replaces it without a warning.
Json built_in_metrics_api_service(WallTime now) {
  Json object{{"apiVersion", std::string(kRegistrationGroup) + "/v1"}, {"kind", "APIService"}};
  object["metadata"]["name"] = kMetricsApiService;
  object["metadata"]["labels"][kBuiltInLabel] = "true";
  object["spec"] = {
      {"group", "metrics.k8s.io"}, {"version", "v1beta1"}, {"groupPriorityMinimum", 100}, {"versionPriority", 100}};
  const std::string applied = object.dump() + "\n";
  object["metadata"]["annotations"]["kubectl.kubernetes.io/last-applied-configuration"] = applied;
  object["status"]["conditions"].push_back(available_condition("", "", now));
  return object;
}

// `kubectl create` fails if the object exists, and Helm refuses to install a chart if it even sees it.
bool installs_metrics_server(const RequestContext& ctx) {
  if (ctx.info.verb == "create") return ctx.request.body.contains(kMetricsApiService);
  return ctx.info.name == kMetricsApiService && ctx.request.headers.get("User-Agent").starts_with("Helm/");
}

awaitable<Result<void>> prepare_metrics_api_service(HubPtr hub, RequestPtr ctx) {
  if (!installs_metrics_server(*ctx)) {
    std::vector<SystemObject> one;
    one.push_back({kRegistrationGroup, "apiservices", built_in_metrics_api_service(hub->env.clock.wall())});
    co_return co_await write_system_objects(hub, std::move(one));
  }
  const auto stored = hub->objects.get(kMetricsApiServiceKey);
  const bool is_built_in = stored && stored->header->labels.find(kBuiltInLabel) == "true" &&
                           !member(stored->object->document(), "spec").contains("service");
  if (!is_built_in) co_return Result<void>();
  Write removal = make_delete(*stored);
  co_return co_await remove_on_demand_object(hub, kRegistrationGroup, "apiservices", std::move(removal));
}

}  // namespace

bool needs_on_demand_objects(const HubState& hub, const RequestContext& ctx) {
  const RequestInfo& info = ctx.info;
  const bool is_of_addresses = info.resource == "ipaddresses";
  if (!is_of_addresses && info.resource != "apiservices") return false;
  if (ctx.actor.starts_with("controller-manager")) return false;  // its garbage collector reads every kind
  if (is_of_addresses) return !info.is_write() && !hub.store.shared();
  if (!find_endpoint(*ctx.schema, "metrics.k8s.io", "v1beta1", "pods")) return false;
  return installs_metrics_server(ctx) || info.verb == "list" || (info.verb == "get" && info.name == kMetricsApiService);
}

awaitable<void> prepare_on_demand_objects(HubPtr hub, RequestPtr ctx) {
  auto work = ctx->info.resource == "ipaddresses" ? write_address_objects(hub) : prepare_metrics_api_service(hub, ctx);
  const auto done = co_await std::move(work);
  if (!done) hub->env.log.warning("the {} cannot be written: {}", ctx->info.resource, done.error().message());
}

awaitable<Result<void>> refresh_address_objects(HubPtr hub) {
  const auto is_derived = [](const auto& one) { return is_derived_claim(*one->header); };
  if (hub->store.shared() || std::ranges::none_of(hub->objects.list("/registry/ipaddresses/", ""), is_derived))
    co_return Result<void>();
  co_return co_await write_address_objects(hub);
}

}  // namespace kubeloop::apiserver
