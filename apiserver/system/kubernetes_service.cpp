// Creates the service `kubernetes` with its Endpoints and EndpointSlice, through which pods find the API server, and
// checks and repairs them every ten seconds.
#include "apiserver/system/background.hpp"
#include "apiserver/system/flow_control_objects.hpp"

#include <utility>

#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/update.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/system/on_demand_objects.hpp"
#include "apiserver/system/server_leases.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/status.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr Duration kInterval = std::chrono::seconds(10);
constexpr const char* kNamespace = "default";
constexpr const char* kName = "kubernetes";
constexpr const char* kActor = "apiserver/kubernetes-service";

// Where pods reach the API servers.
struct Servers {
  std::vector<std::string> addresses;
  int port = 0;
};

// Endpoints have one port for all addresses. As in Kubernetes, the hub that has started last decides it.
Servers find_servers(const HubState& hub) {
  if (!hub.store.shared()) return {{hub.options.advertise_address}, hub.options.secure_port};
  Servers servers{leased_addresses(hub), hub.options.secure_port};
  const auto stored = hub.objects.get("/registry/services/endpoints/default/kubernetes");
  if (!stored || !hub.serving.is_started) return servers;
  for (const Json& subset : member(stored->object->document(), "subsets")) {
    for (const Json& port : member(subset, "ports")) servers.port = static_cast<int>(number_at(port, "port"));
  }
  return servers;
}

Json named(const char* api_version, const char* kind) {
  auto out = Json::object();
  out["apiVersion"] = api_version;
  out["kind"] = kind;
  out["metadata"]["name"] = kName;
  out["metadata"]["namespace"] = kNamespace;
  return out;
}

Json https_port(int port) {
  auto out = Json::object();
  out["name"] = "https";
  out["protocol"] = "TCP";
  out["port"] = port;
  return out;
}

// Only used to create the service. Later changes by users are kept.
Json make_service(const HubOptions& options) {
  auto out = named("v1", "Service");
  out["metadata"]["labels"]["component"] = "apiserver";
  out["metadata"]["labels"]["provider"] = "kubernetes";
  auto port = https_port(443);
  port["targetPort"] = options.secure_port;
  if (options.service_node_port != 0) port["nodePort"] = options.service_node_port;
  auto& spec = out["spec"];
  spec["ports"] = Json::array({port});
  spec["clusterIP"] = format_ipv4(options.service_ranges.first_ip());
  spec["ipFamilyPolicy"] = "SingleStack";
  spec["sessionAffinity"] = "None";
  spec["type"] = options.service_node_port != 0 ? "NodePort" : "ClusterIP";
  return out;
}

Json make_endpoints(const Servers& servers) {
  auto out = named("v1", "Endpoints");
  out["metadata"]["labels"]["endpointslice.kubernetes.io/skip-mirror"] = "true";
  auto subset = Json::object();
  for (const auto& address : servers.addresses) subset["addresses"].emplace_back()["ip"] = address;
  subset["ports"] = Json::array({https_port(servers.port)});
  out["subsets"] = Json::array({subset});
  return out;
}

Json make_slice(const Servers& servers) {
  auto out = named("discovery.k8s.io/v1", "EndpointSlice");
  out["metadata"]["labels"]["kubernetes.io/service-name"] = kName;
  out["addressType"] = "IPv4";
  for (const auto& address : servers.addresses) {
    Json& endpoint = out["endpoints"].emplace_back();
    endpoint["addresses"] = Json::array({address});
    endpoint["conditions"]["ready"] = true;
  }
  out["ports"] = Json::array({https_port(servers.port)});
  return out;
}

// Copies from `wanted` into `object` the parts that the hub maintains: the labels, and everything except metadata.
void correct(Json& object, const Json& wanted) {
  for (const auto& [name, value] : wanted.items()) {
    if (name != "metadata") object[name] = value;
  }
  for (const auto& [key, value] : wanted["metadata"]["labels"].items()) object["metadata"]["labels"][key] = value;
}

awaitable<Result<void>> make(HubPtr hub, Endpoint endpoint, Json wanted) {
  auto ctx = make_internal_request("create", endpoint.kind->plural, kNamespace, kActor);
  ctx->info.group = endpoint.kind->group;
  api::apply_defaults(*endpoint.kind->type, wanted);
  if (endpoint.strategy->set_defaults) endpoint.strategy->set_defaults(wanted);
  auto made = co_await create_decoded(hub, ctx, endpoint, std::move(wanted));
  if (!made && !is_conflict(made.error())) co_return std::unexpected(made.error());
  co_return Result<void>();
}

awaitable<Result<void>> repair_or_create(HubPtr hub, const char* group, const char* plural, Json wanted) {
  const auto found = find_endpoint(api::Schema::builtin(), group, "v1", plural);
  if (!found) co_return failure(api::internal_error(std::string("the schema has no ") + plural));
  const Endpoint& endpoint = *found;
  auto current = hub->objects.get(endpoint.key(kNamespace, kName));
  if (!current) co_return co_await make(hub, endpoint, std::move(wanted));
  if (endpoint.kind->kind == "Service") co_return Result<void>();
  const Json& before = current->object->document();
  Json after = before;
  correct(after, wanted);
  if (after == before) co_return Result<void>();
  auto ctx = make_internal_request("update", endpoint.kind->plural, kNamespace, kActor);
  ctx->info.group = endpoint.kind->group;
  ctx->info.name = kName;
  auto call = std::make_shared<UpdateCall>();
  call->endpoint = endpoint;
  call->namespace_ = kNamespace;
  call->name = kName;
  call->make_wanted = [wanted = std::move(wanted)](const Json* old) -> Result<Json> {
    Json object = *old;
    correct(object, wanted);
    return object;
  };
  auto updated = co_await run_update(hub, ctx, call);
  bool is_settled = updated || is_conflict(updated.error()) || updated.error().code() == 404;
  if (!is_settled) co_return std::unexpected(updated.error());
  co_return Result<void>();
}

// Never leaves the service without endpoints.
awaitable<Result<void>> write_endpoints(HubPtr hub) {
  const Servers servers = find_servers(*hub);
  if (servers.addresses.empty()) co_return Result<void>();
  Json endpoints = make_endpoints(servers), slice = make_slice(servers);
  auto done = co_await repair_or_create(hub, "", "endpoints", std::move(endpoints));
  if (done) done = co_await repair_or_create(hub, "discovery.k8s.io", "endpointslices", std::move(slice));
  co_return done;
}

}  // namespace

awaitable<Result<void>> ensure_kubernetes_service(HubPtr hub) {
  Json service = make_service(hub->options);
  auto done = co_await repair_or_create(hub, "", "services", std::move(service));
  if (hub->options.advertise_address.empty()) co_return done;  // no endpoint reconciler
  if (done && hub->store.shared()) done = co_await renew_server_lease(hub);
  if (done) done = co_await write_endpoints(hub);
  co_return done;
}

awaitable<Result<void>> leave_kubernetes_service(HubPtr hub) {
  if (hub->options.advertise_address.empty()) co_return Result<void>();
  auto done = co_await remove_server_lease(hub);
  if (done) done = co_await write_endpoints(hub);
  co_return done;
}

awaitable<void> maintain_kubernetes_service(HubPtr hub) {
  constexpr std::int64_t kRoundsPerMinute = std::chrono::minutes(1) / kInterval;
  std::vector<Revision> flow_control_revisions;
  std::int64_t round = 0;
  Revision repaired = 0, restored = 0;  // the revisions at which the last short and the last long round began
  const auto is_idle = [&] {
    const bool is_long = ++round % kRoundsPerMinute == 0;
    return !hub->store.shared() && hub->objects.revision() == (is_long ? restored : repaired);
  };
  const auto until = [&] { return restored == repaired ? Instant::max() : Instant::min(); };
  IdleTicks ticks(hub->env.clock, kInterval, is_idle, {until, [&](const auto& rings) { round += rings.count; }});
  for (;;) {
    co_await ticks.sleep();
    const Revision began = hub->objects.revision();
    auto done = co_await ensure_kubernetes_service(hub);
    if (done) done = co_await ensure_service_cidr(hub);
    if (done) done = co_await refresh_address_objects(hub);
    if (done && round % kRoundsPerMinute == 0)
      done = co_await restore_flow_control_objects(hub, &flow_control_revisions);
    if (done) repaired = began;
    if (done && round % kRoundsPerMinute == 0) restored = began;
    const bool is_reported = hub->store.shared() && !hub->store.write_error().empty();  // by recover_store()
    if (!done && !is_reported) hub->env.log.warning("a system object cannot be repaired: {}", done.error().message());
  }
}

}  // namespace kubeloop::apiserver
