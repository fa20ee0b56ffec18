// Kubernetes converts the inside of an Object by other rules than the plain value of a JSONPatch, and fails on more.
#include "libs/cel/patch_documents.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <nlohmann/json.hpp>

#include "libs/api/codec/json.hpp"
#include "libs/cel/library/patch_types.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

using PatchJson = std::expected<nlohmann::json, std::string>;

constexpr std::size_t kBytesPerPatchValue = 32;
constexpr std::size_t kMaxWrongTypeNames = 10;
constexpr std::int64_t kMaxExactInDouble = (std::int64_t{1} << 53) - 1;

// Where a value is.
struct PatchPlace {
  std::string expected_type;  // of an Object here; "": any
  bool is_in_object = false;
  bool is_in_collection = false;  // in a list or a map that the expression has made
  int depth = 0;
};

class PatchConverter {
 public:
  PatchConverter(std::size_t max_bytes, bool is_applied) : bytes_left_(max_bytes), is_applied_(is_applied) {}

  // A wrong type name counts before other errors.
  PatchJson convert_whole(const Value& value) {
    PatchJson json = convert(value, {.expected_type = std::string(patch_type_of(value))});
    if (!wrong_names_.empty()) return std::unexpected(fmt::format("type mismatch: {}", fmt::join(wrong_names_, "\n")));
    if (json || json.error() == kPatchTooLarge) return json;
    if (is_applied_) return std::unexpected("error applying patch: " + json.error());
    return std::unexpected("JSONPath valueExpression evaluated to a type that could not marshal to JSON: " +
                           json.error());
  }

  bool take_bytes(std::size_t bytes) {
    if (bytes > bytes_left_) return false;
    bytes_left_ -= bytes;
    return true;
  }

 private:
  static PatchJson too_large() { return std::unexpected(std::string(kPatchTooLarge)); }

  PatchJson convert(const Value& value, PatchPlace place) {
    if (++place.depth > api::kMaxJsonDepth) return std::unexpected("a value is nested too deeply");
    if (!take_bytes(kBytesPerPatchValue)) return too_large();
    if (value.has_value()) return convert(value.value(), place);
    if (!value.is(Kind::kList) && !value.is(Kind::kMap)) return convert_scalar(value, place);
    const std::string_view type = patch_type_of(value);
    if (type == kJsonPatchType) return std::unexpected("a JSONPatch cannot be a value");
    if (!type.empty()) {
      if (place.is_in_collection && !place.is_in_object) {
        return std::unexpected("an Object cannot be in a list or map that is the value; write a map in its place");
      }
      check_type_name(type, place.expected_type);
      place.is_in_object = true;
    } else if (Representation::json(value)) {
      place.is_in_object = false;
    } else if (place.is_in_object && place.is_in_collection) {
      return std::unexpected(fmt::format(
          "a {} cannot be directly in a list or map of an Object; write Object.FIELD{{...}}", value.type_name()));
    }
    place.is_in_collection = type.empty();
    return value.is(Kind::kList) ? convert_items(value, place) : convert_members(value, place);
  }

  PatchJson convert_items(const Value& list, const PatchPlace& place) {
    nlohmann::json items = nlohmann::json::array();
    for (std::size_t i = 0; i < list.size(); ++i) {
      PatchJson item = convert(list.at(i), place);
      if (!item) return item;
      items.push_back(std::move(*item));
    }
    return items;
  }

  PatchJson convert_members(const Value& map, const PatchPlace& place) {
    nlohmann::json members = nlohmann::json::object();
    const bool has_named_fields = !place.is_in_collection && !place.expected_type.empty();
    for (const auto& [key, value] : map.entries()) {
      if (!key.is(Kind::kString)) return std::unexpected(fmt::format("the key {} is not a string", key.text()));
      if (!take_bytes(key.as_string().size())) return too_large();
      PatchPlace inside = place;
      if (has_named_fields) inside.expected_type.append(".").append(key.as_string());
      PatchJson member = convert(value, std::move(inside));
      if (!member) return member;
      members[std::string(key.as_string())] = std::move(*member);
    }
    return members;
  }

  PatchJson convert_scalar(const Value& value, const PatchPlace& place) {
    const Kind kind = value.kind();
    if ((kind == Kind::kString || kind == Kind::kBytes) && !take_bytes(value.as_string().size())) return too_large();
    const bool is_refused = kind == Kind::kNull || kind == Kind::kDuration || kind == Kind::kTimestamp ||
                            (is_applied_ && (kind == Kind::kBytes || kind == Kind::kUint));
    if (place.is_in_object && is_refused) {
      return std::unexpected(fmt::format("a value of type {} cannot be part of an Object", value.type_name()));
    }
    if (kind == Kind::kDouble && std::abs(value.as_double()) < 0x1p63 &&
        value.as_double() == std::trunc(value.as_double())) {
      return nlohmann::json(static_cast<std::int64_t>(value.as_double()));
    }
    const bool is_inexact =
        (kind == Kind::kUint && value.as_uint() > kMaxExactInDouble) ||
        (kind == Kind::kInt && (value.as_int() > kMaxExactInDouble || value.as_int() < -kMaxExactInDouble));
    PatchJson json = value.to_json();
    if (is_inexact && !is_applied_ && !place.is_in_object) return nlohmann::json(json->dump());
    return json;
  }

  void check_type_name(std::string_view type, const std::string& expected) {
    if (expected.empty() || type == expected || wrong_names_.size() == kMaxWrongTypeNames) return;
    wrong_names_.push_back(
        fmt::format(R"(unexpected type name "{}", expected "{}", which matches field name path from root Object type)",
                    type, expected));
  }

  std::size_t bytes_left_;
  bool is_applied_;
  std::vector<std::string> wrong_names_;
};

}  // namespace

PatchJson apply_configuration_json(const Value& object, std::size_t max_bytes) {
  if (patch_type_of(object).empty()) {
    return std::unexpected(
        fmt::format("unsupported return type from ApplyConfiguration expression: {}", object.type_name()));
  }
  return PatchConverter(max_bytes, true).convert_whole(object);
}

PatchJson json_patch_json(const Value& operations, std::size_t max_bytes) {
  const std::string wrong_type = "type mismatch: JSONPatchType.expression should evaluate to array";
  if (!operations.is(Kind::kList)) return std::unexpected(wrong_type);
  PatchConverter converter(max_bytes, false);
  nlohmann::json patch = nlohmann::json::array();
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Value operation = operations.at(i);
    if (patch_type_of(operation) != kJsonPatchType) return std::unexpected(wrong_type + " of JSONPatch");
    if (!converter.take_bytes(3 * kBytesPerPatchValue)) return std::unexpected(std::string(kPatchTooLarge));
    nlohmann::json converted{{"op", ""}, {"path", ""}};
    for (const auto& [name, value] : operation.entries()) {
      PatchJson member = converter.convert_whole(value);
      if (!member) return member;
      converted[std::string(name.as_string())] = std::move(*member);
    }
    patch.push_back(std::move(converted));
  }
  return patch;
}

}  // namespace kubeloop::cel
