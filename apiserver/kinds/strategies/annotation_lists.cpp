// Implements list_in_annotation(). Like Go's decoder, it ignores unknown members and the case of their names.
#include "apiserver/kinds/strategies/annotation_lists.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

struct AnnotatedMember {
  const char *name, *go_name, *go_type;
  bool is_of_taints;
};
constexpr std::array<AnnotatedMember, 5> kAnnotatedMembers{{
    {"key", "Key", "string", true},
    {"value", "Value", "string", true},
    {"effect", "Effect", "core.TaintEffect", true},
    {"operator", "Operator", "core.TolerationOperator", false},
    {"tolerationSeconds", "TolerationSeconds", "int64", false},
}};

Status cannot_unmarshal(const Json& value, const std::string& into) {
  return api::bad_request(
      fmt::format("json: cannot unmarshal {} into Go {}", value.is_boolean() ? "bool" : value.type_name(), into));
}

Result<Json> read_annotated_item(const Json& given, const std::string& type) {
  if (!given.is_object() && !given.is_null()) return failure(cannot_unmarshal(given, "value of type core." + type));
  Json item = Json::object();
  for (const auto& entry : given.items()) {
    const auto name = to_lower(entry.key());
    const Json& value = entry.value();
    auto known = std::ranges::find_if(kAnnotatedMembers, [&](const auto& one) { return to_lower(one.name) == name; });
    if (known == kAnnotatedMembers.end() || (type == "Taint" && !known->is_of_taints) || value.is_null()) continue;
    const bool is_number = std::string_view(known->go_type) == "int64";
    if (is_number ? !value.is_number_integer() : !value.is_string()) {
      return failure(
          cannot_unmarshal(value, fmt::format("struct field {}.{} of type {}", type, known->go_name, known->go_type)));
    }
    item[known->name] = value;
  }
  return item;
}

Result<Json> read_annotated_list(const std::string& text, const std::string& type) {
  auto given = api::parse_json(text);
  if (!given) {
    auto why = api::json_syntax_error(text);
    return failure(why.empty() ? given.error() : api::bad_request(std::move(why)));
  }
  if (!given->is_array() && !given->is_null()) return failure(cannot_unmarshal(*given, "value of type []core." + type));
  Json items = Json::array();
  for (const Json& one : *given) {
    auto item = read_annotated_item(one, type);
    if (!item) return item;
    items.push_back(std::move(*item));
  }
  return items;
}

}  // namespace

Json list_in_annotation(const Json& annotations, const std::string& key, const std::string& type,
                        const std::string& path, FieldErrors& errors) {
  const auto& text = text_at(annotations, key);
  if (text.empty()) return Json::array();
  auto items = read_annotated_list(text, type);
  if (items) return std::move(*items);
  errors.push_back(api::field::invalid(path, key, items.error().message()));
  return Json::array();
}

}  // namespace kubeloop::apiserver
