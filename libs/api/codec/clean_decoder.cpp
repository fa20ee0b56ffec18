// Implements decode_clean() (json.hpp): decodes documents without errors and warnings, which are nearly all, in place
// and without copies. All others are left to StructDecoder (struct_decoder.cpp), which also produces the messages.
#include <algorithm>
#include <limits>

#include "libs/api/codec/json.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/schema/either.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

bool is_int32(const json& value) {
  if (!value.is_number_integer()) return false;
  const auto number = value.get<std::int64_t>();
  return number >= std::numeric_limits<std::int32_t>::min() && number <= std::numeric_limits<std::int32_t>::max();
}

// Whether the text is a time of this century exactly as Kubernetes writes it.
bool is_canonical_time(const std::string& text, bool is_micro) {
  const std::size_t length = is_micro ? 27 : 20;  // 2006-01-02T15:04:05.000000Z, 2006-01-02T15:04:05Z
  return text.size() == length && text.starts_with("20") && text[19] == (is_micro ? '.' : 'Z') && text.back() == 'Z' &&
         parse_time(text).has_value();
}

bool decode_clean_quantity(const Field& field, json& value) {
  auto quantity = parse_quantity(value.get_ref<const std::string&>());
  if (!quantity) return false;
  const bool is_resource = field.shape == Shape::kMap && field.alias == "v1.ResourceList";
  value = is_resource ? quantity->rounded_up_to_milli().text() : quantity->text();
  return true;
}

// Lists, which no valid object has there, are left to StructDecoder.
bool decode_clean_either(const Type& type, json& value) {
  const Field* field = alternative_for(type, value.type());
  if (field == nullptr || value.is_array()) return false;
  return value.is_boolean() || decode_clean(*field->type, value);
}

bool decode_clean_value(const Field& field, json& value) {
  const bool is_text = value.is_string();
  switch (field.scalar) {
    case Scalar::kNone:
      return field.type->is_either ? decode_clean_either(*field.type, value) : decode_clean(*field.type, value);
    case Scalar::kString:
    case Scalar::kDuration:
      return is_text;
    case Scalar::kBool:
      return value.is_boolean();
    case Scalar::kInt32:
      return is_int32(value);
    case Scalar::kInt64:
      return value.is_number_integer();
    case Scalar::kDouble:
      return value.is_number_integer();
    case Scalar::kBytes:
      return is_text && value.get_ref<const std::string&>().find_first_of("\r\n") == std::string::npos &&
             crypto::base64_decode(value.get_ref<const std::string&>());
    case Scalar::kQuantity:
      return is_text && decode_clean_quantity(field, value);
    case Scalar::kIntOrString:
      return is_text || is_int32(value);
    case Scalar::kTime:
    case Scalar::kMicroTime:
      return is_text && is_canonical_time(value.get_ref<const std::string&>(), field.scalar == Scalar::kMicroTime);
    case Scalar::kRaw:
      return true;
  }
  return false;
}

bool is_empty_scalar(const json& value) {
  if (value.is_string()) return value.get_ref<const std::string&>().empty();
  return value == false || value == 0;
}

// Whether Kubernetes' encoder omits the value of an omitempty field. Structs, quantities and times are never omitted.
bool is_omitted(const Field& field, const json& value) {
  if (!field.is_omitted_when_empty || field.is_pointer) return false;
  if (field.shape != Shape::kOne) return value.empty();
  switch (field.scalar) {
    case Scalar::kString:
    case Scalar::kBytes:
    case Scalar::kInt32:
    case Scalar::kInt64:
    case Scalar::kBool:
    case Scalar::kDouble:
      return is_empty_scalar(value);
    default:
      return false;
  }
}

bool decode_clean_field(const Field& field, json& value) {
  if (field.shape == Shape::kOne) return decode_clean_value(field, value);
  if (field.shape == Shape::kList ? !value.is_array() : !value.is_object()) return false;
  return std::all_of(value.begin(), value.end(), [&](json& element) { return decode_clean_value(field, element); });
}

}  // namespace

bool decode_clean(const Type& type, json& object) {
  if (!object.is_object()) return false;
  auto& members = object.get_ref<json::object_t&>();
  for (auto it = members.begin(); it != members.end();) {
    const Field* field = type.find(it->first);
    if (field == nullptr || field->is_disabled) return false;
    json& value = it->second;
    if (!value.is_null() && !decode_clean_field(*field, value)) return false;
    if (value.is_null() || is_omitted(*field, value)) {
      it = members.erase(it);
      continue;
    }
    // Kubernetes' storage format does not distinguish an empty list or map from an absent one. With `pointer`, the
    // difference matters before the object is stored.
    if (field->shape != Shape::kOne && !field->is_pointer && value.empty()) value = nullptr;
    ++it;
  }
  return true;
}

}  // namespace kubeloop::api
