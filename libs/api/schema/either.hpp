// A type with Type::is_either is a struct in protobuf, but in JSON only the value of one of its fields.
#pragma once
#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {

// The field of `type` that takes an object, an array or a boolean; null when it has none for this type of JSON value.
inline const Field* alternative_for(const Type& type, nlohmann::json::value_t given) {
  using Given = nlohmann::json::value_t;
  for (const Field& field : type.fields) {
    if (given == Given::array && field.shape == Shape::kList) return &field;
    if (given == Given::object && field.shape == Shape::kOne && field.type != nullptr) return &field;
    if (given == Given::boolean && field.scalar == Scalar::kBool) return &field;
  }
  return nullptr;
}

}  // namespace kubeloop::api
