// Builds the message of each kind of validation error, character by character as Go and Kubernetes print it.
#include "libs/api/field_error.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "libs/api/codec/json_text.hpp"
#include "libs/base/go_quoted.hpp"

namespace kubeloop::api {
namespace {

StatusCause cause(std::string path, std::string_view reason, std::string body, std::string_view detail) {
  if (!detail.empty()) {
    body += ": ";
    body += detail;
  }
  return {std::string(reason), std::move(body), std::move(path)};
}

}  // namespace

std::string go_quoted(std::string_view text) {
  return kubeloop::go_quoted(text);
}

std::string printed_value(const nlohmann::json& value) {
  if (value.is_string()) return go_quoted(value.get_ref<const std::string&>());
  return json_text(value);
}

namespace field {

StatusCause required(std::string path, std::string_view detail) {
  return cause(std::move(path), "FieldValueRequired", "Required value", detail);
}

StatusCause invalid(std::string path, const nlohmann::json& value, std::string_view detail) {
  return cause(std::move(path), "FieldValueInvalid", "Invalid value: " + printed_value(value), detail);
}

StatusCause invalid_text(std::string path, std::string_view shown, std::string_view detail) {
  return cause(std::move(path), "FieldValueInvalid", fmt::format("Invalid value: {}", shown), detail);
}

StatusCause not_supported(std::string path, const nlohmann::json& value, const std::vector<std::string>& supported) {
  std::string detail;
  for (const auto& text : supported) detail += (detail.empty() ? "supported values: " : ", ") + go_quoted(text);
  return cause(std::move(path), "FieldValueNotSupported", "Unsupported value: " + printed_value(value), detail);
}

StatusCause duplicate(std::string path, const nlohmann::json& value) {
  return cause(std::move(path), "FieldValueDuplicate", "Duplicate value: " + printed_value(value), "");
}

StatusCause not_found(std::string path, const nlohmann::json& value) {
  return cause(std::move(path), "FieldValueNotFound", "Not found: " + printed_value(value), "");
}

StatusCause forbidden(std::string path, std::string_view detail) {
  return cause(std::move(path), "FieldValueForbidden", "Forbidden", detail);
}

StatusCause too_long(std::string path, std::int64_t limit_bytes) {
  std::string detail = limit_bytes < 0    ? "value is too long"
                       : limit_bytes == 1 ? "may not be more than 1 byte"
                                          : fmt::format("may not be more than {} bytes", limit_bytes);
  return cause(std::move(path), "FieldValueTooLong", "Too long", detail);
}

StatusCause too_many(std::string path, std::int64_t actual, std::int64_t limit) {
  std::string detail = limit < 0    ? "has too many items"
                       : limit == 1 ? "must have at most 1 item"
                                    : fmt::format("must have at most {} items", limit);
  return cause(std::move(path), "FieldValueTooMany", fmt::format("Too many: {}", actual), detail);
}

std::vector<StatusCause> invalid_each(const std::string& path, const nlohmann::json& value,
                                      const std::vector<std::string>& messages) {
  std::vector<StatusCause> causes;
  for (const auto& message : messages) causes.push_back(invalid(path, value, message));
  return causes;
}

}  // namespace field

}  // namespace kubeloop::api
