// Tests the schemas of custom kinds where recordings do not reach: properties of random schemas and objects, and the
// limits of the work.
#include <doctest/doctest.h>

#include "apiserver/kinds/custom/schema/cel_types.hpp"
#include "apiserver/kinds/custom/schema/limits.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/field_error.hpp"
#include "tests/apiserver/random_schemas.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::apiserver {
namespace custom_schemas {
namespace {

using api::member_of;
using nlohmann::json;
using Texts = std::vector<std::string>;

json with_spec(const json& spec) {
  return {{"type", "object"}, {"properties", {{"spec", spec}}}};
}

Texts validation_errors(const json& schema, const json& object, const json* old = nullptr,
                        Structural::Part part = Structural::Part::kWhole) {
  std::vector<StatusCause> errors;
  Texts warnings;
  Structural(schema).validate(object, old, part, errors, warnings);
  Texts texts;
  for (const StatusCause& error : errors) texts.push_back(error.field + ": " + error.message);
  return texts;
}

// What pruning must leave of a value of random_custom_object(), written from the documentation of Kubernetes.
json expected_after_pruning(const json& schema, json value, bool is_resource) {
  const bool keeps_unknown = schema.contains("x-kubernetes-preserve-unknown-fields");
  if (keeps_unknown && !schema.contains("type")) return value;
  if (value.is_array()) {
    for (json& item : value) item = expected_after_pruning(member_of(schema, "items"), item, false);
  }
  if (!value.is_object()) return value;
  is_resource |= schema.contains("x-kubernetes-embedded-resource");
  json kept = json::object();
  for (const auto& [name, inner] : value.items()) {
    const json& child = schema.contains("properties") ? member_of(schema["properties"], name)
                                                      : member_of(schema, "additionalProperties");
    if (child.is_null()) {
      if (keeps_unknown || (is_resource && structural::is_resource_member(name))) kept[name] = inner;
    } else if (!inner.is_null() || child.contains("nullable") || child.contains("default")) {
      kept[name] = expected_after_pruning(child, inner, false);
    }
  }
  return kept;
}

bool lacks_a_default(const json& schema, const json& value) {
  if (value.is_null()) return schema.contains("default") && !schema.contains("nullable");
  for (const auto& [name, child] : member_of(schema, "properties").items()) {
    if (!value.is_object()) break;
    if (value.contains(name) ? lacks_a_default(child, value[name]) : child.contains("default")) return true;
  }
  const json& element = member_of(schema, value.is_array() ? "items" : "additionalProperties");
  return value.is_structured() &&
         std::any_of(value.begin(), value.end(), [&](const json& inner) { return lacks_a_default(element, inner); });
}

TEST_CASE("pruning keeps exactly the known members, and then defaults leave no gap and need no pruning") {
  std::size_t with_unknown = 0;
  std::size_t with_defaults = 0;
  const std::uint64_t seeds = seed_count(300, 20'000);
  for (std::uint64_t seed = 0; seed < seeds; ++seed) {
    Rng rng(seed);
    const json schema = random_schema(rng);
    const json sent = random_custom_object(schema, rng);
    INFO("seed ", seed, ": ", schema.dump(), " ", sent.dump());
    REQUIRE(find_broken_property(schema, sent, random_custom_object(schema, rng)) == "");
    const Structural structural(schema);
    json object = sent;
    Texts unknown;
    REQUIRE(structural.prune(object, &unknown));
    REQUIRE(object == expected_after_pruning(schema, sent, true));
    REQUIRE(std::ranges::is_sorted(unknown));
    with_unknown += unknown.empty() ? 0 : 1;
    with_defaults += lacks_a_default(schema, object) ? 1 : 0;
    structural.apply_defaults(object);
    REQUIRE_FALSE(lacks_a_default(schema, object));
    json again = object;
    REQUIRE(structural.prune(again, nullptr));
    REQUIRE(again == object);
  }
  CHECK(with_unknown >= seeds / 10);
  CHECK(with_defaults >= seeds / 10);
}

TEST_CASE("malformed metadata of an embedded resource fails a request, and is dropped from a stored object") {
  const Structural structural(with_spec({{"type", "object"}, {"x-kubernetes-embedded-resource", true}}));
  json object = json::parse(R"({"spec": {"kind": "Pod", "metadata": {"name": "a", "labels": 1}}})");
  json sent = object;
  Texts unknown;
  const auto pruned = structural.prune(sent, &unknown);
  REQUIRE_FALSE(pruned);
  CHECK(pruned.error().message().starts_with(R"(spec.metadata: Invalid value: {"labels":1,"name":"a"}: json: cannot)"));
  object["spec"]["apiVersion"] = 1;
  REQUIRE(structural.prune(object, nullptr));
  CHECK(object.dump() == R"({"spec":{"kind":"Pod","metadata":{"name":"a"}}})");
}

TEST_CASE("a write to the status checks only its keywords, and their messages name paths from there") {
  const json schema = json::parse(R"({"type": "object", "required": ["spec"], "properties": {"status": {
      "type": "object", "properties": {"a": {"type": "integer", "minimum": 1}, "b": {"type": "integer", "minimum": 1}}
      }}})");
  const json old = {{"status", {{"a", 1}, {"b", 0}}}};
  CHECK(validation_errors(schema, {{"status", {{"a", 0}, {"b", 0}}}}, &old, Structural::Part::kStatus) ==
        Texts{"status.a: Invalid value: 0: a in body should be greater than or equal to 1"});
}

TEST_CASE("alternatives that multiply the work on a long list end with one error") {
  const json alternatives(2000, json{{"items", {{"pattern", "^a"}}}});
  const json schema = with_spec({{"type", "array"}, {"items", {{"type", "string"}}}, {"allOf", alternatives}});
  CHECK(Structural(schema).has_rules());
  CHECK(validation_errors(schema, {{"spec", json(3, json("a"))}}).empty());
  const json long_texts(100, json(std::string(1000, 'a')));
  CHECK(validation_errors(schema, {{"spec", long_texts}}) ==
        Texts{"<nil>: Too many: checking it against its schema takes more than 10000000 steps"});
}

TEST_CASE("nested alternatives that all fail are not tried again and again") {
  json nested = {{"minimum", 5}};
  for (int depth = 0; depth < 45; ++depth) nested = {{"anyOf", {nested, {{"maximum", 0}}}}};
  nested["type"] = "integer";
  CHECK(validation_errors(with_spec(nested), {{"spec", 1}}) ==
        Texts{R"(<nil>: Invalid value: "": "spec" must validate at least one schema (anyOf))",
              "spec: Invalid value: 1: spec in body should be greater than or equal to 5"});
}

TEST_CASE("defaults stop when the object is too large to be stored") {
  const json item = {{"type", "string"}, {"default", std::string(100'000, 'a')}};
  json object = {{"spec", json(50'000, json())}};
  Structural(with_spec({{"type", "array"}, {"items", item}})).apply_defaults(object);
  const std::size_t bytes = api::json_text(object).size();
  CHECK(bytes > structural::kMaxDefaultedBytes);
  CHECK(bytes < 2 * structural::kMaxDefaultedBytes);
}

TEST_CASE("a duplicate is found in a long set, and errors and unknown fields are limited in number and size") {
  json numbers = json::array();
  for (int i = 0; i < 20'000; ++i) numbers.push_back(i % 19'999);
  const json set = {{"type", "array"}, {"items", {{"type", "integer"}}}, {"x-kubernetes-list-type", "set"}};
  CHECK(validation_errors(with_spec(set), {{"spec", numbers}}) == Texts{"spec[19999]: Duplicate value: 0"});

  const json strings = {{"type", "array"}, {"items", {{"type", "string"}}}};
  CHECK(validation_errors(with_spec(strings), {{"spec", numbers}}).size() == api::field::kEnoughErrors);

  const json map = with_spec({{"type", "object"}, {"additionalProperties", strings}});
  json object = {{"spec", {{std::string(300'000, 'k'), json(2000, json{{"stray", 1}})}}}};
  CHECK(validation_errors(map, object).size() == 2);
  Texts unknown;
  REQUIRE(Structural(map).prune(object, &unknown));
  CHECK(unknown.size() == 4);
  CHECK(object["spec"].front().back().empty());
}

TEST_CASE("the type of a resource has its standard members, and no field without a type") {
  const json spec = json::parse(R"({"type": "object", "properties": {
      "any": {"x-kubernetes-preserve-unknown-fields": true},
      "names": {"type": "array", "maxItems": 3, "items": {"type": "string", "maxLength": 5}}}})");
  const cel::TypePtr type = structural::cel_type_of_resource(with_spec(spec), "Widget");
  REQUIRE(type->fields.size() == 4);
  CHECK(type->find_field("metadata")->type->find_field("generateName") != nullptr);
  const cel::Type& of_spec = *type->find_field("spec")->type;
  CHECK(of_spec.name == "Widget.spec");
  REQUIRE(of_spec.fields.size() == 1);
  CHECK(of_spec.fields[0].type->max_size == 3);
  CHECK(of_spec.fields[0].type->element->max_size == 20);
}

}  // namespace
}  // namespace custom_schemas
}  // namespace kubeloop::apiserver
