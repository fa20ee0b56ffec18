// Ways through a schema: to all schemas in it, and along the path of a field.
#include <fmt/format.h>

#include "apiserver/kinds/custom/schema/checks.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver::definition_checks {
namespace {

// Takes the next token of a field's path: one of . [ ], a text in single quotes, or a name. Empty at the end.
std::string_view take_path_token(std::string_view& rest) {
  std::size_t size = std::max<std::size_t>(rest.find_first_of(".[]"), 1);
  if (rest.starts_with('\'')) {
    size = 1;
    while (size < rest.size() && (rest[size] != '\'' || rest[size - 1] == '\\')) ++size;
    ++size;
  }
  const auto token = rest.substr(0, size);
  rest.remove_prefix(token.size());
  return token;
}

Result<std::string> unquoted_name(std::string_view token) {
  constexpr std::string_view kEscapes = "abfnrtv'\\", kMeanings = "\a\b\f\n\r\t\v'\\";
  if (token.size() < 2 || !token.starts_with('\'') || !token.ends_with('\'')) {
    return failure(api::bad_request(fmt::format("expected single quoted string but got {}", token)));
  }
  std::string name;
  for (std::size_t i = 1; i + 1 < token.size(); ++i) {
    if (token[i] != '\\' || i + 2 == token.size()) {
      name += token[i];
      continue;
    }
    const auto escape = kEscapes.find(token[++i]);
    if (escape == kEscapes.npos) {
      return failure(api::bad_request(fmt::format("invalid string literal: invalid escape char \\{}", token[i])));
    }
    name += kMeanings[escape];
  }
  return name;
}

// Takes ".name" or "['name']".
Result<std::string> take_path_step(std::string_view& rest, Brackets brackets) {
  const auto opening = take_path_token(rest);
  if (opening != "." && opening != "[")
    return failure(api::bad_request(fmt::format("expected [ or . but got: {}", opening)));
  if (opening == "[" && brackets == Brackets::kRefused)
    return failure(api::bad_request("array notation is not allowed"));
  const auto name = take_path_token(rest);
  if (name.empty()) return failure(api::bad_request("unexpected end of JSON path"));
  if (opening == ".") return std::string(name);
  const auto closing = take_path_token(rest);
  if (closing != "]") return failure(api::bad_request(fmt::format("expected ] but got {}", closing)));
  return unquoted_name(name);
}

}  // namespace

Result<FoundField> find_field(std::string_view path, const Json& schema, Brackets brackets) {
  FoundField found;
  found.schema = &schema;
  while (!path.empty()) {
    auto name = take_path_step(path, brackets);
    if (!name) return std::unexpected(name.error());
    const Json& properties = member(*found.schema, "properties");
    found.schema = properties.empty() ? &member(*found.schema, "additionalProperties") : &member(properties, *name);
    if (found.schema->is_null()) return failure(api::bad_request("does not refer to a valid field"));
    found.steps.push_back(std::move(*name));
  }
  return found;
}

void for_each_schema(const Json& schema, const std::function<void(const Json&)>& visit) {
  if (!schema.is_object()) return;
  visit(schema);
  for_each_schema(member(schema, "items"), visit);
  for (const char* keyword : {"allOf", "anyOf", "oneOf"}) {
    for (const Json& inner : member(schema, keyword)) for_each_schema(inner, visit);
  }
  for_each_schema(member(schema, "not"), visit);
  for (const Json& inner : member(schema, "properties")) for_each_schema(inner, visit);
  for_each_schema(member(schema, "additionalProperties"), visit);
}

void for_each_under(const api::FieldValue& schema, std::string_view keyword, const FieldErrors& errors,
                    const std::function<void(const api::FieldValue&)>& visit) {
  const api::FieldValue all(schema, keyword);
  std::size_t index = 0;
  for (auto it = all.value->begin(); it != all.value->end() && errors.size() < api::field::kEnoughErrors; ++it) {
    if (all.value->is_array()) {
      visit(api::FieldValue(all, index++));
      continue;
    }
    api::FieldValue entry(all, it.key());
    entry.index = api::FieldValue::kMapKey;
    visit(entry);
  }
}

}  // namespace kubeloop::apiserver::definition_checks
