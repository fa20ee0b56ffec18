// Checks that a schema is structural: every value has a type outside of allOf, anyOf, oneOf and not, and these
// junctors only restrict values.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/custom/schema/checks.hpp"
#include "libs/cel/pattern.hpp"

namespace kubeloop::apiserver::definition_checks {
namespace {

namespace field = api::field;
using api::FieldValue;

bool is_int_or_string_choice(const Json& any_of) {
  static const Json kChoice = Json::parse(R"([{"type":"integer"},{"type":"string"}])");
  return any_of == kChoice;
}

// Whether the schema of the object's own metadata says more than what its name and generateName must be.
bool restricts_metadata(const Json& metadata) {
  for (const auto& [keyword, value] : metadata.items()) {
    if (keyword == "type" || keyword == "default" || keyword == "example" || keyword == "externalDocs") continue;
    if (keyword != "properties" || value.size() != value.count("name") + value.count("generateName")) return true;
  }
  return false;
}

class StructureChecker {
 public:
  FieldErrors run(const FieldValue& root) {
    check_value(root, Level::kRoot);
    check_junctors_covered(root, root);
    auto text = [](const StatusCause& cause) { return cause.field + ": " + cause.message; };
    std::ranges::sort(errors_, {}, text);
    return std::move(errors_);
  }

 private:
  enum class Level { kRoot, kItem, kField };

  void check_value(const FieldValue& at, Level level) {
    const Json& schema = *at.value;
    if (!schema.is_object()) return;
    const FieldValue items(at, "items"), others(at, "additionalProperties");
    if (text_at(schema, "type") == "array" && items.value->is_null()) {
      errors_.push_back(field::required(items.path(), "must be specified"));
    }
    check_value(items, Level::kItem);
    for_each_under(at, "properties", errors_, [&](const FieldValue& inner) { check_value(inner, Level::kField); });
    if (level == Level::kRoot && !others.value->is_null()) {
      errors_.push_back(field::forbidden(others.path(), "must not be used at the root"));
    }
    check_value(others, Level::kField);
    for (const char* keyword : {"x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource"}) {
      if (!schema.contains("x-kubernetes-int-or-string") || !schema.contains(keyword)) continue;
      errors_.push_back(field::invalid(at.path(keyword), true, "must be false if x-kubernetes-int-or-string is true"));
    }
    check_restrictions(at, Place::kOutside);
    check_type(at, level);
    if (schema.contains("x-kubernetes-embedded-resource")) check_embedded(at);
    if (level == Level::kRoot || schema.contains("x-kubernetes-embedded-resource")) check_own_fields(at, level);
  }

  void check_type(const FieldValue& at, Level level) {
    const Json& schema = *at.value;
    const auto& type = text_at(schema, "type");
    const bool may_be_empty =
        schema.contains("x-kubernetes-int-or-string") || schema.contains("x-kubernetes-preserve-unknown-fields");
    if (schema.contains("x-kubernetes-embedded-resource") && type != "object") {
      constexpr std::string_view kWhy = "must be object if x-kubernetes-embedded-resource is true";
      errors_.push_back(type.empty() ? field::required(at.path("type"), kWhy)
                                     : field::invalid(at.path("type"), type, kWhy));
    } else if (type.empty() && !may_be_empty) {
      std::string_view why = "must not be empty for specified object fields";
      if (level == Level::kRoot) why = "must not be empty at the root";
      if (level == Level::kItem) why = "must not be empty for specified array items";
      errors_.push_back(field::required(at.path("type"), why));
    }
    if (level == Level::kRoot && !type.empty() && type != "object") {
      errors_.push_back(field::invalid(at.path("type"), type, "must be object at the root"));
    }
  }

  void check_embedded(const FieldValue& at) {
    if (at.value->contains("additionalProperties")) {
      errors_.push_back(field::forbidden(at.path("additionalProperties"),
                                         "must not be used if x-kubernetes-embedded-resource is set"));
    }
    if (at.value->contains("x-kubernetes-preserve-unknown-fields") || at.value->contains("properties")) return;
    errors_.push_back(field::required(
        at.path("properties"),
        "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"));
  }

  // The fields that every Kubernetes object has.
  void check_own_fields(const FieldValue& at, Level level) {
    const Json& properties = member(*at.value, "properties");
    for (const std::string_view name : {"kind", "apiVersion", "metadata"}) {
      const std::string wanted = name == "metadata" ? "object" : "string";
      const Json& schema = member(properties, name);
      if (schema.is_null() || text_at(schema, "type") == wanted) continue;
      errors_.push_back(field::invalid(at.path(fmt::format("properties[{}].type", name)), text_at(schema, "type"),
                                       "must be " + wanted));
    }
    if (level != Level::kRoot || !restricts_metadata(member(properties, "metadata"))) return;
    errors_.push_back(field::forbidden(
        at.path("properties[metadata]"),
        "must not specify anything other than name and generateName, but metadata is implicitly specified"));
  }

  // "integer or string" may be spelt out with types in anyOf, also in the first entry of allOf.
  enum class Place { kOutside, kFirstOfAll, kInside };

  void check_restrictions(const FieldValue& at, Place place) {
    auto check_inside = [&](const FieldValue& inner) { check_in_junctor(inner, Place::kInside); };
    if (place == Place::kInside || !is_int_or_string_choice(member(*at.value, "anyOf"))) {
      for_each_under(at, "anyOf", errors_, check_inside);
    }
    for_each_under(at, "allOf", errors_, [&](const FieldValue& inner) {
      check_in_junctor(inner, place == Place::kOutside && inner.index == 0 ? Place::kFirstOfAll : Place::kInside);
    });
    for_each_under(at, "oneOf", errors_, check_inside);
    check_inside(FieldValue(at, "not"));
    const auto& pattern = text_at(*at.value, "pattern");
    if (pattern.empty()) return;
    if (const auto compiled = cel::Pattern::compile(pattern); !compiled) {
      errors_.push_back(field::invalid(at.path("pattern"), pattern,
                                       "must be a valid regular expression, but isn't: " + compiled.error()));
    }
  }

  void check_in_junctor(const FieldValue& at, Place place) {
    static constexpr std::pair<const char*, const char*> kForbidden[] = {
        {"type", "empty"},
        {"default", "undefined"},
        {"title", "empty"},
        {"description", "empty"},
        {"nullable", "false"},
        {"x-kubernetes-preserve-unknown-fields", "false"},
        {"x-kubernetes-embedded-resource", "false"},
        {"x-kubernetes-int-or-string", "false"},
        {"x-kubernetes-list-map-keys", "empty"},
        {"x-kubernetes-list-type", "undefined"},
        {"x-kubernetes-map-type", "undefined"},
        {"x-kubernetes-validations", "empty"}};
    const Json& schema = *at.value;
    if (!schema.is_object()) return;
    check_restrictions(at, place);
    check_in_junctor(FieldValue(at, "items"), Place::kInside);
    for_each_under(at, "properties", errors_,
                   [&](const FieldValue& inner) { check_in_junctor(inner, Place::kInside); });
    for (const auto& [keyword, wanted] : kForbidden) {
      if (!schema.contains(keyword)) continue;
      errors_.push_back(field::forbidden(at.path(keyword), fmt::format("must be {} to be structural", wanted)));
    }
    if (schema.contains("additionalProperties") && schema["additionalProperties"] != false) {
      errors_.push_back(field::forbidden(at.path("additionalProperties"), "must be undefined to be structural"));
    }
    if (member(schema, "properties").contains("metadata")) {
      errors_.push_back(field::forbidden(at.path("properties[metadata]"), "must not be specified in a nested context"));
    }
  }

  // What the junctors of `at` restrict must be specified in `outside`. Kubernetes checks this only from the root.
  void check_junctors_covered(const FieldValue& at, const FieldValue& outside) {
    check_covered(FieldValue(at, "not"), outside);
    for (const char* keyword : {"allOf", "anyOf", "oneOf"}) {
      for_each_under(at, keyword, errors_, [&](const FieldValue& inner) { check_covered(inner, outside); });
    }
  }

  void check_covered(const FieldValue& at, const FieldValue& outside) {
    if (at.value->is_null()) return;
    if (outside.value->is_null()) {
      return errors_.push_back(field::required(outside.path(), "because it is defined in " + at.path()));
    }
    check_junctors_covered(at, outside);
    check_covered(FieldValue(at, "items"), FieldValue(outside, "items"));
    const FieldValue properties(outside, "properties");
    for_each_under(at, "properties", errors_, [&](const FieldValue& inner) {
      FieldValue counterpart(properties, inner.name);
      counterpart.index = FieldValue::kMapKey;
      check_covered(inner, counterpart);
    });
  }

  FieldErrors errors_;
};

std::string find_unsupported_keyword(const Json& schema) {
  for (const std::string_view keyword :
       {"id", "$schema", "$ref", "patternProperties", "dependencies", "additionalItems", "definitions"}) {
    const Json& value = member(schema, keyword);
    if (value.empty() || value == "") continue;
    return fmt::format("OpenAPIV3Schema '{}' is not supported", keyword == "$schema" ? "schema" : keyword);
  }
  if (member(schema, "x-kubernetes-preserve-unknown-fields") == false) {
    return "internal error: 'x-kubernetes-preserve-unknown-fields' must be true or undefined";
  }
  return member(schema, "items").is_array() ? "OpenAPIV3Schema 'items' must be a schema, but is an array" : "";
}

}  // namespace

std::string find_unsupported(const Json& schema) {
  std::string why;
  for_each_schema(schema, [&why](const Json& inner) {
    if (why.empty()) why = find_unsupported_keyword(inner);
  });
  return why;
}

FieldErrors check_structure(const FieldValue& root) {
  return StructureChecker().run(root);
}

}  // namespace kubeloop::apiserver::definition_checks
