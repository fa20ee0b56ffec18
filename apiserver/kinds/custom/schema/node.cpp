// Reads the JSON of a schema into nodes.
#include "apiserver/kinds/custom/schema/node.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <set>

#include "apiserver/kinds/custom/schema/checks.hpp"
#include "apiserver/kinds/custom/schema/limits.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"

namespace kubeloop::apiserver::structural {
namespace {

using api::member_of;

constexpr std::array<std::string_view, 7> kTypeNames = {"",        "object", "array",  "string",
                                                        "integer", "number", "boolean"};

bool flag_keyword(const Json& schema, std::string_view name) {
  const Json& value = member_of(schema, name);
  return value.is_boolean() && value.get<bool>();
}

const Json::array_t& list_keyword(const Json& schema, std::string_view name) {
  static const Json::array_t kEmpty;
  const Json& value = member_of(schema, name);
  return value.is_array() ? value.get_ref<const Json::array_t&>() : kEmpty;
}

// In their order, each once.
std::vector<std::string> names_keyword(const Json& schema, std::string_view name) {
  std::vector<std::string> names;
  std::set<std::string_view> seen;
  for (const Json& item : list_keyword(schema, name)) {
    const auto* text = item.get_ptr<const std::string*>();
    if (text != nullptr && seen.insert(*text).second) names.push_back(*text);
  }
  return names;
}

SizeRange range_keywords(const Json& schema, std::string_view min, std::string_view max) {
  SizeRange range;
  if (const Json& value = member_of(schema, min); is_int64(value)) range.min = value.get<std::int64_t>();
  if (const Json& value = member_of(schema, max); is_int64(value)) range.max = value.get<std::int64_t>();
  return range;
}

std::optional<Bound> bound_keywords(const Json& schema, std::string_view name, std::string_view exclusive) {
  const Json& value = member_of(schema, name);
  if (!value.is_number()) return std::nullopt;
  return Bound{.value = value.get<double>(), .is_exclusive = flag_keyword(schema, exclusive)};
}

// Kubernetes reads a schema back from its store, where 2.0 has become 2.
Json as_stored(const Json& value) {
  if (!value.is_number() && !value.is_structured()) return value;
  return Json::parse(go_json(value), nullptr, false);
}

void read_value_keywords(const Json& schema, Node& node) {
  node.format = api::text_at(schema, "format");
  if (!node.format.empty()) node.format_check = cel::find_string_format(node.format);
  node.pattern_text = api::text_at(schema, "pattern");
  node.length = range_keywords(schema, "minLength", "maxLength");
  node.item_count = range_keywords(schema, "minItems", "maxItems");
  node.member_count = range_keywords(schema, "minProperties", "maxProperties");
  node.minimum = bound_keywords(schema, "minimum", "exclusiveMinimum");
  node.maximum = bound_keywords(schema, "maximum", "exclusiveMaximum");
  if (const Json& factor = member_of(schema, "multipleOf"); factor.is_number()) node.multiple_of = factor.get<double>();
  node.required = names_keyword(schema, "required");

  for (const Json& value : list_keyword(schema, "enum")) {
    node.enum_values.push_back(as_stored(value));
    if (!value.is_string()) node.enum_bytes += api::json_text(value).size();
  }
  node.enum_order.resize(node.enum_values.size());
  std::iota(node.enum_order.begin(), node.enum_order.end(), 0);
  std::ranges::sort(node.enum_order, [&](std::size_t left, std::size_t right) {
    return std::is_lt(compare(node.enum_values[left], node.enum_values[right], Numbers::kByType));
  });
}

std::string resolved_field_path(const std::string& field_path, const Json& schema) {
  const auto found = definition_checks::find_field(field_path, schema, definition_checks::Brackets::kAllowed);
  if (!found) return "";
  std::string path;
  const Json* at = &schema;
  for (const std::string& step : found->steps) {
    if (const Json* property = find_member(member_of(*at, "properties"), step)) {
      path.append(path.empty() ? "" : ".").append(step);
      at = property;
    } else {
      path.append("[").append(step).append("]");
      at = &member_of(*at, "additionalProperties");
    }
  }
  return path;
}

void read_extensions(const Json& schema, Node& node) {
  node.is_int_or_string = flag_keyword(schema, "x-kubernetes-int-or-string");
  node.keeps_unknown = flag_keyword(schema, "x-kubernetes-preserve-unknown-fields");
  node.is_embedded = flag_keyword(schema, "x-kubernetes-embedded-resource");
  const std::string& list_type = api::text_at(schema, "x-kubernetes-list-type");
  if (list_type == "set") node.list_type = ListType::kSet;
  if (list_type == "map") node.list_type = ListType::kMap;
  node.list_map_keys = names_keyword(schema, "x-kubernetes-list-map-keys");
  std::ranges::sort(node.list_map_keys);
  for (const Json& entry : list_keyword(schema, "x-kubernetes-validations")) {
    RuleText& rule = node.rules.emplace_back();
    rule.rule = api::text_at(entry, "rule");
    rule.message = api::text_at(entry, "message");
    rule.message_expression = api::text_at(entry, "messageExpression");
    rule.field_path = api::text_at(entry, "fieldPath");
    if (!rule.field_path.empty()) rule.resolved_path = resolved_field_path(rule.field_path, schema);
    if (member_of(entry, "reason").is_string()) rule.reason = api::text_at(entry, "reason");
    if (const Json& flag = member_of(entry, "optionalOldSelf"); flag.is_boolean()) {
      rule.optional_old_self = flag.get<bool>();
    }
  }
}

void note_what_is_below(Node& node) {
  node.has_embedded = node.is_embedded;
  node.has_list_types = node.list_type != ListType::kAtomic;
  node.has_rules = !node.rules.empty();
  node.has_patterns = !node.pattern_text.empty();
  auto note = [&](const Node& child) {
    node.has_inner_defaults |= child.has_inner_defaults || !child.default_value.is_null();
    node.has_embedded |= child.has_embedded;
    node.has_list_types |= child.has_list_types;
    node.has_rules |= child.has_rules;
    node.has_patterns |= child.has_patterns;
  };
  for (std::size_t i = 0; i < node.properties.size(); ++i) {
    note(node.properties[i]);
    if (!node.properties[i].default_value.is_null()) node.defaulted.push_back(i);
  }
  if (node.values) note(*node.values);
  if (node.items) note(*node.items);
}

// Calls `visit` for each schema inside allOf, anyOf, oneOf and not.
template <class Visit>
void for_each_alternative(Node& node, const Visit& visit) {
  for (auto* alternatives : {&node.all_of, &node.any_of, &node.one_of}) std::ranges::for_each(*alternatives, visit);
  if (node.negated) visit(*node.negated);
}

Node read_node(const Json& schema, int depth);

void read_children(const Json& schema, int depth, Node& node) {
  auto one = [&](std::string_view name) -> std::unique_ptr<Node> {
    const Json& child = member_of(schema, name);
    return child.is_object() ? std::make_unique<Node>(read_node(child, depth)) : nullptr;
  };
  auto several = [&](std::string_view name) {
    std::vector<Node> nodes;
    for (const Json& child : list_keyword(schema, name)) nodes.push_back(read_node(child, depth));
    return nodes;
  };
  if (const Json& properties = member_of(schema, "properties"); properties.is_object()) {
    node.properties.reserve(properties.size());
    for (const auto& [name, child] : properties.get_ref<const Json::object_t&>()) {
      node.properties.push_back(read_node(child, depth));
      node.properties.back().name = name;
    }
  }
  if (const Json& others = member_of(schema, "additionalProperties"); !others.is_null()) {
    const bool is_forbidden = others.is_boolean() && !others.get<bool>();
    node.other_members = is_forbidden ? OtherMembers::kForbidden : OtherMembers::kAllowed;
  }
  node.values = one("additionalProperties");
  node.items = one("items");
  node.negated = one("not");
  node.all_of = several("allOf");
  node.any_of = several("anyOf");
  node.one_of = several("oneOf");
}

Node read_node(const Json& schema, int depth) {
  Node node;
  if (depth > kMaxSchemaDepth) return node;
  const auto type = std::ranges::find(kTypeNames, api::text_at(schema, "type"));
  if (type != kTypeNames.end()) node.type = static_cast<ValueType>(type - kTypeNames.begin());
  node.is_nullable = flag_keyword(schema, "nullable");
  node.default_value = as_stored(member_of(schema, "default"));
  if (!node.default_value.is_null()) node.default_bytes = api::json_text(node.default_value).size();
  read_value_keywords(schema, node);
  read_extensions(schema, node);
  read_children(schema, depth + 1, node);
  note_what_is_below(node);
  for_each_alternative(node, [&](const Node& alternative) { node.has_patterns |= alternative.has_patterns; });
  return node;
}

// Generated schemas repeat a few patterns many times.
using KnownPatterns = std::map<std::string_view, std::optional<cel::Pattern>>;

void compile_each_pattern(Node& node, KnownPatterns& known) {
  if (!node.has_patterns) return;
  if (!node.pattern_text.empty() && !node.pattern) {
    const auto [entry, is_new] = known.try_emplace(node.pattern_text);
    if (is_new) {
      if (auto pattern = cel::Pattern::compile(node.pattern_text)) entry->second = std::move(*pattern);
    }
    node.pattern = entry->second;
  }
  for (Node& property : node.properties) compile_each_pattern(property, known);
  if (node.values) compile_each_pattern(*node.values, known);
  if (node.items) compile_each_pattern(*node.items, known);
  for_each_alternative(node, [&](Node& alternative) { compile_each_pattern(alternative, known); });
}

}  // namespace

std::string_view type_name_of(ValueType type) {
  return kTypeNames.at(static_cast<std::size_t>(type));
}

const Node* Node::property(std::string_view member) const {
  std::size_t low = 0;
  std::size_t high = properties.size();
  while (low < high) {
    const std::size_t middle = low + (high - low) / 2;
    const int order = member.compare(properties[middle].name);
    if (order == 0) return &properties[middle];
    if (order < 0) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return nullptr;
}

const Node* Node::schema_of(std::string_view member) const {
  const Node* known = property(member);
  return known != nullptr ? known : values.get();
}

bool is_resource_member(std::string_view name) {
  return name == "apiVersion" || name == "kind" || name == "metadata";
}

Node read_schema(const Json& schema) {
  return read_node(schema, 0);
}

void compile_patterns(Node& node) {
  KnownPatterns known;
  compile_each_pattern(node, known);
}

}  // namespace kubeloop::apiserver::structural
