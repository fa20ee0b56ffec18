// The values of CEL: 24 bytes, cheap to copy, immutable. A value shares what was computed for it, but only points at
// the JSON, the Type and the borrowed text that it was made from, and at the constants of a Program. So keep those
// alive and unchanged for as long as you use the value, or any result of a run that got it.
#pragma once
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "libs/base/time_text.hpp"
#include "libs/cel/type.hpp"

namespace kubeloop::cel {

// What values share. The last Value that points at it deletes it.
class Shared {
 public:
  Shared() = default;
  Shared(const Shared&) = delete;
  Shared& operator=(const Shared&) = delete;
  virtual ~Shared() = default;

 private:
  friend class Value;
  mutable std::atomic<std::uint32_t> references_{0};
};

// The base of a library's own values, such as a quantity or an authorizer. See Value::opaque().
class Opaque : public Shared {
 public:
  // The name of its opaque_type().
  virtual std::string_view type_name() const = 0;
  // `other` has the same type_name().
  virtual bool equals(const Opaque& other) const { return this == &other; }
  // What counted costs take for its size.
  virtual std::uint64_t cost_size() const { return 1; }
};

class Value {
 public:
  Value() = default;  // null
  Value(const Value& other) noexcept : data_(other.data_) { retain(); }
  Value(Value&& other) noexcept : data_(other.data_) { other.data_.is_owner = false; }
  Value& operator=(Value other) noexcept {
    std::swap(data_, other.data_);
    return *this;
  }
  ~Value() {
    if (data_.is_owner) release();
  }

  static Value boolean(bool value) { return Value(Kind::kBool, value); }
  static Value integer(std::int64_t value) { return Value(Kind::kInt, value); }
  static Value unsigned_integer(std::uint64_t value) { return Value(Kind::kUint, static_cast<std::int64_t>(value)); }
  static Value duration(std::int64_t nanoseconds) { return Value(Kind::kDuration, nanoseconds); }
  static Value real(double value);
  static Value timestamp(Timestamp value);
  static Value string(std::string text);
  static Value borrowed_string(std::string_view text);  // not copied
  static Value bytes(std::string content);
  static Value error(std::string message);
  static Value type(std::string name);
  static Value list(std::vector<Value> items);
  // Of equal keys the last counts.
  static Value map(std::vector<std::pair<Value, Value>> entries);
  static Value optional(Value content);
  static Value none();
  // Makes a T, which derives from Opaque: Value::opaque<Decision>(is_allowed, reason).
  template <class T, class... Arguments>
  static Value opaque(Arguments&&... arguments) {
    return Value(Kind::kOpaque, new T(std::forward<Arguments>(arguments)...));
  }

  // JSON as it is (dyn): objects are maps whose keys are not escaped, whole numbers are ints. Copies nothing.
  static Value from_json(const nlohmann::json& json);
  // JSON as Kubernetes' UnstructuredToVal reads it: objects have escaped field names and lack their null fields, a
  // whole number may be a double, a string a timestamp, duration or bytes. What does not fit its type is an error
  // value, once an expression reaches it. Copies nothing.
  static Value from_json(const nlohmann::json& json, const Type& type);
  static Value from_json(nlohmann::json&&) = delete;
  static Value from_json(nlohmann::json&&, const Type&) = delete;

  // An object (or map) with these fields, named as in JSON. `compute` gets a field's index when an expression first
  // needs it, and may run other programs; its result, also an error, is kept. For one thread at a time.
  static Value lazy_object(std::string type_name, std::vector<std::string> names,
                           std::function<Value(std::size_t index)> compute);

  // Never kObject, kDyn or kParameter.
  Kind kind() const { return data_.optional_depth > 0 ? Kind::kOptional : data_.kind; }
  bool is(Kind wanted) const { return kind() == wanted; }
  bool is_error() const { return is(Kind::kError); }
  bool is_true() const { return is(Kind::kBool) && data_.integer != 0; }
  bool is_false() const { return is(Kind::kBool) && data_.integer == 0; }
  // "int", "list", "null_type", "google.protobuf.Timestamp", "kubernetes.Quantity", ...
  std::string_view type_name() const;

  // Each of these expects a value of its kind.
  bool as_bool() const { return data_.integer != 0; }
  std::int64_t as_int() const { return data_.integer; }  // also a duration, in nanoseconds
  std::uint64_t as_uint() const { return static_cast<std::uint64_t>(data_.integer); }
  double as_double() const { return data_.real; }
  Timestamp as_timestamp() const { return {data_.integer, static_cast<std::int32_t>(data_.size), offset_minutes()}; }
  // A string, bytes, the message of an error, or the name of a type.
  std::string_view as_string() const { return {data_.text, data_.size}; }
  // The opaque value if it is a T, otherwise null. Takes any value.
  template <class T>
  const T* as() const {
    return is(Kind::kOpaque) ? dynamic_cast<const T*>(data_.shared) : nullptr;
  }

  // Of an optional.
  bool has_value() const { return data_.optional_depth > 0; }
  Value value() const;

  // Of a list or a map.
  std::size_t size() const;
  // Of a list; expects index < size(). An item of JSON that does not fit its type is an error value.
  Value at(std::size_t index) const;
  // Of a map: what it has for the key.
  std::optional<Value> find(const Value& key) const;
  std::vector<std::pair<Value, Value>> entries() const;

  // Bytes become base64, timestamps RFC 3339, durations "1.5s", an optional its content or null. The error says what
  // has no JSON: an error, a type, an opaque value, NaN, a key that is no string, or a value that is too large.
  std::expected<nlohmann::json, std::string> to_json() const;
  // For people, much as an expression would write it: `[1, "a", optional.of(2u)]`. Cut off after some kilobytes.
  std::string text() const;

 private:
  friend struct Representation;  // libs/cel/values/representation.hpp

  // How a list or a map is held.
  enum class Storage : std::uint8_t { kComputed, kJson, kLazy };

  struct Data {
    Kind kind = Kind::kNull;  // inside all optionals; kOptional is optional.none()
    std::uint8_t optional_depth = 0;
    bool is_owner = false;  // of a reference to `shared`
    Storage storage = Storage::kComputed;
    std::uint32_t size = 0;  // of a text; the nanoseconds of a timestamp
    union {
      std::int64_t integer = 0;
      double real;
      const char* text;
      const nlohmann::json* json;
    };
    union {
      const Shared* shared = nullptr;
      const Type* type;  // of JSON; null for dyn
      std::int64_t offset_minutes;
    };
  };

  Value(Kind kind, std::int64_t integer) {
    data_.kind = kind;
    data_.integer = integer;
  }
  Value(Kind kind, const Shared* shared);
  std::int16_t offset_minutes() const { return static_cast<std::int16_t>(data_.offset_minutes); }
  void retain() const {
    if (data_.is_owner) data_.shared->references_.fetch_add(1, std::memory_order_relaxed);
  }
  void release() const;

  Data data_;
};

}  // namespace kubeloop::cel
