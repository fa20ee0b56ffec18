// Tests the document of OpenAPI v2, as JSON and as protobuf. Sources: swagger.json of Kubernetes v1.35, and
// OpenAPIv2.proto of github.com/google/gnostic-models.
#include "libs/api/openapi/openapi_v2.hpp"

#include <doctest/doctest.h>

#include <set>

#include <nlohmann/json.hpp>

#include "libs/api/codec/protobuf_wire.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

const json& swagger() {
  static const json kDocument = openapi_v2(Schema::builtin());
  return kDocument;
}

json swagger_property(const std::string& type, const std::string& name) {
  json property = swagger().at("definitions").at("io.k8s.api." + type).at("properties").at(name);
  property.erase("description");
  return property;
}

void check_swagger_references(const json& value) {
  constexpr std::string_view kPrefix = "#/definitions/";
  if (value.contains("$ref") && value["$ref"].is_string()) {  // JSONSchemaProps has a field of this name
    const auto reference = value["$ref"].get<std::string>();
    REQUIRE(reference.starts_with(kPrefix));
    REQUIRE_MESSAGE(swagger()["definitions"].contains(reference.substr(kPrefix.size())), reference);
  }
  if (!value.is_structured()) return;
  for (const json& child : value) check_swagger_references(child);
}

// Follows the first field of each of these numbers.
std::string_view wire_at(std::string_view message, std::initializer_list<int> numbers) {
  for (const int number : numbers) {
    WireReader reader(message);
    auto field = reader.next();
    while (field && field->number != number) field = reader.next();
    REQUIRE(field);
    message = field->bytes;
  }
  return message;
}

// The value with this name among the repeated fields `number`.
std::string_view wire_named(std::string_view message, int number, std::string_view name) {
  WireReader reader(message);
  while (const auto field = reader.next()) {
    if (field->number == number && wire_at(field->bytes, {1}) == name) return wire_at(field->bytes, {2});
  }
  FAIL("nothing is named ", name);
  return "";
}

}  // namespace

TEST_CASE("OpenAPI v2 defines every served kind, and all that its references name") {
  CHECK(swagger()["swagger"] == "2.0");
  check_swagger_references(swagger());
  std::set<json> defined;
  for (const json& definition : swagger()["definitions"]) {
    for (const json& kind : definition.value("x-kubernetes-group-version-kind", json::array())) defined.insert(kind);
  }
  for (const auto& kind : Schema::builtin().kinds()) {
    const json name = {{"group", kind->group}, {"version", kind->version}, {"kind", kind->kind}};
    if (kind->is_served) CHECK_MESSAGE(defined.contains(name), kind->kind);
  }
}

TEST_CASE("OpenAPI v2 has plain references, no defaults, and the types that clients validate against") {
  CHECK(swagger_property("core.v1.Pod", "spec") == R"({"$ref":"#/definitions/io.k8s.api.core.v1.PodSpec"})"_json);
  CHECK(swagger_property("core.v1.ConfigMap", "data") ==
        R"({"type":"object","additionalProperties":{"type":"string"}})"_json);
  CHECK(swagger_property("core.v1.PodSpec", "containers")["x-kubernetes-patch-merge-key"] == "name");
  CHECK(swagger_property("authorization.v1.SubjectAccessReviewSpec", "extra")["additionalProperties"] ==
        R"({"type":"array","items":{"type":"string"}})"_json);
  CHECK(swagger_property("apps.v1.ControllerRevision", "data")["$ref"] ==
        "#/definitions/io.k8s.apimachinery.pkg.runtime.RawExtension");
  const json& either = swagger()["definitions"].at("io.k8s.apimachinery.pkg.util.intstr.IntOrString");
  CHECK(either.at("type") == "string");
  CHECK(either.at("format") == "int-or-string");
}

TEST_CASE("operations have Kubernetes' ids, each once, and their body is a parameter") {
  std::multiset<std::string> ids;
  for (const json& path : swagger()["paths"]) {
    for (const json& operation : path) {
      if (operation.is_object()) ids.insert(operation.at("operationId").get<std::string>());
    }
  }
  CHECK(std::set(ids.begin(), ids.end()).size() == ids.size());
  for (const char* id : {"getCoreAPIVersions", "getAPIVersions", "getAppsAPIGroup", "getAppsV1APIResources",
                         "getCodeVersion", "readRbacAuthorizationV1ClusterRole", "deleteCoreV1CollectionNamespacedPod",
                         "connectCoreV1GetNamespacedPodExec", "readCoreV1NamespacedPodLog"}) {
    CHECK_MESSAGE(ids.contains(id), id);
  }
  const json& patch = swagger()["paths"].at("/api/v1/nodes/{name}").at("patch");
  CHECK(patch.at("consumes").size() == 4);
  CHECK(patch.at("parameters").at(0).at("in") == "body");
  CHECK(patch.at("parameters").at(1).at("type") == "string");
  CHECK(patch.at("responses").at("200").at("schema").at("$ref") == "#/definitions/io.k8s.api.core.v1.Node");
}

TEST_CASE("OpenAPI v2 as protobuf has what kubectl and Helm look up") {
  const std::string document = openapi_v2_protobuf(swagger());
  CHECK(wire_at(document, {1}) == "2.0");
  const auto pod = wire_named(wire_at(document, {9}), 1, "io.k8s.api.core.v1.Pod");
  CHECK(wire_at(pod, {22, 1}) == "object");
  CHECK(wire_at(wire_named(pod, 31, "x-kubernetes-group-version-kind"), {2}) ==
        R"([{"group":"","kind":"Pod","version":"v1"}])");
  const auto spec = wire_named(wire_at(document, {9}), 1, "io.k8s.api.core.v1.PodSpec");
  CHECK(wire_at(spec, {19}) == "containers");
  CHECK(wire_at(wire_named(wire_at(spec, {25}), 1, "containers"), {23, 1, 1}) ==
        "#/definitions/io.k8s.api.core.v1.Container");
  const auto node = wire_named(wire_at(document, {8}), 2, "/api/v1/nodes/{name}");
  CHECK(wire_at(node, {8, 5}) == "patchCoreV1Node");
  CHECK(wire_at(node, {8, 8, 1, 1, 2}) == "body");
  CHECK(wire_at(node, {9, 1, 2, 4, 4}) == "name");
}

}  // namespace kubeloop::api
