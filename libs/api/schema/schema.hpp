// All kinds and types that the API server knows. Decoding, defaults, strategic merge, protobuf, discovery, OpenAPI and
// field selectors are driven by this data. Parsed once at start from libs/api/schema/tables/*.schema (tables/README.md
// explains the notation), which are embedded in the binary. A Schema is an immutable snapshot: to add or remove custom
// kinds, the hub replaces its Schema with one that shares the tables, and each request keeps the one it began with.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/schema/rule.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

struct Type;

enum class Scalar : std::uint8_t {
  kNone,  // a struct: see Type::fields
  kString,
  kInt32,
  kInt64,
  kBool,
  kDouble,
  kBytes,     // base64 in JSON
  kQuantity,  // string or number in, canonical string out
  kIntOrString,
  kTime,  // RFC 3339, whole seconds
  kMicroTime,
  kDuration,
  kRaw,  // any JSON (RawExtension, FieldsV1)
};

// Whether a field has one value, a list of values, or a map from strings to values.
enum class Shape : std::uint8_t { kOne, kList, kMap };
enum class MergeStrategy : std::uint8_t { kNone, kReplace, kMerge, kRetainKeys, kMergeRetainKeys };

struct Field {
  std::string name;  // the JSON name
  std::string description;
  Shape shape = Shape::kOne;
  Scalar scalar = Scalar::kNone;
  const Type* type = nullptr;  // when scalar == kNone
  std::string alias;           // "v1.PullPolicy" when the value's type has its own name in Go; decoding errors show it
  int number = 0;              // protobuf
  bool is_pointer = false;     // absent and zero are different
  bool is_required = false;
  bool is_omitted_when_empty = false;
  bool is_omitted_when_zero = false;  // a struct or time without a value is omitted too
  bool is_disabled = false;           // belongs to a disabled feature gate: decoded and checked, but then dropped
  // An embedded struct: inline in JSON; on the protobuf wire a message under `number`. `name` is then empty.
  bool is_inline = false;
  MergeStrategy merge_strategy = MergeStrategy::kNone;
  std::string merge_key;
  std::string list_type;  // atomic, set, map; of a map or struct: atomic, granular
  std::vector<std::string> list_map_keys;
  // is_discarded() when there is none.
  nlohmann::json default_value = nlohmann::json(nlohmann::json::value_t::discarded);
  std::vector<std::string> enum_values;
  std::vector<Rule> rules;  // what its value must be, in the order of the checks
  // The struct that contains this field in Kubernetes' internal type, if it is another one; "-": none does.
  std::string internal_owner;
  std::string path_name;          // its name in the paths of error messages, if it differs; "-": left out of paths
  std::string shown_name;         // its name in the error of a union
  bool is_beside_others = false;  // may be set although another field of its union is set
  // Custom kinds only: describes the items of a list or the values of a map, which may be lists or maps themselves.
  const Field* inner = nullptr;
};

// A field on the protobuf wire. Kubernetes' encoder also writes the fields without a value that are not pointers.
struct MessageField {
  const Field* field = nullptr;
  std::string when_absent;
};

struct Type {
  std::string name;  // "core/v1.PodSpec"
  std::string description;
  bool is_atomic = false;  // structType=atomic
  // The field that defaults to {} when none is set: a volume without a source is an emptyDir.
  std::string default_member;
  // If not empty, exactly one field must be set, and error messages call the fields by this name: "volume type".
  std::string union_of;
  // In JSON it is no object, but the value of one of its fields: the one that takes this type of JSON value.
  bool is_either = false;
  std::vector<Field> fields;
  // Custom kinds only: describes all members that are not among `fields`; null if there are none.
  const Field* other_fields = nullptr;
  std::vector<Rule> rules;  // of the struct as a whole
  bool has_checks = false;
  // The fields that validation visits, in Kubernetes' order of checks.
  std::vector<std::size_t> checked_fields;
  // The fields that apply_defaults() visits. It never adds or changes the others.
  std::vector<const Field*> completed_fields;
  bool is_completed = false;                 // apply_defaults() may change a value of this type
  std::vector<MessageField> message_fields;  // those with a protobuf number, in its order
  // All fields, including those of inline structs, each after the fingerprint of its name.
  std::vector<std::pair<std::size_t, const Field*>> by_name;

  // Differs for nearly all names of one type, and takes less time than a hash.
  static std::size_t fingerprint(std::string_view name) {
    return name.empty() ? 0 : name.size() << 16 | std::uint8_t(name.front()) << 8 | std::uint8_t(name.back());
  }
  // The field with this JSON name, also from inline structs; null when unknown.
  const Field* find(std::string_view json_name) const;
};

struct SubresourceInfo {
  std::string name;  // status, binding, ...
  std::string group, version, kind;
  std::vector<std::string> verbs;
};

// What the hub knows about a kind that a CustomResourceDefinition has added.
class CustomKindBase {
 public:
  virtual ~CustomKindBase() = default;
  // The version in which objects are stored.
  virtual const std::string& storage_version() const = 0;
};

struct KindInfo {
  std::string group;  // "" = core
  std::string version;
  std::string kind;       // Pod
  std::string list_kind;  // PodList
  std::string plural, singular;
  std::string full_name;  // plural[.group]
  std::vector<std::string> short_names, categories, verbs;
  bool is_namespaced = true;
  bool is_served = true;  // has a REST path; false for DeleteOptions, Status, Binding bodies, ...
  // The first part of the storage key: "pods", "minions".
  std::string storage_prefix;
  // Paths that field selectors may use besides metadata.name and metadata.namespace: "spec.nodeName".
  std::vector<std::string> selectable_fields;
  // Paths of the fields that `kubectl get` shows between name and age, if the kind has no printer (apiserver/printers).
  std::vector<std::string> columns;
  std::vector<SubresourceInfo> subresources;
  // Of a custom kind, it says only how fields are merged and owned, and is empty until the kind is first written.
  const Type* type = nullptr;
  const CustomKindBase* custom = nullptr;  // null: built in
  // The group's position in discovery, lowest first; 0 is core.
  int rank = 0;
  FeatureGates gates;  // of the schema that has it

  std::string api_version() const { return group.empty() ? version : group + "/" + version; }
  // "pods" or "leases.coordination.k8s.io", as errors name it.
  const std::string& group_resource() const { return full_name; }
  std::string group_kind() const { return group.empty() ? kind : kind + "." + group; }
};

// Sets has_checks and checked_fields of all types: validation visits only what has rules.
void mark_checked_types(std::map<std::string, std::unique_ptr<Type>, std::less<>>& types);
// Sets is_completed and completed_fields of all types (json_defaults.cpp).
void mark_completed_types(std::map<std::string, std::unique_ptr<Type>, std::less<>>& types);
// Sets message_fields of all types (protobuf_encoder.cpp).
void order_message_fields(std::map<std::string, std::unique_ptr<Type>, std::less<>>& types);

class Schema;
using SchemaPtr = std::shared_ptr<const Schema>;
using KindPtr = std::shared_ptr<const KindInfo>;

class Schema {
 public:
  // The built-in tables with the default gates of a release. They live as long as the process. Aborts if they are
  // malformed, which would be a bug in the tables.
  static const SchemaPtr& of(KubernetesRelease release);
  // Of the default release: for kinds and fields that are the same in all.
  static const Schema& builtin() { return *builtin_snapshot(); }
  static const SchemaPtr& builtin_snapshot() { return of({}); }
  // For code that may meet objects of any release, and must lose nothing of them.
  static const Schema& newest() { return *of(kNewestRelease); }
  // Parses one or more tables; the error names file and line.
  static Result<std::unique_ptr<Schema>> parse(const std::vector<std::pair<std::string, std::string>>& named_texts,
                                               const FeatureGates& gates = FeatureGates());
  ~Schema();

  // The next snapshot, in which `kinds` replace the custom kinds of `group_resource`. It shares all else with this one.
  SchemaPtr with_custom_kinds(std::string_view group_resource, const std::vector<KindPtr>& kinds) const;

  // 1 for the built-in tables; higher for each later snapshot that a hub uses.
  std::uint64_t version() const { return version_; }

  const FeatureGates& gates() const { return gates_; }

  const Type* find_type(std::string_view name) const;
  // By plural name, as in a URL path. These functions return null for what does not exist.
  const KindInfo* find_resource(std::string_view group, std::string_view version, std::string_view plural) const;
  const KindInfo* find_kind(std::string_view group, std::string_view version, std::string_view kind) const;
  // The built-in kinds, in the order of discovery: core first.
  const std::vector<std::unique_ptr<KindInfo>>& kinds() const;
  // The custom kinds that are served, one for each version, sorted by group, plural and version.
  const std::vector<KindPtr>& custom_kinds() const { return custom_kinds_; }
  const std::map<std::string, std::unique_ptr<Type>, std::less<>>& types() const;
  // The functions that rules call, by name, in the order of their first use. The gates do not change it.
  const std::vector<std::string>& rule_functions() const;

 private:
  Schema();
  struct Tables;
  std::shared_ptr<Tables> tables_;
  std::vector<KindPtr> custom_kinds_;
  FeatureGates gates_;
  std::uint64_t version_ = 1;
};

}  // namespace kubeloop::api
