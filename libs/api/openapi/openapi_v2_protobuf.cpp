// Encodes the Swagger document as protobuf. The numbers of the fields are those of OpenAPIv2.proto in
// github.com/google/gnostic-models; each function is named after its message there.
#include "libs/api/openapi/openapi_v2.hpp"

#include <nlohmann/json.hpp>

#include "libs/api/codec/protobuf_wire.hpp"
#include "libs/api/openapi/openapi_parts.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;
using SwaggerEncoder = std::string (*)(const json&);

std::string swagger_field(int number, std::string_view bytes) {
  std::string out;
  append_bytes(out, number, bytes);
  return out;
}

// The message Any, which has a value as YAML. JSON is YAML.
std::string swagger_any(const json& value) {
  return swagger_field(2, value.dump());
}

// Writes members of a JSON object as fields of a message. Absent members are skipped.
class SwaggerMessage {
 public:
  explicit SwaggerMessage(const json& object) : object_(object) {}

  // A string, a boolean, an integer, or a list of strings.
  SwaggerMessage& plain(int number, const char* key) {
    if (!object_.contains(key)) return *this;
    for (const json& value : object_[key]) {  // a single value is its own only element
      if (value.is_boolean()) append_number(out_, number, value.get<bool>() ? 1 : 0);
      if (value.is_number_integer()) append_number(out_, number, static_cast<std::uint64_t>(value.get<std::int64_t>()));
      if (value.is_string()) append_bytes(out_, number, value.get_ref<const std::string&>());
    }
    return *this;
  }
  SwaggerMessage& fraction(int number, const char* key) {
    if (object_.contains(key)) append_double(out_, number, object_[key].get<double>());
    return *this;
  }
  SwaggerMessage& one(int number, const char* key, SwaggerEncoder encode) {
    if (object_.contains(key)) append_bytes(out_, number, encode(object_[key]));
    return *this;
  }
  SwaggerMessage& each(int number, const char* key, SwaggerEncoder encode) {
    if (!object_.contains(key)) return *this;
    for (const json& value : object_[key]) append_bytes(out_, number, encode(value));
    return *this;
  }
  // The members whose names begin with `prefix`, each as a message of name and value.
  SwaggerMessage& named(int number, SwaggerEncoder encode, std::string_view prefix = "") {
    for (const auto& [name, value] : object_.items()) {
      if (name.starts_with(prefix))
        append_bytes(out_, number, swagger_field(1, name) + swagger_field(2, encode(value)));
    }
    return *this;
  }
  SwaggerMessage& extensions(int number) { return named(number, swagger_any, "x-"); }
  std::string take() { return std::move(out_); }

 private:
  const json& object_;
  std::string out_;
};

std::string swagger_schema(const json& schema);

// ItemsItem and SchemaItem.
std::string swagger_schema_item(const json& schema) {
  return swagger_field(1, swagger_schema(schema));
}

std::string swagger_additional_properties(const json& value) {
  if (!value.is_boolean()) return swagger_schema_item(value);
  std::string out;
  append_number(out, 2, value.get<bool>() ? 1 : 0);
  return out;
}

std::string swagger_type_item(const json& type) {
  return swagger_field(1, type.get_ref<const std::string&>());
}

std::string swagger_schema(const json& schema) {
  return SwaggerMessage(schema)
      .plain(1, "$ref")
      .plain(2, "format")
      .plain(3, "title")
      .plain(4, "description")
      .fraction(6, "multipleOf")
      .fraction(7, "maximum")
      .plain(8, "exclusiveMaximum")
      .fraction(9, "minimum")
      .plain(10, "exclusiveMinimum")
      .plain(11, "maxLength")
      .plain(12, "minLength")
      .plain(13, "pattern")
      .plain(14, "maxItems")
      .plain(15, "minItems")
      .plain(17, "maxProperties")
      .plain(18, "minProperties")
      .plain(19, "required")
      .each(20, "enum", swagger_any)
      .one(21, "additionalProperties", swagger_additional_properties)
      .one(22, "type", swagger_type_item)
      .one(23, "items", swagger_schema_item)
      .one(25, "properties", swagger_schemas)
      .extensions(31)
      .take();
}

std::string swagger_parameter(const json& parameter) {
  SwaggerMessage message(parameter);
  if (parameter["in"] == "body") {
    message.plain(1, "description").plain(2, "name").plain(3, "in").plain(4, "required");
    return swagger_field(1, message.one(5, "schema", swagger_schema).take());
  }
  message.plain(1, "required").plain(2, "in").plain(3, "description").plain(4, "name");
  if (parameter["in"] == "query") {
    return swagger_field(2, swagger_field(3, message.plain(6, "type").plain(20, "uniqueItems").take()));
  }
  return swagger_field(2, swagger_field(4, message.plain(5, "type").plain(19, "uniqueItems").take()));
}

std::string swagger_parameters_item(const json& parameter) {
  return swagger_field(1, swagger_parameter(parameter));
}

std::string swagger_response_value(const json& response) {
  return swagger_field(1,
                       SwaggerMessage(response).plain(1, "description").one(2, "schema", swagger_schema_item).take());
}

std::string swagger_responses(const json& responses) {
  return SwaggerMessage(responses).named(1, swagger_response_value).take();
}

std::string swagger_operation(const json& operation) {
  return SwaggerMessage(operation)
      .plain(1, "tags")
      .plain(5, "operationId")
      .plain(6, "produces")
      .plain(7, "consumes")
      .each(8, "parameters", swagger_parameters_item)
      .one(9, "responses", swagger_responses)
      .plain(10, "schemes")
      .extensions(13)
      .take();
}

std::string swagger_path_item(const json& path) {
  return SwaggerMessage(path)
      .one(2, "get", swagger_operation)
      .one(3, "put", swagger_operation)
      .one(4, "post", swagger_operation)
      .one(5, "delete", swagger_operation)
      .one(8, "patch", swagger_operation)
      .each(9, "parameters", swagger_parameters_item)
      .take();
}

std::string swagger_info(const json& info) {
  return SwaggerMessage(info).plain(1, "title").plain(2, "version").take();
}

}  // namespace

std::string swagger_paths(const json& paths) {
  return SwaggerMessage(paths).named(2, swagger_path_item).take();
}

std::string swagger_schemas(const json& schemas) {
  return SwaggerMessage(schemas).named(1, swagger_schema).take();
}

std::string openapi_v2_protobuf(const json& document) {
  return SwaggerMessage(document)
      .plain(1, "swagger")
      .one(2, "info", swagger_info)
      .one(8, "paths", swagger_paths)
      .one(9, "definitions", swagger_schemas)
      .take();
}

}  // namespace kubeloop::api
