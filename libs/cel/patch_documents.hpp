// Turns the result of a mutation (library/patch_types.hpp) into JSON. Pure. Source:
// k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch.
#pragma once
#include <expected>
#include <string>

#include "libs/cel/value.hpp"

namespace kubeloop::cel {

inline constexpr std::string_view kPatchTooLarge = "the result of the expression is too large";

// Both return kPatchTooLarge if the JSON would take much more than `max_bytes` of memory. The other errors say which
// part has a wrong type name, or no JSON.

// Of an Object.
std::expected<nlohmann::json, std::string> apply_configuration_json(const Value& object, std::size_t max_bytes);
// Of a list of JSONPatch.
std::expected<nlohmann::json, std::string> json_patch_json(const Value& operations, std::size_t max_bytes);

}  // namespace kubeloop::cel
