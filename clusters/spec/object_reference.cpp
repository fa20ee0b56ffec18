// Parses object names such as "pod/default/web", and finds the API resource of a kind.
#include "clusters/spec/object_reference.hpp"

#include <nlohmann/json.hpp>

#include "clusters/spec/definitions.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {

std::string ObjectPath::text() const {
  return kind + "/" + (namespace_.empty() ? "" : namespace_ + "/") + name;
}

std::optional<ObjectPath> parse_object_path(const std::string& text) {
  ObjectPath path;
  auto first = text.find('/');
  if (first == std::string::npos || first == 0) return std::nullopt;
  path.kind = text.substr(0, first);
  std::string rest = text.substr(first + 1);
  auto second = rest.find('/');
  if (second != std::string::npos) {
    path.namespace_ = rest.substr(0, second);
    path.name = rest.substr(second + 1);
    if (path.namespace_.empty() || path.name.find('/') != std::string::npos) return std::nullopt;
  } else {
    path.name = rest;
  }
  if (path.name.empty()) return std::nullopt;
  return path;
}

const api::KindInfo* find_served_kind(const std::string& name) {
  for (const KubernetesRelease release : kReleases) {
    for (const auto& info : api::Schema::of(release)->kinds()) {
      if (info->is_served && is_name_of(name, *info)) return info.get();
    }
  }
  return nullptr;
}

const api::KindInfo* find_served_kind(const ObjectPath& object) {
  return object.custom ? &object.custom->info : find_served_kind(object.kind);
}

std::string no_such_kind(const std::string& kind) {
  return "the server has no kind \"" + kind + "\"";
}

Result<api::Resource> find_resource(const std::string& kind) {
  const auto* info = find_served_kind(kind);
  if (!info) return failure(400, "BadRequest", no_such_kind(kind));
  return api::Resource{info->group, info->version, info->plural, info->kind, info->is_namespaced};
}

Result<api::Resource> find_resource(const ObjectPath& object) {
  if (object.custom) return object.custom->resource();
  return find_resource(object.kind);
}

std::string view_name_of(const api::Resource& resource) {
  return api::flow_resource(resource.plural, resource.group);
}

std::string namespace_or_default(const api::Resource& resource, const std::string& given) {
  if (!resource.is_namespaced) return "";
  return given.empty() ? "default" : given;
}

Result<ObjectTarget> target_of(const nlohmann::json& object, CustomKindPtr custom) {
  std::string api_version = api::text_at(object, "apiVersion"), kind = api::text_at(object, "kind");
  auto slash = api_version.find('/');
  std::string group = slash == std::string::npos ? "" : api_version.substr(0, slash);
  std::string version = slash == std::string::npos ? api_version : api_version.substr(slash + 1);
  const auto* info = api::Schema::builtin().find_kind(group, version, kind);
  if (custom && custom->info.kind == kind && custom->info.api_version() == api_version) info = &custom->info;
  if (!info) info = api::Schema::newest().find_kind(group, version, kind);
  if (!info || !info->is_served) {
    return failure(404, "NotFound", "no matches for kind \"" + kind + "\" in version \"" + api_version + "\"");
  }
  ObjectTarget target{
      {info->group, info->version, info->plural, info->kind, info->is_namespaced}, "", std::move(custom)};
  std::string given = object.contains("metadata") ? api::text_at(object["metadata"], "namespace") : "";
  target.namespace_ = namespace_or_default(target.resource, given);
  return target;
}

}  // namespace kubeloop::simulator
