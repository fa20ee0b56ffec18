// Validates objects by the rules in the schema. This code is the same for every kind. Checks that only some kinds need
// are functions: a rule calls them by name, and the caller passes them in. They receive the checked value as a
// FieldValue. Pure.
#pragma once
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

// A value in the object that is being validated, with its value before the update and its path. It is linked to the
// value that contains it, up to the object, and lives on the stack. Null means the same as absent.
struct FieldValue {
  static constexpr std::int64_t kNoItem = -1, kMapKey = -2;

  const FieldValue* up = nullptr;         // the struct, list or map that contains it; null for the object
  std::string_view name;                  // of the field, or the key in a map; "" for an item of a list
  std::int64_t index = kNoItem;           // of the item in its list; kMapKey in a map
  const nlohmann::json* value = nullptr;  // never null
  bool is_named = true;                   // false: Kubernetes leaves the field out of the path
  // The value before the update; null when there is nothing to compare with.
  const nlohmann::json* old = nullptr;

  explicit FieldValue(const nlohmann::json& object, const nlohmann::json* before = nullptr)
      : value(&object), old(before) {}
  // The field `field` of the struct `parent`.
  FieldValue(const FieldValue& parent, std::string_view field);
  // An item of the list `list`.
  FieldValue(const FieldValue& list, std::size_t item);

  // The path for error messages: "spec.ports[0].name". With `child`, the path of that member of the value.
  std::string path(std::string_view child = {}) const;
  // The field `name` of the nearest enclosing struct that has it; a null value when none has it.
  const nlohmann::json& find_in_parents(std::string_view name) const;
  // The whole object.
  const nlohmann::json& object() const;
};

struct Findings {
  std::vector<StatusCause> errors;
  std::vector<std::string> warnings;
  FeatureGates gates;  // for rule functions
  // For rule functions that look for items of a long list by name: the position of each name's first item.
  std::map<const nlohmann::json*, std::unordered_map<std::string_view, std::size_t>> positions;
};

// The function that a rule `call NAME` or `guard NAME` calls.
using RuleFunction = void (*)(const FieldValue& at, Findings& findings);

// Which part of an object is written: its status, or everything else. `metadata` is not checked here: its rules are the
// same for all kinds.
enum class ObjectPart { kAllButStatus, kStatus };

// Evaluates the rules in the order of the schema and adds errors and warnings to `findings`. `old` is null on creation.
// `functions` are those that Schema::rule_functions() names, in the same order.
void validate_object(const Type& type, const nlohmann::json& object, const nlohmann::json* old, ObjectPart part,
                     std::span<const RuleFunction> functions, Findings& findings);

}  // namespace kubeloop::api
