// Implements cel_types.hpp.
#include "apiserver/kinds/custom/schema/cel_types.hpp"

#include <algorithm>
#include <set>

#include "apiserver/kinds/custom/schema/limits.hpp"

namespace kubeloop::apiserver::structural {
namespace {

// Kubernetes' estimates, in bytes of JSON.
constexpr std::int64_t kRequestBytes = std::int64_t{3} * 1024 * 1024;
constexpr std::int64_t kEnclosingBytes = 2;  // quotes, brackets or braces
constexpr std::int64_t kContentBytes = kRequestBytes - kEnclosingBytes;
constexpr std::int64_t kMinBoolBytes = 4;
constexpr std::int64_t kMinDurationBytes = 3;
constexpr std::int64_t kDateBytes = 12;
constexpr std::int64_t kMinDateTimeBytes = 21;
constexpr std::int64_t kMaxTimeBytes = 32;
constexpr std::int64_t kBytesAroundField = 4;
constexpr std::int64_t kBytesAroundMapValue = 6;
constexpr std::uint64_t kBytesPerCharacter = 4;

std::uint64_t limit_or(const SizeRange& range, std::int64_t otherwise) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(range.max.value_or(otherwise), 0));
}

std::uint64_t most_string_bytes(const Node& node) {
  if (node.length.max) return limit_or(node.length, 0) * kBytesPerCharacter;
  if (node.is_int_or_string || node.enum_values.empty()) return kContentBytes;
  std::size_t longest = 0;
  for (const Json& value : node.enum_values) {
    if (value.is_string()) longest = std::max(longest, value.get_ref<const std::string&>().size());
  }
  return longest;
}

DeclaredType declare_scalar(const Node& node) {
  auto of = [](cel::TypePtr type, std::int64_t min_bytes) {
    return DeclaredType{.type = std::move(type), .min_bytes = min_bytes};
  };
  if (node.is_int_or_string) return of(cel::int_or_string_type(most_string_bytes(node)), 1);
  if (node.type == ValueType::kBoolean) return of(cel::bool_type(), kMinBoolBytes);
  if (node.type == ValueType::kInteger) return of(cel::int_type(), 1);
  if (node.type == ValueType::kNumber) return of(cel::double_type(), 1);
  if (node.type != ValueType::kString) return {};
  if (node.format == "byte") return of(cel::bytes_type(limit_or(node.length, kContentBytes)), kEnclosingBytes);
  if (node.format == "duration") return of(cel::duration_type(kMaxTimeBytes), kMinDurationBytes);
  if (node.format == "date") return of(cel::date_type(kDateBytes), kDateBytes);
  if (node.format == "date-time") return of(cel::timestamp_type(kMaxTimeBytes), kMinDateTimeBytes);
  return of(cel::string_type(most_string_bytes(node)), kEnclosingBytes);
}

// The schema of the items of a list, or of the values of a map; null for all else.
const Node* element_of(const Node& node) {
  if (node.is_int_or_string) return nullptr;
  if (node.type == ValueType::kArray) return node.items.get();
  return node.type == ValueType::kObject ? node.values.get() : nullptr;
}

bool has_property_of_type(const Node& node, std::string_view name, ValueType type) {
  const Node* property = node.property(name);
  return property != nullptr && property->type == type;
}

bool describes_resource_members(const Node& node) {
  return has_property_of_type(node, "apiVersion", ValueType::kString) &&
         has_property_of_type(node, "kind", ValueType::kString) &&
         has_property_of_type(node, "metadata", ValueType::kObject) &&
         has_property_of_type(*node.property("metadata"), "name", ValueType::kString) &&
         has_property_of_type(*node.property("metadata"), "generateName", ValueType::kString);
}

const Node& resource_members() {
  static const Node kMembers = read_schema(Json::parse(R"({"properties": {
      "apiVersion": {"type": "string"}, "kind": {"type": "string"},
      "metadata": {"type": "object",
                   "properties": {"name": {"type": "string"}, "generateName": {"type": "string"}}}}})"));
  return kMembers;
}

}  // namespace

cel::TypePtr cel_type_of_resource(const Json& schema, const std::string& name) {
  const Node root = read_schema(schema);
  return TypeDeclarations().declare(root, true, name).type;
}

bool has_cel_type(const Node& node) {
  if (const Node* element = element_of(node)) return has_cel_type(*element);
  return node.is_int_or_string || (node.type != ValueType::kAny && node.type != ValueType::kArray);
}

std::uint64_t most_values_in_request(const DeclaredType& declared) {
  return static_cast<std::uint64_t>(kRequestBytes / (declared.min_bytes + 1));
}

const DeclaredType* TypeDeclarations::find(const Node& node) const {
  const auto found = with_rules_.find(&node);
  return found == with_rules_.end() ? nullptr : &found->second;
}

DeclaredType TypeDeclarations::declare(const Node& node, bool is_resource, std::string name) {
  if (name.size() > kMaxTypeNameBytes) name = "object#" + std::to_string(++shortened_names_);
  DeclaredType declared;
  if (element_of(node) != nullptr) {
    declared = declare_collection(node, name);
  } else if (node.type == ValueType::kObject && !node.is_int_or_string) {
    declared = declare_object(node, is_resource, name);
  } else {
    declared = declare_scalar(node);
  }
  if (declared.type && node.is_nullable) {
    cel::Type nullable = *declared.type;
    nullable.is_nullable = true;
    declared.type = cel::share(std::move(nullable));
  }
  declared.name = std::move(name);
  if (!node.rules.empty()) with_rules_[&node] = declared;
  return declared;
}

DeclaredType TypeDeclarations::declare_collection(const Node& node, const std::string& name) {
  const bool is_list = node.type == ValueType::kArray;
  const Node& inner = *element_of(node);
  const DeclaredType element = declare(inner, inner.is_embedded, name + (is_list ? ".@idx" : ".@elem"));
  if (!element.type) return {};
  if (!is_list) {
    const auto most = limit_or(node.member_count, kContentBytes / (element.min_bytes + kBytesAroundMapValue));
    return {.type = cel::map_type(cel::string_type(), element.type, most), .min_bytes = kEnclosingBytes};
  }
  cel::Type list = *cel::list_type(element.type, limit_or(node.item_count, kContentBytes / (element.min_bytes + 1)));
  if (node.list_type == ListType::kSet) list.list_kind = cel::ListKind::kSet;
  if (node.list_type == ListType::kMap) list.list_kind = cel::ListKind::kMap;
  list.list_map_keys = node.list_map_keys;
  return {.type = cel::share(std::move(list)), .min_bytes = kEnclosingBytes};
}

DeclaredType TypeDeclarations::declare_object(const Node& node, bool is_resource, const std::string& name) {
  const std::set<std::string_view> required(node.required.begin(), node.required.end());
  std::vector<cel::ObjectField> fields;
  std::int64_t min_bytes = kEnclosingBytes;
  auto add_field = [&](const Node& property) {
    const std::string written = cel::escape_field_name(property.name).value_or(property.name);
    DeclaredType field = declare(property, property.is_embedded, name + "." + written);
    if (!field.type) return;
    if (required.contains(property.name) && property.default_value.is_null()) {
      min_bytes += static_cast<std::int64_t>(property.name.size()) + field.min_bytes + kBytesAroundField;
    }
    fields.push_back({.name = property.name, .type = std::move(field.type)});
  };
  const bool has_standard_members = is_resource && !describes_resource_members(node);
  for (const Node& property : node.properties) {
    if (!has_standard_members || !is_resource_member(property.name)) add_field(property);
  }
  if (has_standard_members) std::ranges::for_each(resource_members().properties, add_field);
  return {.type = cel::object_type(name, std::move(fields)), .min_bytes = min_bytes};
}

}  // namespace kubeloop::apiserver::structural
