// The types of a mutation: JSONPatch, Object, and Object.spec and so on for its parts. Nothing is known of the fields
// of an Object before it is applied. At run time they are maps that know the name of their type. Source:
// k8s.io/apiserver/pkg/cel/mutation.
#pragma once
#include <span>

#include "libs/cel/library/messages.hpp"
#include "libs/cel/overload.hpp"

namespace kubeloop::cel {

inline constexpr std::string_view kObjectType = "Object";
inline constexpr std::string_view kJsonPatchType = "JSONPatch";
inline constexpr std::string_view kEscapeKeyFunction = "jsonpatch.escapeKey";

// kEscapeKeyFunction. An environment that has it also has the types.
std::vector<Overload> patch_overloads();

bool is_patch_type(std::string_view name);
// Null if the type has no such field.
TypePtr patch_field_type(std::string_view type, std::string_view field);

// The result points into `type` and into the names of the fields.
Value make_patch_value(std::string_view type, std::span<const MessageField> fields, Meter& meter);
// What selecting a field that is not set gives; nothing if `owner` is of another type.
std::optional<Value> unset_patch_field(const Value& owner, const Value& field);

}  // namespace kubeloop::cel
