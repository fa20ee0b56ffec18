// Defines the objects that a fresh API server holds beside its namespaces and those of flow_control_objects.hpp: the
// first ServiceCIDR, and an APIService for each group and version. Writes system objects to the store when they are
// missing or need repair. Source: k8s.io/kubernetes/pkg/controlplane/apiserver.
#include <array>

#include "apiserver/authentication/authentication.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/system/background.hpp"
#include "apiserver/system/flow_control_objects.hpp"
#include "libs/api/status.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

// The position of each group in discovery, and of its version within the group.
struct GroupPriority {
  std::string_view group;
  int group_priority, version_priority;
};
constexpr std::array<GroupPriority, 19> kGroupPriorities{{
    {"", 18000, 1},
    {"apps", 17800, 15},
    {"events.k8s.io", 17750, 15},
    {"authentication.k8s.io", 17700, 15},
    {"authorization.k8s.io", 17600, 15},
    {"autoscaling", 17500, 15},
    {"batch", 17400, 15},
    {"certificates.k8s.io", 17300, 15},
    {"networking.k8s.io", 17200, 15},
    {"policy", 17100, 15},
    {"rbac.authorization.k8s.io", 17000, 15},
    {"storage.k8s.io", 16800, 15},
    {"admissionregistration.k8s.io", 16700, 15},
    {"scheduling.k8s.io", 16600, 15},
    {"coordination.k8s.io", 16500, 15},
    {"node.k8s.io", 16300, 15},
    {"discovery.k8s.io", 16200, 15},
    {"resource.k8s.io", 16200, 21},
    {"flowcontrol.apiserver.k8s.io", 16100, 21},
}};

Json named_object(const std::string& api_version, const char* kind, const std::string& name) {
  return Json{{"apiVersion", api_version}, {"kind", kind}, {"metadata", Json{{"name", name}}}};
}

void add_service_network(std::vector<SystemObject>& all, const ServiceRanges& ranges, WallTime now) {
  Json object = named_object("networking.k8s.io/v1", "ServiceCIDR", "kubernetes");
  object["spec"]["cidrs"] = Json::array({ranges.network_text()});
  Json ready{{"type", "Ready"}, {"status", "True"}, {"reason", ""}, {"lastTransitionTime", api::format_time(now)}};
  ready["message"] = "Kubernetes default Service CIDR is ready";
  object["status"]["conditions"].push_back(std::move(ready));
  all.push_back({"networking.k8s.io", "servicecidrs", std::move(object)});
}

// One for each group and version that the schema serves, except that of the APIServices themselves. That of
// metrics.k8s.io is made on demand (on_demand_objects.hpp).
void add_api_services(std::vector<SystemObject>& all, const api::Schema& schema, WallTime now) {
  constexpr const char* kGroup = "apiregistration.k8s.io";
  std::string last = kGroup + std::string("/v1");
  for (const auto& kind : schema.kinds()) {
    if (!kind->is_served || kind->group == kGroup || kind->api_version() == last) continue;
    auto known = std::ranges::find(kGroupPriorities, kind->group, &GroupPriority::group);
    const auto name = kind->version + "." + kind->group;
    const bool is_added = std::ranges::any_of(all, [&](const SystemObject& one) {
      return one.group == kGroup && text_at(one.object["metadata"], "name") == name;
    });
    if (known == kGroupPriorities.end() || is_added) continue;
    last = kind->api_version();
    Json object = named_object(kGroup + std::string("/v1"), "APIService", name);
    object["metadata"]["labels"]["kube-aggregator.kubernetes.io/automanaged"] = "onstart";
    Json spec{{"version", kind->version}, {"groupPriorityMinimum", known->group_priority}};
    if (!kind->group.empty()) spec["group"] = kind->group;
    spec["versionPriority"] = kind->version == "v2" ? 2 * known->version_priority : known->version_priority;
    object["spec"] = std::move(spec);
    object["status"]["conditions"].push_back(available_condition("", "", now));
    all.push_back({kGroup, "apiservices", std::move(object)});
  }
}

Json with_wanted_data(Json stored, const Json& wanted) {
  stored["data"] = wanted["data"];
  return stored;
}

// The servers of APIServices read in it whom they may trust.
void add_authentication_trust(std::vector<SystemObject>& all, const AuthenticationOptions& options) {
  Json data;
  if (!options.client_ca.text.empty()) data["client-ca-file"] = options.client_ca.text;
  if (const auto& proxy = options.front_proxy; !proxy.ca.text.empty()) {
    data["requestheader-client-ca-file"] = proxy.ca.text;
    data["requestheader-allowed-names"] = Json(proxy.allowed_names).dump();
    data["requestheader-username-headers"] = Json(proxy.username_headers).dump();
    data["requestheader-group-headers"] = Json(proxy.group_headers).dump();
    data["requestheader-extra-headers-prefix"] = Json(proxy.extra_prefixes).dump();
    if (!proxy.uid_headers.empty()) data["requestheader-uid-headers"] = Json(proxy.uid_headers).dump();
  }
  if (data.is_null()) return;
  Json object = named_object("v1", "ConfigMap", "extension-apiserver-authentication");
  object["metadata"]["namespace"] = "kube-system";
  object["data"] = std::move(data);
  all.push_back({"", "configmaps", std::move(object), with_wanted_data});
}

// The writes that are still going on.
struct Writes {
  std::size_t left = 0;
  Signal done;
  Result<void> outcome;
};

awaitable<void> write_new_object(HubPtr hub, RequestPtr ctx, Write write, std::shared_ptr<Writes> writes) {
  auto written = co_await commit_write(hub, ctx, std::move(write));
  if (!written && !is_conflict(written.error())) writes->outcome = std::unexpected(written.error());
  if (--writes->left == 0) writes->done.notify();
}

Result<void> start_write(const HubPtr& hub, SystemObject one, const std::shared_ptr<Writes>& writes) {
  auto endpoint = find_endpoint(*hub->serving.schema, one.group, "v1", one.plural);
  if (!endpoint) return failure(api::internal_error(std::string("the schema has no ") + one.plural));
  const auto namespace_ = text_at(one.object["metadata"], "namespace");
  auto key = endpoint->key(namespace_, text_at(one.object["metadata"], "name"));
  const auto current = hub->objects.get(key);
  if (current && !one.repair) return {};
  auto ctx = make_internal_request(current ? "update" : "create", one.plural, namespace_, "apiserver");
  ctx->info.group = one.group;
  const WallTime now = hub->env.clock.wall();
  const Json old = current ? current->object->copy_document() : Json();
  if (current) {
    one.object = one.repair(old, one.object);
    if (one.object == old) return {};
  } else {
    fill_system_fields(one.object, *endpoint->strategy, now, hub->uids);
  }
  record_managers(*ctx, *endpoint, now, hub->options.tracks_managers, one.object, current ? &old : nullptr);
  auto write = make_put(*hub, *endpoint, std::move(key), current, std::move(one.object));
  ++writes->left;
  hub->tasks.spawn("system object", write_new_object(hub, ctx, std::move(write), writes));
  return {};
}

}  // namespace

awaitable<Result<void>> ensure_system_objects(HubPtr hub) {
  const WallTime now = hub->env.clock.wall();
  std::vector<SystemObject> all;
  add_flow_control_objects(all, now);
  add_service_network(all, hub->options.service_ranges, now);
  add_api_services(all, *hub->serving.schema, now);
  add_aggregated_roles(all);
  add_authentication_trust(all, hub->serving.authentication->options());
  return write_system_objects(std::move(hub), std::move(all));
}

awaitable<Result<void>> ensure_service_cidr(HubPtr hub) {
  std::vector<SystemObject> one;
  add_service_network(one, hub->options.service_ranges, hub->env.clock.wall());
  return write_system_objects(std::move(hub), std::move(one));
}

awaitable<Result<void>> write_system_objects(HubPtr hub, std::vector<SystemObject> all) {
  // They are written at the same time, so that the store makes them durable together.
  auto writes = std::make_shared<Writes>();
  for (auto& one : all) {
    if (auto started = start_write(hub, std::move(one), writes); !started) co_return started;
  }
  while (writes->left > 0) co_await writes->done.wait();
  co_return writes->outcome;
}

}  // namespace kubeloop::apiserver
