// Builds the two parts of an OpenAPI v3 document: the component schemas of all types that it refers to, and the paths
// of each kind. Plain JSON with the structure of Kubernetes' own documents, because clients depend on it. Used by
// openapi.cpp and openapi_v2.cpp.
#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {

// Collects the schemas of types, including all types that they refer to.
class OpenApiComponents {
 public:
  // `schema` must outlive this.
  explicit OpenApiComponents(const Schema& schema) : schema_(schema) {}

  // Each of these adds a schema if it is new and returns a {"$ref": ...} to it.
  nlohmann::json refer(const Type& type);
  // The schemas of a custom kind are only referred to: custom_openapi_schemas() makes them.
  nlohmann::json refer(const KindInfo& kind);
  nlohmann::json refer_list(const KindInfo& kind);
  nlohmann::json refer_named(std::string_view table_name);  // "meta/v1.DeleteOptions"
  // A plain object schema when the tables do not have this kind.
  nlohmann::json refer_kind(std::string_view group, std::string_view version, std::string_view kind);
  nlohmann::json refer_patch();
  nlohmann::json add(const std::string& name, nlohmann::json schema);  // of a type that the tables do not have

  nlohmann::json take() { return std::move(schemas_); }

 private:
  nlohmann::json reference(const std::string& component) const;
  void add_properties(const Type& type, nlohmann::json& properties, nlohmann::json& required);
  nlohmann::json property(const Field& field);
  nlohmann::json element(const Field& field, bool is_pointer);
  nlohmann::json refer_scalar(Scalar scalar);

  const Schema& schema_;
  nlohmann::json schemas_ = nlohmann::json::object();
};

// Adds the paths of one served kind: collection, item, and its subresources, with their operations.
void add_openapi_paths(const KindInfo& kind, OpenApiComponents& components, nlohmann::json& paths);

enum class OpenApiVersion { kV2, kV3 };
// "com.example.shop.v1.Widget"; `name` is that of the kind or of its list.
std::string custom_component_name(const KindInfo& kind, std::string_view name);
// The schemas of a custom kind and of its list, by these names. `root` is the openAPIV3Schema of its version.
nlohmann::json custom_openapi_schemas(const Schema& schema, const KindInfo& kind, nlohmann::json root,
                                      OpenApiVersion version);

void rewrite_paths_as_v2(nlohmann::json& paths);
// The protobuf messages Paths, and Definitions or Properties, of version 2.
std::string swagger_paths(const nlohmann::json& paths);
std::string swagger_schemas(const nlohmann::json& schemas);

// What one document of OpenAPI v3 describes: a path of discovery, and the kinds directly below it.
struct OpenApiPart {
  std::string path;       // "apis", "apis/apps", "apis/apps/v1"
  std::string operation;  // the id of the GET for that path
  std::string tag;
  std::string answer;  // its type: "APIGroup"
  std::vector<const KindInfo*> kinds;
};
std::vector<OpenApiPart> openapi_parts(const Schema& schema);
void add_openapi_part(const OpenApiPart& part, OpenApiComponents& components, nlohmann::json& paths);

// Generators of clients name their classes after tags, and their methods after the ids of operations.
std::string openapi_group_name(std::string_view group);  // "rbacAuthorization", "core"
std::string openapi_tag(const KindInfo& kind);           // "rbacAuthorization_v1"
std::string capitalized(std::string_view word);
// An operation without parameters; `answer` is the schema of its 200.
nlohmann::json openapi_operation(const std::string& id, const std::string& tag, nlohmann::json answer);

nlohmann::json openapi_info(KubernetesRelease release);
// {"group": ..., "version": ..., "kind": ...}
nlohmann::json openapi_kind(std::string_view group, std::string_view version, std::string_view kind);

}  // namespace kubeloop::api
