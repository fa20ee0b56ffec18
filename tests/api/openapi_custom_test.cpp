// Tests the OpenAPI documents of custom kinds: their schemas in both versions, their paths, and how pieces are joined.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "libs/api/openapi/openapi_custom.hpp"
#include "libs/api/openapi/openapi_v2.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

struct WidgetShop : CustomKindBase {
  std::shared_ptr<KindInfo> kind = std::make_shared<KindInfo>();
  SchemaPtr schema;

  explicit WidgetShop(const std::string& group = "my-shop.example.com", const std::string& name = "Widget") {
    kind->group = group;
    kind->version = "v1";
    kind->kind = name;
    kind->list_kind = name + "List";
    kind->plural = "widgets";
    kind->full_name = "widgets." + group;
    kind->verbs = {"create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"};
    kind->subresources = {{"status", group, "v1", name, {"get", "patch", "update"}},
                          {"scale", "autoscaling", "v1", "Scale", {"get", "patch", "update"}}};
    kind->selectable_fields = {"spec.size"};
    kind->custom = this;
    schema = Schema::builtin().with_custom_kinds(kind->full_name, {kind});
  }
  const std::string& storage_version() const override { return kind->version; }
};

const std::string kWidgetName = "com.example.my-shop.v1.Widget";

json with_spec_schema(const char* spec) {
  return {{"type", "object"}, {"properties", {{"spec", json::parse(spec)}}}};
}

// Every $ref in `value` must name a part of `document`.
void check_references_resolve(const json& value, const json& document) {
  if (value.contains("$ref") && value["$ref"].is_string()) {
    const auto target = value["$ref"].get<std::string>();
    if (!document.contains(json::json_pointer(target.substr(1)))) FAIL_CHECK(target);
  }
  if (!value.is_structured()) return;
  for (const json& part : value) check_references_resolve(part, document);
}

TEST_CASE("custom OpenAPI: version 3 keeps a schema, and version 2 leaves out what would refuse a valid object") {
  struct Case {
    const char *given, *v3, *v2;  // null: as given
  };
  const Case cases[] = {
      {R"({"type":"integer","minimum":1,"default":1})", nullptr, R"({"type":"integer","minimum":1})"},
      {R"({"type":"string","example":"a"})", R"({"type":"string"})", R"({"type":"string"})"},
      {R"({"type":"array","nullable":true,"items":{"type":"string"}})", nullptr, "{}"},
      {R"({"type":"object","required":["a"],"properties":{"a":{"type":"string","nullable":true}}})", nullptr,
       R"({"type":"object","properties":{"a":{}}})"},
      {R"({"type":"object","x-kubernetes-preserve-unknown-fields":true,"properties":{"a":{"type":"string"}}})", nullptr,
       R"({"x-kubernetes-preserve-unknown-fields":true})"},
      {R"({"type":"object","properties":{"default":{"type":"string"}},"not":{"required":["default"]}})", nullptr,
       R"({"type":"object","properties":{"default":{"type":"string"}}})"},
      {R"({"type":"object","additionalProperties":true})", nullptr, nullptr},
      {R"({"x-kubernetes-int-or-string":true})",
       R"({"x-kubernetes-int-or-string":true,"anyOf":[{"type":"integer"},{"type":"string"}]})", nullptr},
      {R"({"x-kubernetes-int-or-string":true,"anyOf":[{"minimum":1}]})",
       R"({"x-kubernetes-int-or-string":true,"anyOf":[{"minimum":1}],
           "allOf":[{"anyOf":[{"type":"integer"},{"type":"string"}]}]})",
       R"({"x-kubernetes-int-or-string":true})"},
  };
  const WidgetShop shop;
  auto spec_in = [](const OpenApiPiece& piece) {
    return json::parse("{" + piece.schemas + "}")[kWidgetName]["properties"]["spec"];
  };
  for (const auto& [given, v3, v2] : cases) {
    const json root = with_spec_schema(given);
    CHECK(spec_in(custom_openapi_v3_piece(*shop.schema, *shop.kind, root)) == json::parse(v3 ? v3 : given));
    CHECK(spec_in(custom_openapi_v2_piece(*shop.schema, *shop.kind, root)) == json::parse(v2 ? v2 : given));
  }
}

TEST_CASE("custom OpenAPI: a document of version 3 is complete, and offers no strategic merge") {
  const WidgetShop shop;
  const json root = with_spec_schema(
      R"({"type":"object","x-kubernetes-embedded-resource":true,"properties":{"a":{"type":"string"}}})");
  const auto first = first_openapi_v3_piece(*shop.schema);
  const auto own = custom_openapi_v3_piece(*shop.schema, *shop.kind, root);
  const OpenApiPiece* pieces[] = {&first, &own};
  json document = json::parse(joined_openapi_v3(pieces));
  check_references_resolve(document, document);
  json& widget = document["components"]["schemas"][kWidgetName];
  CHECK(widget["x-kubernetes-selectable-fields"][0]["fieldPath"] == "spec.size");
  CHECK(widget["properties"]["spec"]["required"] == json::array({"kind", "apiVersion"}));
  const std::string path = "/apis/my-shop.example.com/v1/namespaces/{namespace}/widgets/{name}";
  json& patch = document["paths"][path]["patch"];
  CHECK(patch["operationId"] == "patchMyShopExampleComV1NamespacedWidget");
  CHECK(patch["requestBody"]["content"].size() == 3);
  CHECK_FALSE(patch["requestBody"]["content"].contains("application/strategic-merge-patch+json"));
  CHECK(document["paths"][path + "/scale"]["get"]["description"] == "read scale of the specified Widget");
}

TEST_CASE("custom OpenAPI: version 2 has the built-in kinds and the custom ones, unless these take a built-in name") {
  const WidgetShop shop, impostor("core.api.k8s.io", "Pod");
  const json root = with_spec_schema(R"({"type":"object","maxProperties":3,"additionalProperties":false})");
  const auto first = first_openapi_v2_piece(*shop.schema);
  const auto own = custom_openapi_v2_piece(*shop.schema, *shop.kind, root);
  const auto clashing = custom_openapi_v2_piece(*impostor.schema, *impostor.kind, root);
  const OpenApiPiece* pieces[] = {&first, &own, &clashing};
  json document = json::parse(joined_openapi_v2(pieces));
  check_references_resolve(document, document);
  CHECK(document["definitions"].contains(kWidgetName));
  CHECK(document["definitions"]["io.k8s.api.core.v1.Pod"]["properties"].contains("status"));
  // The same fields, in another order.
  CHECK(joined_openapi_v2_protobuf(pieces).size() == openapi_v2_protobuf(document).size());
}

}  // namespace
}  // namespace kubeloop::api
