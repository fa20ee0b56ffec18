// One task for each APIService, so that a server that hangs delays no other one's check.
#include "apiserver/aggregation/availability.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/aggregation/merged_discovery.hpp"
#include "apiserver/aggregation/proxy.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/system/background.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/status.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr Duration kRemoteCheckLimit = std::chrono::seconds(5);
constexpr Duration kShortestCheckPause = std::chrono::seconds(1), kLongestCheckPause = std::chrono::seconds(30);
constexpr std::size_t kMaxRemoteDiscoveryBytes = std::size_t{256} * 1024;

// The reason and the message of the condition, as the error.
Result<void> check_remote_service(const ObjectMap& objects, const ServiceAddress& service) {
  const auto& schema = api::Schema::builtin();
  const auto named = fmt::format("service/{} in {}", service.name, api::go_quoted(service.namespace_));
  const auto stored = objects.get(find_endpoint(schema, "", "v1", "services")->key(service.namespace_, service.name));
  if (!stored) return failure(503, "ServiceNotFound", named + " is not present");
  const Json& spec = member(stored->object->document(), "spec");
  if (text_at(spec, "type") != "ClusterIP") return {};
  const Json& ports = member(spec, "ports");
  const auto port = std::ranges::find_if(ports, [&](const Json& one) { return member(one, "port") == service.port; });
  if (port == ports.end()) {
    return failure(503, "ServicePortError", fmt::format("{} is not listening on port {}", named, service.port));
  }
  if (slices_of_service(objects, service).empty()) {
    return failure(503, "EndpointsNotFound", "cannot find endpointslices for " + named);
  }
  Rng any(0);
  if (resolve_service(objects, service, any)) return {};
  return failure(503, "MissingEndpoints",
                 fmt::format("endpointslices for {} have no addresses with port name {}", named,
                             api::go_quoted(text_at(*port, "name"))));
}

// The document at `path`; null if the answer is not one. `is_trusting` skips the check of the server's certificate.
awaitable<Result<Json>> fetch_from_remote(HubPtr hub, RemoteApiPtr api, std::string path, bool is_trusting) {
  User aggregator;
  aggregator.name = "system:kube-aggregator";
  aggregator.groups.emplace_back("system:masters");
  http::ClientTls tls = is_trusting ? http::ClientTls() : api->tls;
  tls.trusts_any_server |= is_trusting;
  const auto url = fmt::format("https://{}:{}{}", api->service.host(), api->service.port, path);
  http::Request request("GET", std::move(path));
  request.headers.add("Accept", "application/json");
  auto sending = send_to_remote_api(hub, api, std::move(tls), &aggregator, std::move(request));
  const auto answer = co_await with_deadline(hub->env, kRemoteCheckLimit, std::move(sending));
  auto failed = [&](const std::string& why) {
    return failure(503, "FailedDiscoveryCheck", fmt::format("failing or missing response from {}: {}", url, why));
  };
  if (!answer) co_return failed(fmt::format("Get {}: context deadline exceeded", api::go_quoted(url)));
  if (!*answer) co_return failed(fmt::format("Get {}: {}", api::go_quoted(url), answer->error().message()));
  const http::Response& response = **answer;
  if (response.code / 100 != 2) co_return failed(fmt::format("bad status from {}: {}", url, response.code));
  const std::string text = response.text();
  co_return text.size() > kMaxRemoteDiscoveryBytes ? Json() : api::parse_json(text).value_or(Json());
}

// The hash in the server's own link to its document. It need not have one.
std::string remote_openapi_hash(const Json& index, const RemoteApi& api) {
  const Json& entry = member(member(index, "paths"), api.path().substr(1));
  if (entry.is_null()) return "";
  const auto url = http::parse_url(text_at(entry, "serverRelativeURL"));
  return url.get("hash").empty() ? "0" : http::url_encode(url.get("hash"));
}

// As in Kubernetes, the condition does not depend on the server's certificate, but discovery does.
awaitable<Result<void>> check_remote_api(HubPtr hub, RemoteApiPtr api) {
  std::optional<Json> resources;
  auto outcome = check_remote_service(hub->objects, api->service);
  if (outcome) {
    const auto list = co_await fetch_from_remote(hub, api, api->path(), false);
    if (list && list->is_object()) resources = aggregated_resources(*list);
    if (!list) {
      const auto reached = co_await fetch_from_remote(hub, api, api->path(), true);
      if (!reached) outcome = failure(reached.error());
    }
  }
  if (resources) {
    const auto index = co_await fetch_from_remote(hub, api, "/openapi/v3", false);
    api->openapi_hash = index ? remote_openapi_hash(*index, *api) : "";
  }
  if (api->resources != resources) hub->remote_apis->made_from.clear();
  api->resources = std::move(resources);
  co_return outcome;
}

Json remote_condition(const Result<void>& outcome, WallTime now) {
  if (!outcome) return available_condition(outcome.error().reason(), outcome.error().message(), now);
  Json condition = available_condition("", "", now);
  condition["reason"] = "Passed";
  condition["message"] = "all checks passed";
  return condition;
}

awaitable<void> keep_checking_remote_api(HubPtr hub, RemoteApiPtr api) {
  for (Duration pause = kShortestCheckPause; !api->is_removed;) {
    const auto outcome = co_await check_remote_api(hub, api);
    Json wanted = remote_condition(outcome, hub->env.clock.wall());
    const auto is_same = [&](const char* field) { return text_at(wanted, field) == text_at(api->available, field); };
    if (!api->is_removed && !(is_same("status") && is_same("reason") && is_same("message"))) {
      co_await write_condition(hub, "apiregistration.k8s.io", "apiservices", api->name, std::move(wanted));
      // Hubs that disagree would otherwise correct each other without a pause.
      co_await sleep_for(hub->env, kShortestCheckPause);
    }
    if (api->resources) pause = kLongestCheckPause;
    const bool has_changed = co_await api->check_due.wait_until(hub->env, hub->env.clock.now() + pause);
    pause = has_changed || api->resources ? kShortestCheckPause : std::min(2 * pause, kLongestCheckPause);
  }
}

}  // namespace

awaitable<void> check_remote_apis(HubPtr hub) {
  for (;;) {
    co_await hub->remote_apis->added.wait();
    for (const auto& [name, api] : hub->remote_apis->all()) {
      if (!std::exchange(api->is_checked, true)) hub->tasks.spawn("APIService", keep_checking_remote_api(hub, api));
    }
  }
}

}  // namespace kubeloop::apiserver
