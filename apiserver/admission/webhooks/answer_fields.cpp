// Checks the types of an answer's fields, and its kind.
#include "apiserver/admission/webhooks/answer_fields.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/codec/nested_member.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

std::string_view json_type_in_go(const Json& value) {
  return value.is_boolean() ? "bool" : value.type_name();
}

Result<void> check_answer_fields(const Json& answer, std::span<const AnswerField> fields) {
  for (const AnswerField& field : fields) {
    std::string_view path = field.path;
    const bool is_for_items = path.ends_with(".*");
    if (is_for_items) path.remove_suffix(2);
    const Json* value = &api::json_at(answer, path);
    auto is_wrong = [&](const Json& one) { return !one.is_null() && json_type_in_go(one) != field.json_type; };
    if (is_for_items) {
      const auto wrong = std::ranges::find_if(*value, is_wrong);
      if (wrong == value->end()) continue;
      value = &*wrong;
    }
    if (!is_wrong(*value)) continue;
    return failure(api::plain_error(fmt::format("json: cannot unmarshal {} into Go struct field {}.{} of type {}",
                                                json_type_in_go(*value), field.go_struct, path, field.go_type)));
  }
  return {};
}

Result<void> check_answer_kind(const Json& answer, std::string_view group, std::string_view kind) {
  const auto& given_version = text_at(answer, "apiVersion");
  const auto& given_kind = text_at(answer, "kind");
  if (!given_version.empty() && !given_kind.empty()) return {};
  return failure(api::plain_error(fmt::format("expected webhook response of {}/v1, Kind={}, got {}, Kind={}", group,
                                              kind, given_version.empty() ? "/" : given_version, given_kind)));
}

}  // namespace kubeloop::apiserver
