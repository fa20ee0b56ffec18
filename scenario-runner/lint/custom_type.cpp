// Translates an OpenAPI schema into types and fields. The YAML reader bounds its depth.
#include "scenario-runner/lint/custom_type.hpp"

#include <algorithm>

#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

const api::Field& field_of_any_value() {
  static const api::Field kAny = [] {
    api::Field field;
    field.scalar = api::Scalar::kRaw;
    return field;
  }();
  return kAny;
}

api::Scalar scalar_of_schema(const json& schema) {
  const json& type = member_of(schema, "type");
  if (member_of(schema, "x-kubernetes-int-or-string") == true) return api::Scalar::kIntOrString;
  if (type == "string") return api::Scalar::kString;
  if (type == "integer") return api::Scalar::kInt64;
  if (type == "number") return api::Scalar::kDouble;
  if (type == "boolean") return api::Scalar::kBool;
  return api::Scalar::kRaw;
}

bool is_map_schema(const json& schema) {
  return member_of(schema, "additionalProperties").is_object();
}

// What every resource has, whatever its schema says.
void add_resource_fields(api::Type& type) {
  for (const char* name : {"apiVersion", "kind", "metadata"}) {
    std::erase_if(type.fields, [&](const api::Field& field) { return field.name == name; });
    api::Field& field = type.fields.emplace_back();
    field.name = name;
    if (field.name == "metadata") {
      field.type = api::Schema::builtin().find_type("meta/v1.ObjectMeta");
    } else {
      field.scalar = api::Scalar::kString;
    }
  }
}

}  // namespace

const json& schema_of(const CustomKind& kind) {
  return member_of(member_of(kind.version, "schema"), "openAPIV3Schema");
}

CustomType::CustomType(const CustomKind& kind) {
  root_ = &add_struct(schema_of(kind), true);
}

const api::Type& CustomType::add_struct(const json& schema, bool is_resource) {
  api::Type& type = types_.emplace_back();
  const json& properties = member_of(schema, "properties");
  const json& required = member_of(schema, "required");
  for (auto it = properties.begin(); properties.is_object() && it != properties.end(); ++it) {
    api::Field field;
    field.name = it.key();
    const bool is_listed = std::find(required.begin(), required.end(), it.key()) != required.end();
    field.is_required = is_listed && !it->contains("default") && member_of(*it, "nullable") != true;
    const json* value = &*it;
    if (member_of(*it, "type") == "array") {
      field.shape = api::Shape::kList;
      value = &member_of(*it, "items");
    } else if (is_map_schema(*it)) {
      field.shape = api::Shape::kMap;
      value = &member_of(*it, "additionalProperties");
    }
    describe_value(*value, field);
    type.fields.push_back(std::move(field));
  }
  if (is_resource) add_resource_fields(type);
  const bool is_open = !schema.is_object() || schema.contains("additionalProperties") ||
                       member_of(schema, "x-kubernetes-preserve-unknown-fields") == true;
  if (is_open) type.other_fields = &field_of_any_value();
  return type;
}

// Lists and maps inside lists and maps become any value: the server's own validation checks them.
void CustomType::describe_value(const json& schema, api::Field& field) {
  if (member_of(schema, "type") == "object" && !is_map_schema(schema)) {
    field.type = &add_struct(schema, member_of(schema, "x-kubernetes-embedded-resource") == true);
    return;
  }
  field.scalar = scalar_of_schema(schema);
  for (const json& choice : member_of(schema, "enum")) {
    if (choice.is_string()) field.enum_values.push_back(choice.get<std::string>());
  }
}

}  // namespace kubeloop::simulator
