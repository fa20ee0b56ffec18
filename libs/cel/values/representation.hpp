// How values are held, for the code inside libs/cel that is faster for knowing it.
#pragma once
#include <unordered_map>

#include "libs/cel/meter.hpp"
#include "libs/cel/value.hpp"

namespace kubeloop::cel {

struct ComputedList : Shared {
  std::vector<Value> items;
  std::uint32_t depth = 1;
  const Type* type = nullptr;  // of the typed JSON that it was added to: a set stays a set

  void append(Value item);
};

// Keeps the order of insertion.
struct ComputedMap : Shared {
  std::vector<std::pair<Value, Value>> entries;
  std::unordered_multimap<std::size_t, std::size_t> index;  // from a key's hash to its entry; empty in a small map
  std::uint32_t depth = 1;
  bool has_empty_default = false;  // indexing with a missing key gives an empty map
  std::string_view patch_type;     // of an Object or a JSONPatch (library/patch_types.hpp)

  // The position of the entry, or the number of entries.
  std::size_t position_of(const Value& key, Meter& meter) const;
  bool contains(const Value& key, Meter& meter) const { return position_of(key, meter) < entries.size(); }
  // Replaces the value of an equal key.
  void set(Value key, Value value, Meter& meter);
  void erase(const Value& key, Meter& meter);
};

struct LazyObject : Shared {
  std::string type_name;
  std::vector<std::string> names;
  std::function<Value(std::size_t)> compute;
  mutable std::vector<std::optional<Value>> known;

  const Value& field(std::size_t index) const;
};

struct Representation {
  // Null unless the list or map is held in that way.
  static const nlohmann::json* json(const Value& value) {
    return value.data_.storage == Value::Storage::kJson && !value.has_value() ? value.data_.json : nullptr;
  }
  static const LazyObject* lazy(const Value& value);
  // The type that guides a list or a map of JSON; null for dyn.
  static const Type* declared_type(const Value& value);
  // Each expects a value that is held in that way. Only the comprehension that made one may change it.
  static ComputedList& list(const Value& value);
  static ComputedMap& map(const Value& value);

  static Value empty_list();
  static Value empty_map();
  static Value of_json(Kind kind, const nlohmann::json& json, const Type* type);
  static Value of_text(Kind kind, std::string text);

  // A copy that holds no reference, and so is free to copy. For the constants of a program.
  static Value borrowed(const Value& value) {
    Value copy;
    copy.data_ = value.data_;
    copy.data_.is_owner = false;
    return copy;
  }
  // A string or bytes that shares the memory of `whole`, which `part` points into.
  static Value part_of(const Value& whole, std::string_view part, Kind kind = Kind::kString);
  // Of computed lists and maps in each other.
  static std::uint32_t depth(const Value& value);
};

// The list or map itself, or an error when it is nested deeper than kMaxValueDepth.
Value unless_too_deep(Value collection);

// Value::find() and Value::entries() within a run.
std::optional<Value> find_entry(const Value& map, const Value& key, Meter& meter);
std::vector<std::pair<Value, Value>> entries_of(const Value& map, Meter& meter);

// Value::from_json() for a type that may be null.
Value json_value(const nlohmann::json& json, const Type* type);
// The member of a JSON object whose type is `type` (null for dyn), by its name in JSON.
std::optional<Value> json_member(const nlohmann::json& object, const Type* type, const std::string& name);

// See ComputedMap::patch_type; "" for any other value.
inline std::string_view patch_type_of(const Value& value) {
  if (!value.is(Kind::kMap) || Representation::json(value) || Representation::lazy(value)) return "";
  return Representation::map(value).patch_type;
}

}  // namespace kubeloop::cel
