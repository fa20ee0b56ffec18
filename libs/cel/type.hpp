// The declared types of CEL. The type checker reads their structure, the cost estimator their `max_size`, and
// Value::from_json() the rest. Immutable once shared. Source: DeclType of k8s.io/apiserver/pkg/cel.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::cel {

// What a type or a value is.
enum class Kind : std::uint8_t {
  kNull,
  kBool,
  kInt,
  kUint,
  kDouble,
  kString,
  kBytes,
  kDuration,
  kTimestamp,
  kList,
  kMap,
  kOptional,
  kOpaque,     // of a library, known only by its name: kubernetes.Quantity
  kType,       // the type of `int` and of `type(x)`
  kError,      // a failed evaluation, or an expression that has no type
  kObject,     // only types: at run time an object is a map
  kDyn,        // only types: anything
  kParameter,  // only types: the T of an overload such as `list(T).first()`
};

// x-kubernetes-list-type. Sets and maps are equal in any order, and their `+` merges.
enum class ListKind : std::uint8_t { kAtomic, kSet, kMap };

struct Type;
using TypePtr = std::shared_ptr<const Type>;

struct ObjectField {
  std::string name;  // as in JSON: "max-age". Expressions write it escaped: max__dash__age
  TypePtr type;
};

// Make one with the functions below. To set a flag, change a copy:
//   Type type = *list_type(item, 16);  type.list_kind = ListKind::kSet;  return share(std::move(type));
struct Type {
  Kind kind = Kind::kDyn;
  std::string name;  // of an object, an opaque type or a parameter. Those with equal names are the same type
  TypePtr key;       // of a map
  TypePtr element;   // of a list, a map's values, an optional, or what a kType stands for (may be null there)
  std::vector<ObjectField> fields;  // of an object, sorted by name

  // For estimated costs: the most items, entries, characters or bytes. As in Kubernetes it is 0 unless given, and the
  // int-or-string, timestamp and duration of a schema have one too.
  std::uint64_t max_size = 0;

  // These only guide Value::from_json().
  bool is_nullable = false;       // otherwise a null is an error, unless the type is a plain dyn
  bool is_int_or_string = false;  // of a dyn
  bool is_date = false;           // of a timestamp: `format: date`, not `date-time`
  ListKind list_kind = ListKind::kAtomic;
  std::vector<std::string> list_map_keys;  // as in JSON

  // The field with that name in JSON, or null.
  const ObjectField* find_field(std::string_view json_name) const;
  // As in the checker's messages: "list(string)", "map(string, dyn)", "optional_type(int)".
  std::string text() const;
};

TypePtr share(Type type);

const TypePtr& dyn_type();
const TypePtr& null_type();
const TypePtr& bool_type();
const TypePtr& int_type();
const TypePtr& uint_type();
const TypePtr& double_type();
TypePtr string_type(std::uint64_t max_size = 0);
TypePtr bytes_type(std::uint64_t max_size = 0);      // in JSON, base64
TypePtr duration_type(std::uint64_t max_size = 0);   // in JSON, `format: duration`
TypePtr timestamp_type(std::uint64_t max_size = 0);  // in JSON, `format: date-time`
TypePtr date_type(std::uint64_t max_size = 0);       // a timestamp; in JSON, `format: date`
TypePtr int_or_string_type(std::uint64_t max_size = 0);
TypePtr list_type(TypePtr element, std::uint64_t max_size = 0);
TypePtr map_type(TypePtr key, TypePtr element, std::uint64_t max_size = 0);
// The fields may come in any order. Members of the JSON that are not among them cannot be selected, but `==` compares
// them. So it is with a field whose name cannot be escaped.
TypePtr object_type(std::string name, std::vector<ObjectField> fields);
TypePtr opaque_type(std::string name);
TypePtr optional_type(TypePtr element);
TypePtr type_parameter(std::string name);

// Whether both are the same to the checker: sizes and flags do not count.
bool is_same_type(const Type& a, const Type& b);

// How an expression writes a field: "namespace" is __namespace__, "a-b" is a__dash__b. Nothing when it cannot.
std::optional<std::string> escape_field_name(std::string_view json_name);
// The reverse. Nothing for an unknown escape.
std::optional<std::string> unescape_field_name(std::string_view escaped);

}  // namespace kubeloop::cel
