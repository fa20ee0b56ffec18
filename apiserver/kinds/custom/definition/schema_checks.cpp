// Checks the schema of a version: which keywords it may use where, its list and map types, and the form of its rules.
// Runs the checks of its structure, its defaults and its expressions in Kubernetes' order.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

#include "apiserver/kinds/custom/schema/checks.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::definition_checks {
namespace {

namespace field = api::field;
using api::FieldValue;

constexpr std::string_view kListType = "x-kubernetes-list-type", kMapType = "x-kubernetes-map-type";
constexpr std::string_view kListKeys = "x-kubernetes-list-map-keys", kRules = "x-kubernetes-validations";

bool has_line_breaks(std::string_view text) {
  return text.find_first_of("\n\r") != text.npos;
}

// The member `keyword` must be `wanted`. Returns whether it is.
bool require_value(const FieldValue& at, std::string_view keyword, std::string_view wanted, std::string_view why,
                   FieldErrors& errors) {
  const Json& value = member(*at.value, keyword);
  if (text_at(*at.value, keyword) == wanted) return true;
  errors.push_back(value.is_null() ? field::required(at.path(keyword), why)
                                   : field::invalid(at.path(keyword), value, why));
  return false;
}

void check_set_items(const FieldValue& items, FieldErrors& errors) {
  constexpr std::string_view kWhy = "must be atomic as item of a list with x-kubernetes-list-type=set";
  const auto& type = text_at(*items.value, "type");
  const Json& list_type = member(*items.value, kListType);  // Kubernetes shows this one in both errors
  if (type == "array" && !list_type.is_null() && list_type != "atomic") {
    errors.push_back(field::invalid(items.path(kListType), list_type, kWhy));
  }
  if (type == "object" && text_at(*items.value, kMapType) != "atomic") {
    errors.push_back(field::invalid(items.path(kMapType), list_type, kWhy));
  }
}

void check_key_names(const FieldValue& list, FieldErrors& errors) {
  constexpr std::size_t kEnoughKeyErrors = 20;  // each shows all keys
  const std::size_t limit = errors.size() + kEnoughKeyErrors;
  const Json& keys = member(*list.value, kListKeys);
  const Json& properties = member(member(*list.value, "items"), "properties");
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < keys.size() && errors.size() < limit; ++i) {
    const auto& key = keys[i].get_ref<const std::string&>();
    const auto& type = text_at(member(properties, key), "type");
    if (!properties.contains(key)) {
      errors.push_back(field::invalid(list.path(kListKeys), keys, "entries must all be names of item properties"));
    } else if (type == "array" || type == "object") {
      errors.push_back(field::invalid(list.path(fmt::format("items.properties[{}].type", key)), "object",
                                      "must be a scalar type if parent array's x-kubernetes-list-type is map"));
    }
    if (!seen.insert(key).second) {
      errors.push_back(field::invalid(list.path(kListKeys), keys, "must not contain duplicate entries"));
    }
  }
}

void check_keyed_list(const FieldValue& list, FieldErrors& errors) {
  const FieldValue items(list, "items");
  if (member(*list.value, kListKeys).empty()) {
    errors.push_back(field::required(list.path(kListKeys), "must not be empty if x-kubernetes-list-type is map"));
  }
  if (items.value->is_null()) {
    errors.push_back(field::required(items.path(), "must have a schema if x-kubernetes-list-type is map"));
  } else if (items.value->is_array()) {
    errors.push_back(invalid_struct(items.path(), "apiextensions/v1.JSONSchemaPropsOrArray", *items.value,
                                    "must only have a single schema if x-kubernetes-list-type is map"));
  } else if (text_at(*items.value, "type") != "object") {
    errors.push_back(field::invalid(items.path("type"), text_at(*items.value, "type"),
                                    "must be object if parent array's x-kubernetes-list-type is map"));
  } else {
    check_key_names(list, errors);
  }
}

// Every item of a list of type map has a value for each key.
void check_keys_have_values(const FieldValue& list, FieldErrors& errors) {
  const Json& items = member(*list.value, "items");
  std::set<std::string_view> required;
  for (const Json& name : member(items, "required")) required.insert(name.get_ref<const std::string&>());
  for (const Json& name : member(*list.value, kListKeys)) {
    const auto& key = name.get_ref<const std::string&>();
    const Json& schema = member(member(items, "properties"), key);
    if (schema.is_null() || errors.size() >= field::kEnoughErrors) continue;
    if (!required.contains(key) && !schema.contains("default")) {
      errors.push_back(field::required(
          list.path(fmt::format("items.properties[{}].default", key)),
          "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property"));
    }
    if (schema.contains("nullable")) {
      errors.push_back(field::forbidden(list.path(fmt::format("items.properties[{}].nullable", key)),
                                        "this property is in x-kubernetes-list-map-keys, so it cannot be nullable"));
    }
  }
}

void check_merge_types(const FieldValue& at, FieldErrors& errors) {
  const Json& schema = *at.value;
  if (const Json& map_type = member(schema, kMapType); !map_type.is_null()) {
    require_value(at, "type", "object", "must be object if x-kubernetes-map-type is specified", errors);
    if (map_type != "atomic" && map_type != "granular") {
      errors.push_back(field::not_supported(at.path(kMapType), map_type, {"atomic", "granular"}));
    }
  }
  const auto& list_type = text_at(schema, kListType);
  if (!member(schema, kListType).is_null()) {
    const bool is_list =
        require_value(at, "type", "array", "must be array if x-kubernetes-list-type is specified", errors);
    if (is_list && list_type == "set") check_set_items(FieldValue(at, "items"), errors);
    if (list_type != "atomic" && list_type != "set" && list_type != "map") {
      errors.push_back(field::not_supported(at.path(kListType), list_type, {"atomic", "set", "map"}));
    }
  }
  if (!member(schema, kListKeys).empty()) {
    require_value(at, kListType, "map", "must be map if x-kubernetes-list-map-keys is non-empty", errors);
  }
  if (list_type == "map") check_keyed_list(at, errors);
  if ((list_type == "map" || list_type == "set") && member(schema, "items").contains("nullable")) {
    errors.push_back(
        field::forbidden(at.path("items.nullable"), "cannot be nullable when x-kubernetes-list-type is " + list_type));
  }
  if (list_type == "map") check_keys_have_values(at, errors);
}

void check_rule_texts(const FieldValue& at, FieldErrors& errors) {
  const auto rule = trim(text_at(*at.value, "rule"), kGoSpaces);
  const auto& given = text_at(*at.value, "message");
  const auto message = trim(given, kGoSpaces);
  if (rule.empty()) {
    errors.push_back(field::required(at.path("rule"), "rule is not specified"));
  } else if (!given.empty() && message.empty()) {
    errors.push_back(field::invalid(at.path("message"), given, "must be non-empty if specified"));
  } else if (has_line_breaks(message)) {
    errors.push_back(field::invalid(at.path("message"), given, "must not contain line breaks"));
  } else if (has_line_breaks(rule) && message.empty()) {
    errors.push_back(field::required(at.path("message"), "message must be specified if rule contains line breaks"));
  }
  const auto& expression = text_at(*at.value, "messageExpression");
  if (!expression.empty() && trim(expression, kGoSpaces).empty()) {
    errors.push_back(field::required(at.path("messageExpression"), "messageExpression must be non-empty if specified"));
  }
  if (at.value->contains("reason")) {
    check_one_of(text_at(*at.value, "reason"),
                 {"FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"},
                 at.path("reason"), errors);
  }
}

void check_rule_path(const FieldValue& at, const Json& schema, FieldErrors& errors) {
  const auto& path = text_at(*at.value, "fieldPath");
  if (path.empty()) return;
  auto refuse = [&](std::string_view why) { errors.push_back(field::invalid(at.path("fieldPath"), path, why)); };
  if (trim(path, kGoSpaces).empty()) refuse("must be non-empty if specified");
  if (has_line_breaks(path)) refuse("must not contain line breaks");
  if (!find_field(path, schema, Brackets::kAllowed) && find_unsupported(schema).empty()) refuse("must be a valid path");
}

class KeywordChecker {
 public:
  // Where in an object a schema applies.
  struct Place {
    bool is_root = false;
    bool is_in_own_fields = false;  // apiVersion, kind or metadata of the object or of an embedded one
    std::string_view no_defaults;   // where it is, if defaults are forbidden there
  };

  void check(const FieldValue& at, Place place) {
    const Json& schema = *at.value;
    if (!schema.is_object()) return;
    check_supported(at, place);
    check_inner_schemas(at, place);
    if (member(schema, "x-kubernetes-preserve-unknown-fields") == false) {
      errors_.push_back(
          field::invalid(at.path("x-kubernetes-preserve-unknown-fields"), false, "must be true or undefined"));
    }
    check_merge_types(at, errors_);
    for_each_under(at, kRules, errors_, [&](const FieldValue& rule) {
      check_rule_texts(rule, errors_);
      check_rule_path(rule, schema, errors_);
    });
  }

  const FieldErrors& errors() const { return errors_; }

 private:
  void forbid(const FieldValue& at, std::string_view keyword, std::string_view why) {
    errors_.push_back(field::forbidden(at.path(keyword), why));
  }

  void check_supported(const FieldValue& at, const Place& place) {
    static const std::vector<std::string> kTypes{"array", "boolean", "integer", "number", "object", "string"};
    const Json& schema = *at.value;
    const auto& type = text_at(schema, "type");
    if (!type.empty() && std::ranges::find(kTypes, type) == kTypes.end()) {
      errors_.push_back(field::not_supported(at.path("type"), type, kTypes));
    }
    if (!place.no_defaults.empty() && schema.contains("default")) {
      forbid(at, "default", fmt::format("must not be set {}", place.no_defaults));
    }
    for (const char* keyword : {"id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref"}) {
      if (schema.contains(keyword)) forbid(at, keyword, fmt::format("{} is not supported", keyword));
    }
    if (type == "null") forbid(at, "type", "type cannot be set to null, use nullable as an alternative");
    if (member(schema, "items").is_array()) forbid(at, "items", "items must be a schema object and not an array");
    if (place.is_in_own_fields && schema.contains("x-kubernetes-embedded-resource")) {
      forbid(at, "x-kubernetes-embedded-resource", "must not be used inside of resource meta");
    }
    if (schema.contains("uniqueItems")) {
      forbid(at, "uniqueItems", "uniqueItems cannot be set to true since the runtime complexity becomes quadratic");
    }
    const Json& others = member(schema, "additionalProperties");
    if (!others.is_null() && others != true && schema.contains("properties")) {
      forbid(at, "additionalProperties", "additionalProperties and properties are mutual exclusive");
    }
  }

  void check_inner_schemas(const FieldValue& at, Place place) {
    const bool is_root = std::exchange(place.is_root, false);
    const bool is_object = is_root || at.value->contains("x-kubernetes-embedded-resource");
    Place in_map = place;
    if (place.is_in_own_fields) in_map.no_defaults = "inside additionalProperties applying to object metadata";
    check(FieldValue(at, "additionalProperties"), in_map);
    for_each_under(at, "properties", errors_, [&](const FieldValue& property) {
      const bool is_own = property.name == "metadata" || property.name == "kind" || property.name == "apiVersion";
      const std::string top_level = is_own ? concatenated({"in top-level ", property.name}) : "";
      Place inside = place;
      if (is_own && is_object) inside.is_in_own_fields = true;
      if (is_own && is_root) inside.no_defaults = top_level;
      check(property, inside);
    });
    auto check_inner = [&](const FieldValue& inner) { check(inner, place); };
    check_inner(FieldValue(at, "not"));
    for (const char* keyword : {"allOf", "oneOf", "anyOf", "definitions"})
      for_each_under(at, keyword, errors_, check_inner);
    check_inner(FieldValue(at, "items"));
    if (member(*at.value, "items").is_array()) for_each_under(at, "items", errors_, check_inner);
    for_each_under(at, "dependencies", errors_, check_inner);
  }

  FieldErrors errors_;
};

}  // namespace

// A write of the status is validated by the schema of `status` alone, so the root must not say anything about it.
void check_root_with_status(const Json& schema, const std::string& path, FieldErrors& errors) {
  static constexpr std::array<std::string_view, 22> kAllowed{"description",
                                                             "type",
                                                             "format",
                                                             "title",
                                                             "maximum",
                                                             "exclusiveMaximum",
                                                             "minimum",
                                                             "exclusiveMinimum",
                                                             "maxLength",
                                                             "minLength",
                                                             "pattern",
                                                             "maxItems",
                                                             "minItems",
                                                             "uniqueItems",
                                                             "multipleOf",
                                                             "required",
                                                             "items",
                                                             "properties",
                                                             "externalDocs",
                                                             "example",
                                                             "x-kubernetes-preserve-unknown-fields",
                                                             "x-kubernetes-validations"};
  constexpr std::string_view kType = "apiextensions/v1.JSONSchemaProps";
  for (const api::Field& keyword : api::Schema::builtin().find_type(kType)->fields) {
    const Json& value = member(schema, keyword.name);
    if (!schema.contains(keyword.name)) continue;
    if (keyword.name == "type" && value != "object") {
      return errors.push_back(field::invalid(
          path + ".type", value,
          R"(only "object" is allowed as the type at the root of the schema if the status subresource is enabled)"));
    }
    if (std::ranges::find(kAllowed, keyword.name) != kAllowed.end()) continue;
    Json shown = schema;
    if (value.is_null()) shown[keyword.name] = Json::object();  // the decoder has made null of an empty map
    return errors.push_back(invalid_struct(
        path, kType, shown,
        "only [Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength "
        "Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example "
        "XPreserveUnknownFields XValidations] fields are allowed at the root of the schema if the status subresource "
        "is enabled"));
  }
}

void check_schema(const Json& schema, const Json* old_spec, const std::string& path, FieldErrors& errors) {
  const std::size_t before = errors.size();
  FieldValue root(schema);
  root.name = path;
  if (schema.contains("nullable"))
    errors.push_back(field::forbidden(root.path("nullable"), "nullable cannot be true at the root"));
  const auto unsupported = find_unsupported(schema);
  FieldErrors faults;
  if (unsupported.empty()) faults = check_structure(root);
  if (unsupported.empty() && faults.empty()) check_schema_defaults(schema, path, faults);
  errors.insert(errors.end(), faults.begin(), faults.end());

  KeywordChecker keywords;
  KeywordChecker::Place top;
  top.is_root = true;
  keywords.check(root, top);
  errors.insert(errors.end(), keywords.errors().begin(), keywords.errors().end());
  if (!unsupported.empty()) {
    // The errors above say it better, if there are any.
    if (errors.size() == before) errors.push_back(field::invalid(path, "", unsupported));
  } else if (faults.empty()) {
    check_schema_rules(schema, old_spec, path, errors);
  }
}

}  // namespace kubeloop::apiserver::definition_checks
