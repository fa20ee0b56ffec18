// Finds custom kinds in the discovery documents and the definitions of a cluster.
#include "scenario-runner/language/served_kinds.hpp"

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/schema/discovery.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr Duration kTimeToEstablish = std::chrono::seconds(10);
constexpr Duration kFirstKindPoll = std::chrono::milliseconds(10);  // doubles

// The name of the definition that an aggregated discovery document has for a kind; "" if it has none.
std::string definition_in_discovery(const json& groups, const std::string& name) {
  for (const json& group : member_of(groups, "items")) {
    api::KindInfo kind;
    kind.group = text_at(group, {"metadata", "name"});
    if (!api::is_custom_group(kind.group)) continue;
    for (const json& version : member_of(group, "versions")) {
      kind.version = text_at(version, {"version"});
      for (const json& resource : member_of(version, "resources")) {
        kind.plural = text_at(resource, {"resource"});
        kind.singular = text_at(resource, {"singularResource"});
        kind.kind = text_at(resource, {"responseKind", "kind"});
        kind.short_names = resource.value("shortNames", std::vector<std::string>());
        if (is_name_of(name, kind)) return kind.plural + "." + kind.group;
      }
    }
  }
  return "";
}

// Null if the cluster serves no such kind.
awaitable<Result<CustomKindPtr>> ask_for_kind(client::ApiClient client, ObjectPath object) {
  const client::Cause cause;
  std::string name = object.custom ? object.custom->info.full_name : "";
  if (name.empty()) {
    const auto groups = co_await client.raw("GET", "/apis", "", "", cause, std::string(api::kAggregatedDiscovery));
    if (!groups) co_return failure(groups.error());
    name = definition_in_discovery(api::parse_document(*groups), object.kind);
    if (name.empty()) co_return CustomKindPtr();
  }
  const auto text = co_await client.get(kCustomResourceDefinitions, "", name, cause);
  if (!text && text.error().code() == 404) co_return CustomKindPtr();
  if (!text) co_return failure(text.error());
  co_return established_kind(api::parse_document(*text), object.kind);
}

// The kind in an APIResourceList, with what is needed to write its objects; null if it is not listed.
CustomKindPtr kind_in_resource_list(const json& list, const std::string& api_version, const std::string& kind_name) {
  for (const json& resource : member_of(list, "resources")) {
    const std::string plural = text_at(resource, {"name"});
    if (plural.contains('/') || text_at(resource, {"kind"}) != kind_name) continue;
    auto kind = std::make_shared<CustomKind>();
    kind->info.group = api::group_of(api_version);
    kind->info.version = api_version.substr(api_version.find('/') + 1);
    kind->info.plural = plural;
    kind->info.kind = kind_name;
    kind->info.is_namespaced = member_of(resource, "namespaced") == true;
    return kind;
  }
  return nullptr;
}

}  // namespace

CustomKindPtr established_kind(const json& definition, const std::string& name) {
  if (!has_condition(definition, "Established")) return nullptr;
  for (auto& kind : kinds_of_definition(definition)) {
    if (is_name_of(name, kind->info)) return kind;
  }
  return nullptr;
}

awaitable<Result<ObjectPath>> with_served_kind(client::ApiClient client, ObjectPath object) {
  if (find_served_kind(object.kind)) co_return object;
  auto kind = co_await ask_for_kind(client, object);
  if (!kind) co_return failure(kind.error());
  if (*kind) object.custom = std::move(*kind);
  co_return object;
}

awaitable<Result<ObjectPath>> await_served_kind(const Env& env, client::ApiClient client, ObjectPath object) {
  if (find_served_kind(object.kind)) co_return object;
  const Instant deadline = env.clock.now() + kTimeToEstablish;
  for (Duration pause = kFirstKindPoll;; pause *= 2) {
    auto kind = co_await ask_for_kind(client, object);
    if (!kind) co_return failure(kind.error());
    if (*kind) {
      object.custom = std::move(*kind);
      co_return object;
    }
    if (env.clock.now() >= deadline) co_return failure(404, "NotFound", no_such_kind(object.kind));
    co_await sleep_until(env, std::min(deadline, env.clock.now() + pause));
  }
}

awaitable<Result<CustomKindPtr>> await_kind_of(const Env& env, client::ApiClient client, const json& manifest) {
  const std::string api_version = text_at(manifest, {"apiVersion"});
  const std::string kind_name = text_at(manifest, {"kind"});
  if (!api::is_custom_group(api::group_of(api_version))) co_return CustomKindPtr();
  const Instant deadline = env.clock.now() + kTimeToEstablish;
  for (Duration pause = kFirstKindPoll;; pause *= 2) {
    const auto list = co_await client.raw("GET", "/apis/" + api_version, "", "", client::Cause());
    if (!list && list.error().code() != 404) co_return failure(list.error());
    CustomKindPtr kind;
    if (list) kind = kind_in_resource_list(api::parse_document(*list), api_version, kind_name);
    if (kind || env.clock.now() >= deadline) co_return kind;
    co_await sleep_until(env, std::min(deadline, env.clock.now() + pause));
  }
}

}  // namespace kubeloop::simulator
