// Implements random_schemas.hpp.
#include "tests/apiserver/random_schemas.hpp"

#include <algorithm>

#include "apiserver/kinds/custom/schema/limits.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "tests/fuzz/random_changes.hpp"

namespace kubeloop::apiserver {
namespace random_schemas {
namespace {

using api::member_of;
using fuzz::once_in;
using fuzz::pick;
using nlohmann::json;

// For each sort of schema: what it always has, keywords that it may have, rules, and values.
const json& sorts_of_schemas() {
  static const json kSorts = json::parse(R"json([
    {"base": {"type": "string"},
     "keywords": [{"maxLength": 2}, {"minLength": 1}, {"pattern": "^a+$"}, {"enum": ["a", "b"]}, {"format": "date"},
                  {"format": "duration"}, {"format": "byte"}, {"anyOf": [{"format": "ipv4"}, {"maxLength": 1}]},
                  {"not": {"enum": ["b"]}}],
     "rules": ["self != 'a'", "size(self) < 3", "self == oldSelf", "string(self).matches('^[ab]*$')"],
     "values": ["", "a", "b", "aaa", "é", "2026-02-30", "2026-01-31", "1h", "192.0.2.1"]},
    {"base": {"type": "integer"},
     "keywords": [{"minimum": 1}, {"maximum": 1e30}, {"multipleOf": 2}, {"multipleOf": 0.5}, {"enum": [1, 2]},
                  {"oneOf": [{"minimum": 2}, {"maximum": 2}]}, {"allOf": [{"minimum": 0}, {"multipleOf": 3}]}],
     "rules": ["self > 0", "self >= oldSelf", "10 / self > 1", "self + 1 > self"],
     "values": [0, 1, 2, 3, -1, 2.0, 9223372036854775807, 9223372036854775808]},
    {"base": {"type": "number"},
     "keywords": [{"minimum": 0, "exclusiveMinimum": true}, {"maximum": 1.5}, {"multipleOf": 0.1}, {"enum": [1.5, 2]}],
     "rules": ["self < 2.0", "int(self) > 0"], "values": [0, 0.3, 1.5, 2.5, -1e300, 1e-7]},
    {"base": {"type": "boolean"}, "keywords": [{"enum": [true]}], "rules": ["self"], "values": [true, false]},
    {"base": {"x-kubernetes-int-or-string": true}, "keywords": [{"pattern": "%$"}, {"minimum": 1}],
     "rules": ["type(self) == int", "self > 0"], "values": [0, 5, "5%", "a"]},
    {"base": {"x-kubernetes-preserve-unknown-fields": true}, "keywords": [{"nullable": true}], "rules": ["true"],
     "values": [1, "a", {"x": {"y": null}}, [{"x": 1}]]},
    {"base": {"type": "array"},
     "keywords": [{"maxItems": 2}, {"minItems": 1}, {"x-kubernetes-list-type": "set"},
                  {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["a"]},
                  {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["a", "b"]}],
     "rules": ["size(self) < 3", "self == oldSelf", "self.all(x, x in self)", "size(self + oldSelf) > 1"]},
    {"base": {"type": "object", "additionalProperties": {}}, "keywords": [{"maxProperties": 1}, {"minProperties": 1}],
     "rules": ["'a' in self", "self.all(k, k in oldSelf)"]},
    {"base": {"type": "object", "properties": {}},
     "keywords": [{"required": ["a"]}, {"x-kubernetes-preserve-unknown-fields": true},
                  {"x-kubernetes-embedded-resource": true}, {"oneOf": [{"required": ["a"]}, {"required": ["b"]}]}],
     "rules": ["has(self.a)", "self == oldSelf", "self.a == self.a", "self.?c__dash__d.hasValue()"]}])json");
  return kSorts;
}

constexpr std::size_t kSortsWithoutChildren = 6;
constexpr int kRandomSchemaDepth = 4;
constexpr const char* kMemberNames[] = {"a", "b", "c-d", "namespace", "status"};

json draw_value(const json& schema, bool has_noise, Rng& rng) {
  const json& sorts = sorts_of_schemas();
  if (has_noise && once_in(12, rng)) return nullptr;
  if (has_noise && once_in(30, rng)) return pick(sorts[rng.below(kSortsWithoutChildren)]["values"], rng);
  if (schema.contains("items")) {
    json items = json::array();
    for (auto n = rng.below(4); n > 0; --n) items.push_back(draw_value(schema["items"], has_noise, rng));
    return items;
  }
  if (member_of(schema, "type") != "object") {
    return pick(sorts[schema["description"].get<std::string>().size()]["values"], rng);
  }
  json members = json::object();
  for (const char* name : kMemberNames) {
    const json& inner =
        schema.contains("properties") ? member_of(schema["properties"], name) : schema["additionalProperties"];
    if (!inner.is_null() && !once_in(3, rng)) members[name] = draw_value(inner, has_noise, rng);
  }
  if (has_noise && schema.contains("properties") && once_in(3, rng)) members["stray"] = {{"inner", 1}};
  if (schema.contains("x-kubernetes-embedded-resource")) {
    members.update({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", {{"name", "p"}}}});
  }
  return members;
}

json draw_schema(std::size_t sort_index, int depth, Rng& rng) {
  const json& sort = sorts_of_schemas()[sort_index];
  auto child = [&] {
    const bool is_leaf = depth == kRandomSchemaDepth || once_in(3, rng);
    return draw_schema(rng.below(is_leaf ? kSortsWithoutChildren : sorts_of_schemas().size()), depth + 1, rng);
  };
  json schema = sort["base"];
  schema["description"] = std::string(sort_index, '.');  // tells draw_value() the sort
  if (member_of(schema, "type") == "array") schema["items"] = child();
  if (schema.contains("additionalProperties")) schema["additionalProperties"] = child();
  for (const char* name : kMemberNames) {
    if (schema.contains("properties") && !once_in(4, rng)) schema["properties"][name] = child();
  }
  if (depth == 0) return schema;
  while (once_in(3, rng)) schema.update(pick(sort["keywords"], rng));
  if (once_in(5, rng)) schema["nullable"] = true;
  if (once_in(4, rng)) schema["default"] = draw_value(schema, false, rng);
  while (once_in(5, rng)) {
    json rule = {{"rule", pick(sort["rules"], rng)}};
    if (once_in(4, rng)) rule["messageExpression"] = "'is %s'.format([self])";
    if (once_in(8, rng)) rule["fieldPath"] = ".a['b']";
    if (once_in(8, rng)) rule["optionalOldSelf"] = true;
    schema["x-kubernetes-validations"].push_back(std::move(rule));
  }
  return schema;
}

// Whether `whole` has every member and item of `part` that is not null.
bool is_contained(const json& part, const json& whole) {
  if (part.is_object() && whole.is_object()) {
    return std::ranges::all_of(part.get_ref<const json::object_t&>(), [&](const auto& member) {
      return whole.contains(member.first) && is_contained(member.second, whole[member.first]);
    });
  }
  if (part.is_array() && whole.is_array()) {
    return std::equal(part.begin(), part.end(), whole.begin(), whole.end(), is_contained);
  }
  return part.is_null() || part == whole;
}

std::size_t count_errors(const Structural& structural, const json& object, const json* old, Structural::Part part) {
  std::vector<StatusCause> errors;
  std::vector<std::string> warnings;
  structural.validate(object, old, part, errors, warnings);
  return errors.size();
}

}  // namespace
}  // namespace random_schemas

nlohmann::json random_schema(Rng& rng) {
  return random_schemas::draw_schema(random_schemas::sorts_of_schemas().size() - 1, 0, rng);
}

nlohmann::json random_custom_object(const nlohmann::json& schema, Rng& rng) {
  nlohmann::json object;
  while (!object.is_object()) object = random_schemas::draw_value(schema, true, rng);
  object.update({{"apiVersion", "example.com/v1"}, {"kind", "Widget"}, {"metadata", {{"name", "w"}}}});
  return object;
}

std::string find_broken_property(const nlohmann::json& schema, const nlohmann::json& object,
                                 const nlohmann::json& other) {
  using random_schemas::count_errors;
  const Structural structural(schema);
  nlohmann::json stored = object;
  if (!structural.prune(stored, nullptr)) return "pruning a stored object fails";
  nlohmann::json pruned = object;
  std::vector<std::string> unknown;
  if (!structural.prune(pruned, &unknown)) return "";
  if (pruned != stored) return "a request is pruned differently from a stored object";
  for (const char* name : {"apiVersion", "kind"}) {
    if (api::member_of(pruned, name) != api::member_of(object, name)) return "pruning changes the object's type";
  }

  nlohmann::json completed = pruned;
  structural.apply_defaults(completed);
  if (!random_schemas::is_contained(pruned, completed)) return "a default replaces a value";
  if (api::json_text(completed).size() < structural::kMaxDefaultedBytes / 2) {
    nlohmann::json again = completed;
    structural.apply_defaults(again);
    if (again != completed) return "applying defaults twice adds more";
  }

  unknown.clear();
  if (!structural.prune(pruned, &unknown) || !unknown.empty()) return "a pruned object has unknown fields";

  const std::size_t on_creation = count_errors(structural, completed, nullptr, Structural::Part::kWhole);
  const std::size_t on_update = count_errors(structural, completed, &other, Structural::Part::kWhole);
  const std::size_t unchanged = count_errors(structural, completed, &completed, Structural::Part::kWhole);
  const std::size_t of_status = count_errors(structural, completed, &other, Structural::Part::kStatus);
  if (!structural.has_rules() && std::max({on_update, unchanged, of_status}) > on_creation) {
    return "without rules, an update has more errors than a creation";
  }
  return "";
}

}  // namespace kubeloop::apiserver
