// Filters custom objects by the table of kept fields, and their schemas by a table of keywords.
#include "features/scheduling/import/custom_content.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "features/scheduling/import/kept_fields.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

json with_only_members(const json& object, std::initializer_list<const char*> names) {
  json kept = json::object();
  for (const char* name : names) {
    if (object.contains(name)) kept[name] = object[name];
  }
  return kept;
}

std::string defined_kind(const json& definition) {
  const json& spec = member_of(definition, "spec");
  return api::text_at(member_of(spec, "names"), "kind") + "." + api::text_at(spec, "group");
}

// What a scheduler needs to write its objects: types, the keys of lists, and defaults. Rules of validation go, because
// they may demand a field that is not imported. Such a field accepts anything.
json structure_of_schema(const json& schema, const KeptFields* wanted) {
  if (schema.is_boolean()) return schema;
  if (wanted == nullptr) return {{"x-kubernetes-preserve-unknown-fields", true}};
  json kept = with_only_members(
      schema, {"type", "format", "nullable", "default", "x-kubernetes-map-type", "x-kubernetes-int-or-string",
               "x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource"});
  if (kept.contains("default")) wanted->prune(kept["default"]);
  const auto is_wanted = [wanted](const json& name) {
    return name.is_string() && wanted->find(name.get_ref<const std::string&>()) != nullptr;
  };
  if (std::ranges::all_of(member_of(schema, "x-kubernetes-list-map-keys"), is_wanted))
    kept.update(with_only_members(schema, {"x-kubernetes-list-type", "x-kubernetes-list-map-keys"}));
  for (const json& name : member_of(schema, "required")) {
    if (is_wanted(name)) kept["required"].push_back(name);
  }
  for (const char* inner : {"items", "additionalProperties"}) {
    if (schema.contains(inner)) kept[inner] = structure_of_schema(schema[inner], wanted);
  }
  if (const json& properties = member_of(schema, "properties"); properties.is_object()) {
    for (const auto& [name, property] : properties.get_ref<const json::object_t&>())
      kept["properties"][name] = structure_of_schema(property, wanted->find(name));
  }
  return kept;
}

void filter_listed_definition(json& definition, const KeptFields& wanted) {
  for (json& version : definition["spec"]["versions"]) {
    const json schema = structure_of_schema(member_of(member_of(version, "schema"), "openAPIV3Schema"), &wanted);
    json kept = with_only_members(version, {"name", "served", "storage", "subresources", "selectableFields"});
    for (const json& column : member_of(version, "additionalPrinterColumns"))
      kept["additionalPrinterColumns"].push_back(with_only_members(column, {"name", "type", "jsonPath", "priority"}));
    if (!schema.empty()) kept["schema"]["openAPIV3Schema"] = schema;
    version = std::move(kept);
  }
}

void filter_listed_object(json& object, const KeptFields& wanted, DroppedContent& dropped) {
  const KeptFields* of_spec = wanted.find("spec");
  if (const json& spec = member_of(object, "spec"); spec.is_object()) {
    for (const auto& field : spec.items()) {
      if (of_spec == nullptr || of_spec->find(field.key()) == nullptr)
        dropped.fields[dump_kind(object)].insert("spec." + printable_line(field.key()));
    }
  }
  json metadata = std::move(object["metadata"]);  // reading has filtered it
  wanted.prune(object);
  object["metadata"] = std::move(metadata);
}

// `objects` are definitions and their objects.
void empty_unlisted_objects(const std::vector<json*>& objects, DroppedContent& dropped) {
  Dump stripped;
  for (const json* object : objects) stripped.objects.push_back(*object);
  strip_custom_objects(stripped);
  for (std::size_t i = 0; i < objects.size(); ++i) {
    json& plain = stripped.objects[i];
    if (is_definition(plain)) {
      plain["spec"]["names"] = (*objects[i])["spec"]["names"];
    } else if (plain != *objects[i]) {
      ++dropped.emptied[dump_kind(plain)];
    }
    *objects[i] = std::move(plain);
  }
}

Result<std::set<std::string>> kinds_named_by(const Dump& dump, const std::vector<std::string>& names) {
  std::set<std::string> kinds;
  for (const std::string& name : names) {
    bool is_defined = false;
    for (const json& object : dump.objects) {
      if (!is_definition(object)) continue;
      const json& spec = member_of(object, "spec");
      for (const char* form : {"kind", "plural"}) {
        const std::string word = to_lower(api::text_at(member_of(spec, "names"), form));
        if (to_lower(name) != word && to_lower(name) != word + "." + api::text_at(spec, "group")) continue;
        kinds.insert(defined_kind(object));
        is_defined = true;
      }
    }
    if (!is_defined)
      return failure(400, "BadRequest", "--keep-kind " + name + ": the dump has no CRD that defines this kind");
  }
  return kinds;
}

}  // namespace

std::vector<std::string> DroppedContent::warnings() const {
  std::vector<std::string> lines;
  const auto add = [&lines](const std::string& what, const std::string& kind) {
    lines.push_back(fmt::format("warning: left out: {}; to keep it, import with --keep-kind {}", what, kind));
  };
  for (const auto& [kind, count] : emptied) add(fmt::format("the content of {} {}", count, kind), kind);
  for (const auto& [kind, names] : fields) add(fmt::format("{} of {}", fmt::join(names, ", "), kind), kind);
  return lines;
}

Result<DroppedContent> drop_unlisted_content(Dump& dump, const std::vector<std::string>& whole_kinds) {
  const auto whole = kinds_named_by(dump, whole_kinds);
  if (!whole) return failure(whole.error());
  const KeptFields table = kept_fields_with({});
  DroppedContent dropped;
  std::vector<json*> unlisted;
  for (json& object : dump.objects) {
    const bool is_crd = is_definition(object);
    if (!is_crd && !is_custom_object(object)) continue;
    const std::string kind = is_crd ? defined_kind(object) : dump_kind(object);
    if (whole->contains(kind)) continue;
    if (const KeptFields* wanted = table.find(kind); wanted == nullptr) {
      unlisted.push_back(&object);
    } else if (is_crd) {
      filter_listed_definition(object, *wanted);
    } else {
      filter_listed_object(object, *wanted, dropped);
    }
  }
  empty_unlisted_objects(unlisted, dropped);
  return dropped;
}

}  // namespace kubeloop::simulator
