// JSON values as Kubernetes sees those of a custom object, where a number is either an int64 or a float64: their order,
// their equality, and how messages print them. Pure.
#pragma once
#include <compare>
#include <cstdint>
#include <string>

#include <nlohmann/json.hpp>

namespace kubeloop::apiserver::structural {

using Json = nlohmann::json;

// Whether it is a number without fraction and exponent that fits int64.
bool is_int64(const Json& value);
// The member, also if its value is null; a null pointer if it is absent, or `object` is none.
const Json* find_member(const Json& object, const std::string& name);

enum class Numbers : std::uint8_t { kByType, kByValue };  // whether 1 differs from 1.0, or equals it
// A total order of all values.
std::weak_ordering compare(const Json& left, const Json& right, Numbers numbers);

// As Go's %v: 1.5, 1e+06.
std::string go_float(double number);
// As Go's json.Marshal, which writes 1.0 as 1 and escapes <, > and &.
std::string go_json(const Json& value);
// As a validation error shows its bad value.
std::string shown(const Json& value);

}  // namespace kubeloop::apiserver::structural
