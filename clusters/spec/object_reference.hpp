// Parses the names of objects in scenario files ("pod/default/web"), and finds the API resource of a kind or manifest.
// Pure: reads the built-in schema and the custom kinds that it is given, never a cluster (served_kinds.hpp does).
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <memory>
#include <optional>
#include <string>

#include "libs/api/resource.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {
struct KindInfo;
}

namespace kubeloop::simulator {

struct CustomKind;  // definitions.hpp

// An object as written in a scenario: kind[/namespace]/name, such as "pod/default/web" or "node/node-1".
struct ObjectPath {
  std::string kind;  // as written: singular, plural or short name
  std::string namespace_;
  std::string name;
  std::shared_ptr<const CustomKind> custom;  // what `kind` means, if that is not built in; null: not known

  std::string text() const;
};

// nullopt when `text` is not of that form. Does not check whether the kind exists.
std::optional<ObjectPath> parse_object_path(const std::string& text);

// The built-in kind with that name, which may be anything that kubectl accepts (kind, plural, singular, short name; in
// any case; with or without the group). It is from the oldest release that has it; null when none has.
const api::KindInfo* find_served_kind(const std::string& name);
// The same as a resource; 400 when there is none.
Result<api::Resource> find_resource(const std::string& kind);
// The same two for the kind of an object, which may be a custom one. The results live as long as `object.custom`.
const api::KindInfo* find_served_kind(const ObjectPath& object);
Result<api::Resource> find_resource(const ObjectPath& object);
// The message for an unknown kind.
std::string no_such_kind(const std::string& kind);
// The name of a resource in the flow log and in a ClusterView: "pods", "widgets.example.com".
std::string view_name_of(const api::Resource& resource);

// `given`, or "default" when it is empty; always "" for a cluster-scoped resource.
std::string namespace_or_default(const api::Resource& resource, const std::string& given);

// Where to write a manifest.
struct ObjectTarget {
  api::Resource resource;
  std::string namespace_;                    // "" for a cluster-scoped kind
  std::shared_ptr<const CustomKind> custom;  // `resource` points into it; null for a built-in kind
};
// Determined by apiVersion, kind and metadata.namespace. 404 "no matches for kind ..." when the kind is neither built
// in nor `custom`.
Result<ObjectTarget> target_of(const nlohmann::json& object, std::shared_ptr<const CustomKind> custom = nullptr);

}  // namespace kubeloop::simulator
