// Checks the form of a webhook's answer, with the errors of Go's decoder. Pure.
#pragma once
#include <span>
#include <string_view>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

// "bool", "number", "string", "array" or "object".
std::string_view json_type_in_go(const Json& value);

// A field of an answer, and what Go calls it when its value has a wrong type.
struct AnswerField {
  const char* path;  // "response.allowed"; "response.warnings.*" for each item or member
  const char* json_type;
  const char* go_struct;
  const char* go_type;
};
// The error for the first field that is neither absent, null, nor of its type.
Result<void> check_answer_fields(const Json& answer, std::span<const AnswerField> fields);
// For a review of version v1, the answer must name its own kind.
Result<void> check_answer_kind(const Json& answer, std::string_view group, std::string_view kind);

}  // namespace kubeloop::apiserver
