// Inserts the other servers' entries into finished documents, which cost nothing while there is no such server.
#include "apiserver/aggregation/merged_discovery.hpp"

#include <algorithm>

#include "apiserver/registry/verbs.hpp"
#include "libs/api/version_order.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

// The two forms of /apis differ in where a group has its name, and in what is said of a version.
struct DiscoveryShape {
  Json::json_pointer name;
  Json (*version_entry)(const RemoteApi& api);
};

Json plain_remote_version(const RemoteApi& api) {
  return Json{{"groupVersion", api.group + "/" + api.version}, {"version", api.version}};
}

Json aggregated_remote_version(const RemoteApi& api) {
  Json entry{{"version", api.version}, {"freshness", api.resources ? "Current" : "Stale"}};
  if (api.resources && !api.resources->empty()) entry["resources"] = *api.resources;
  return entry;
}

// A field of the spec of an APIService. The group apiregistration.k8s.io has none, and comes first.
std::int64_t priority_in_api_service(const ObjectMap& objects, const std::string& group, const Json& version,
                                     const char* field) {
  const auto endpoint = find_endpoint(api::Schema::builtin(), "apiregistration.k8s.io", "v1", "apiservices");
  if (group == endpoint->kind->group) return std::numeric_limits<std::int64_t>::max();
  const auto stored = objects.get(endpoint->key("", text_at(version, "version") + "." + group));
  return stored ? number_at(member(stored->object->document(), "spec"), field) : 0;
}

void insert_remote_version(const ObjectMap& objects, const RemoteApi& api, Json entry, Json::array_t& versions) {
  std::erase_if(versions, [&](const Json& one) { return text_at(one, "version") == api.version; });
  auto priority = [&](const Json& one) { return priority_in_api_service(objects, api.group, one, "versionPriority"); };
  const auto own = priority(entry);
  const auto after = std::ranges::find_if(versions, [&](const Json& one) {
    const auto other = priority(one);
    return other != own ? other < own : api::is_preferred_version(api.version, text_at(one, "version"));
  });
  versions.insert(after, std::move(entry));
}

// Takes the group out of `groups`, and puts it back, with the version, before the first one of a lower priority.
void insert_remote_api(const ObjectMap& objects, const RemoteApi& api, const DiscoveryShape& shape,
                       Json::array_t& groups) {
  Json group{{"versions", Json::array()}};
  group[shape.name] = api.group;
  const auto known = std::ranges::find_if(groups, [&](const Json& one) { return one.at(shape.name) == api.group; });
  if (known != groups.end()) {
    group = std::move(*known);
    groups.erase(known);
  }
  insert_remote_version(objects, api, shape.version_entry(api), group["versions"].get_ref<Json::array_t&>());
  if (group.contains("name")) group["preferredVersion"] = group["versions"][0];
  auto rank = [&](const Json& one) {
    const auto name = one.at(shape.name).get<std::string>();
    std::int64_t priority = 0;
    for (const Json& version : member(one, "versions")) {
      priority = std::max(priority, priority_in_api_service(objects, name, version, "groupPriorityMinimum"));
    }
    return std::pair(-priority, name);
  };
  const auto own = rank(group);
  const auto after = std::ranges::find_if(groups, [&](const Json& one) { return rank(one) > own; });
  groups.insert(after, std::move(group));
}

// Only those of `only_group`, unless that is empty.
void insert_remote_apis(const HubState& hub, const DiscoveryShape& shape, std::string_view only_group, Json& groups) {
  for (const auto& [name, api] : hub.remote_apis->all()) {
    if ((!only_group.empty() && api->group != only_group) || is_kept_local(hub, *api)) continue;
    insert_remote_api(hub.objects, *api, shape, groups.get_ref<Json::array_t&>());
  }
}

DiscoveryShape plain_discovery_shape() {
  return {Json::json_pointer("/name"), plain_remote_version};
}

Json texts_of_remote_list(const Json& list) {
  Json texts = Json::array();
  for (const Json& item : list) {
    if (item.is_string()) texts.push_back(item);
  }
  return texts;
}

}  // namespace

Json aggregated_resources(const Json& list) {
  std::map<std::string, Json> by_name;
  for (const Json& item : member(list, "resources")) {
    const std::string& path = text_at(item, "name");
    const auto slash = path.find('/');
    if (path.empty() || slash == 0) continue;
    Json& resource = by_name[path.substr(0, slash)];
    if (resource.is_null()) {
      resource = {{"resource", path.substr(0, slash)}, {"singularResource", ""}, {"verbs", Json::array()}};
      resource["responseKind"] = {{"group", ""}, {"version", ""}, {"kind", ""}};
    }
    if (slash == std::string::npos || !resource.contains("scope")) {
      resource["scope"] = member(item, "namespaced") == true ? "Namespaced" : "Cluster";
    }
    Json part{{"verbs", texts_of_remote_list(member(item, "verbs"))}};
    for (const char* field : {"group", "version", "kind"}) part["responseKind"][field] = text_at(item, field);
    if (slash != std::string::npos) {
      part["subresource"] = path.substr(slash + 1);
      resource["subresources"].push_back(std::move(part));
      continue;
    }
    resource.update(part);
    resource["singularResource"] = text_at(item, "singularName");
    for (const char* field : {"shortNames", "categories"}) {
      if (!member(item, field).empty()) resource[field] = texts_of_remote_list(member(item, field));
    }
  }
  Json resources = Json::array();
  for (auto& [name, resource] : by_name) resources.push_back(std::move(resource));
  return resources;
}

const SchemaDocuments::Discovery& merged_aggregated_discovery(HubState& hub, const SchemaDocuments::Discovery& own) {
  RemoteApis& remote = *hub.remote_apis;
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): the hub keeps `own` too
  if (remote.all().empty()) return own;
  if (remote.made_from == own.etag) return remote.merged;
  Json document = Json::parse(own.text);
  insert_remote_apis(hub, {Json::json_pointer("/metadata/name"), aggregated_remote_version}, "", document["items"]);
  remote.merged.text = document.dump() + "\n";
  remote.merged.etag = "\"" + crypto::sha256_hex(remote.merged.text) + "\"";
  remote.made_from = own.etag;
  return remote.merged;
}

std::string merged_group_list(const HubState& hub, std::string own) {
  if (hub.remote_apis->all().empty()) return own;
  Json document = Json::parse(own);
  insert_remote_apis(hub, plain_discovery_shape(), "", document["groups"]);
  return document.dump() + "\n";
}

std::optional<std::string> merged_group(const HubState& hub, std::string_view group, std::optional<std::string> own) {
  if (hub.remote_apis->all().empty()) return own;
  Json groups = Json::array();
  if (own) groups.push_back(Json::parse(*own));
  insert_remote_apis(hub, plain_discovery_shape(), group, groups);
  if (groups.empty()) return std::nullopt;
  groups[0].update({{"kind", "APIGroup"}, {"apiVersion", "v1"}});
  return groups[0].dump() + "\n";
}

}  // namespace kubeloop::apiserver
