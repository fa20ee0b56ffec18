// A schema as a tree of plain data, read once from its JSON, so that no walk over an object looks up a keyword.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/kinds/custom/schema/values.hpp"
#include "libs/cel/pattern.hpp"
#include "libs/cel/string_formats.hpp"

namespace kubeloop::apiserver::structural {

enum class ValueType : std::uint8_t { kAny, kObject, kArray, kString, kInteger, kNumber, kBoolean };
enum class ListType : std::uint8_t { kAtomic, kSet, kMap };
enum class OtherMembers : std::uint8_t { kUnspecified, kAllowed, kForbidden };  // additionalProperties

// "object", "array", ...; "" for kAny.
std::string_view type_name_of(ValueType type);

// The least and the greatest length of a string, a list or an object.
struct SizeRange {
  std::optional<std::int64_t> min;
  std::optional<std::int64_t> max;
};

struct Bound {
  double value = 0;
  bool is_exclusive = false;
};

// An entry of x-kubernetes-validations.
struct RuleText {
  std::string rule;
  std::string message;
  std::string message_expression;
  std::optional<std::string> reason;
  std::string field_path;
  std::string resolved_path;  // field_path as errors write it: "a.map[key]"; empty if it leads nowhere
  std::optional<bool> optional_old_self;
};

struct Node {
  std::string name;  // if it is a property
  ValueType type = ValueType::kAny;
  bool is_nullable = false;
  bool is_int_or_string = false;
  bool keeps_unknown = false;
  bool is_embedded = false;
  // Whether a walk has anything to do in this node or below it.
  bool has_inner_defaults = false;
  bool has_embedded = false;
  bool has_list_types = false;
  bool has_rules = false;
  bool has_patterns = false;

  std::vector<Node> properties;        // sorted by name
  std::vector<std::size_t> defaulted;  // the properties that have a default
  std::vector<std::string> required;
  OtherMembers other_members = OtherMembers::kUnspecified;
  std::unique_ptr<Node> values;  // the schema of additionalProperties
  std::unique_ptr<Node> items;
  ListType list_type = ListType::kAtomic;
  std::vector<std::string> list_map_keys;  // sorted

  Json default_value;  // null: none
  std::size_t default_bytes = 0;

  std::string format;
  cel::FormatCheck format_check = nullptr;  // null: the format is unknown
  std::string pattern_text;
  std::optional<cel::Pattern> pattern;  // empty also if it is not valid
  SizeRange length, item_count, member_count;
  std::optional<Bound> minimum, maximum;
  std::optional<double> multiple_of;
  std::vector<Json> enum_values;
  std::vector<std::size_t> enum_order;  // their indices, sorted by compare()
  std::size_t enum_bytes = 0;           // the text of those that are no strings

  std::vector<Node> all_of, any_of, one_of;
  std::unique_ptr<Node> negated;
  std::vector<RuleText> rules;

  // Null if there is none.
  const Node* property(std::string_view member) const;
  // The property, or else the schema of additionalProperties; null if there is neither.
  const Node* schema_of(std::string_view member) const;
};

// The members that every resource has, whatever its schema says.
bool is_resource_member(std::string_view name);

// Takes any JSON, and ignores what a valid definition cannot contain.
Node read_schema(const Json& schema);
// Sets `pattern` in all nodes, which only the check of keywords needs, and which takes longer than reading them.
void compile_patterns(Node& node);

}  // namespace kubeloop::apiserver::structural
