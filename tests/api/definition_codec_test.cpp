// Tests how the schema in a CustomResourceDefinition is decoded from JSON and protobuf, and encoded again.
#include <doctest/doctest.h>

#include "libs/api/codec/protobuf.hpp"
#include "tests/api/protobuf_wire.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

const KindInfo& definition_kind() {
  return *Schema::builtin().find_kind("apiextensions.k8s.io", "v1", "CustomResourceDefinition");
}

std::string definition_with_schema(const std::string& schema) {
  return R"({"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",)"
         R"("spec":{"versions":[{"schema":{"openAPIV3Schema":)" +
         schema + "}}]}}";
}

json schema_in_definition(const Result<Decoded>& decoded) {
  if (!decoded) return decoded.error().message();
  return decoded->object["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
}

TEST_CASE("a definition's schema is the same in JSON and after protobuf, with the nulls and empty values of its data") {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"default":{"a":null,"b":[],"c":""},"enum":[null,0,"",{}],"example":false})", nullptr},
      {R"({"additionalProperties":false,"additionalItems":true})", nullptr},
      {R"({"additionalProperties":{"items":{"items":{}}}})", nullptr},
      {R"({"items":[{"type":"string"},{}],"dependencies":{"a":["b"],"c":{"minimum":0.5}}})", nullptr},
      {R"({"maximum":10.0,"default":null,"items":[],"nullable":false})", R"({"maximum":10})"},
      {R"({"items":{"unknown":1,"type":""}})", R"({"items":{}})"},
  };
  for (const auto& [given, stored] : cases) {
    CAPTURE(given);
    const auto wanted = json::parse(stored ? stored : given).dump();
    const auto decoded = decode_object(Schema::builtin(), definition_kind(), definition_with_schema(given));
    REQUIRE(schema_in_definition(decoded).dump() == wanted);
    CHECK(decoded->warnings.empty());
    const auto bytes = encode_protobuf(Schema::builtin(), decoded->object.dump()).value_or("");
    CHECK(schema_in_definition(decode_protobuf(Schema::builtin(), definition_kind(), bytes)).dump() == wanted);
  }
}

TEST_CASE("additionalProperties is a boolean or a schema, and in protobuf a schema allows values") {
  const auto refused =
      decode_object(Schema::builtin(), definition_kind(), definition_with_schema(R"({"additionalProperties":1})"));
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message().ends_with(": boolean or JSON schema expected"));
  const auto bytes = encode_protobuf(Schema::builtin(), definition_with_schema(R"({"additionalProperties":{}})"));
  CHECK(bytes.value_or("").contains(wire_number(1, 1) + "\x12"));
}

TEST_CASE("protobuf cannot bring a schema that is nested deeper than JSON may be") {
  std::string schema = "{}";
  for (int level = 0; level < kMaxJsonDepth / 2; ++level) schema.insert(0, R"({"properties":{"a":)").append("}}");
  const auto bytes = encode_protobuf(Schema::builtin(), definition_with_schema(schema)).value_or("");
  const auto decoded = decode_protobuf(Schema::builtin(), definition_kind(), bytes);
  REQUIRE_FALSE(decoded);
  CHECK(decoded.error().message().ends_with("nested deeper than 100 levels"));
}

}  // namespace
}  // namespace kubeloop::api
