// Values from JSON. Source: UnstructuredToVal of k8s.io/apiserver/pkg/cel/common.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/cel/string_formats.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

using nlohmann::json;

// Kubernetes reads a whole number beyond int64 as a double.
bool is_json_int(const json& value) {
  return value.is_number_integer() && (!value.is_number_unsigned() || value.get<std::uint64_t>() <= INT64_MAX);
}

Value dynamic_value(const json& value) {
  if (value.is_string()) return Value::borrowed_string(value.get_ref<const std::string&>());
  if (value.is_object()) return Representation::of_json(Kind::kMap, value, nullptr);
  if (value.is_array()) return Representation::of_json(Kind::kList, value, nullptr);
  if (value.is_boolean()) return Value::boolean(value.get<bool>());
  if (is_json_int(value)) return Value::integer(value.get<std::int64_t>());
  if (value.is_number()) return Value::real(value.get<double>());
  return {};
}

Value wrong_json(std::string_view expected, const json& value) {
  std::string_view found = "float64";
  if (value.is_string()) found = "string";
  if (value.is_object()) found = "map[string]interface {}";
  if (value.is_array()) found = "[]interface {}";
  if (value.is_boolean()) found = "bool";
  if (is_json_int(value)) found = "int64";
  return Value::error(fmt::format("invalid data, expected {}, got {}", expected, found));
}

Value formatted_value(const std::string& text, const Type& type) {
  const auto invalid = [&](std::string_view what, std::string_view why) {
    return Value::error(fmt::format("Invalid {} {}: {}", what, text, why));
  };
  if (type.kind == Kind::kBytes) {
    auto bytes = parse_format_bytes(text);
    return bytes ? Value::bytes(std::move(*bytes)) : invalid("byte formatted string", bytes.error());
  }
  if (type.kind == Kind::kDuration) {
    const auto duration = parse_format_duration(text);
    return duration ? Value::duration(*duration) : invalid("duration", duration.error());
  }
  const auto time = type.is_date ? parse_date(text) : parse_date_time(text);
  if (time) return Value::timestamp(*time);
  return invalid(type.is_date ? "date formatted string" : "date-time formatted string", time.error());
}

}  // namespace

Value Value::from_json(const json& value) {
  return dynamic_value(value);
}

Value Value::from_json(const json& value, const Type& type) {
  if (type.kind == Kind::kDyn && !type.is_int_or_string) return dynamic_value(value);
  if (type.kind == Kind::kOptional) return optional(from_json(value, *type.element));
  if (value.is_null()) {
    if (type.is_nullable || type.kind == Kind::kNull) return {};
    return error("invalid data, got null for schema with nullable=false");
  }
  switch (type.kind) {
    case Kind::kDyn:
      if (value.is_string() || is_json_int(value)) return dynamic_value(value);
      return error("invalid data, expected XIntOrString value to be either a string or integer");
    case Kind::kObject:
    case Kind::kMap:
      if (value.is_object()) return Representation::of_json(Kind::kMap, value, &type);
      return error("invalid data, expected a map for the provided schema with type=object");
    case Kind::kList:
      if (value.is_array()) return Representation::of_json(Kind::kList, value, &type);
      return error("invalid data, expected an array for the provided schema with type=array");
    case Kind::kString:
      return value.is_string() ? dynamic_value(value) : wrong_json("string", value);
    case Kind::kBytes:
    case Kind::kDuration:
    case Kind::kTimestamp:
      if (!value.is_string()) return wrong_json("string", value);
      return formatted_value(value.get_ref<const std::string&>(), type);
    case Kind::kDouble:
      return value.is_number() ? real(value.get<double>()) : wrong_json("float", value);
    case Kind::kInt:
      return is_json_int(value) ? integer(value.get<std::int64_t>()) : wrong_json("int", value);
    case Kind::kUint:
      return value.is_number_unsigned() ? unsigned_integer(value.get<std::uint64_t>()) : wrong_json("uint", value);
    case Kind::kBool:
      return value.is_boolean() ? boolean(value.get<bool>()) : wrong_json("bool", value);
    default:
      return wrong_json(type.text(), value);
  }
}

Value json_value(const json& value, const Type* type) {
  return type ? Value::from_json(value, *type) : dynamic_value(value);
}

std::optional<Value> json_member(const json& object, const Type* type, const std::string& name) {
  const auto& members = object.get_ref<const json::object_t&>();
  const auto found = members.find(name);
  if (found == members.end()) return std::nullopt;
  if (!type) return dynamic_value(found->second);
  if (type->kind == Kind::kMap) return Value::from_json(found->second, *type->element);
  const ObjectField* field = type->find_field(name);
  if (!field || found->second.is_null()) return std::nullopt;
  return Value::from_json(found->second, *field->type);
}

}  // namespace kubeloop::cel
