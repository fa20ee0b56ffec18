// Compiles and runs the expressions of checks, and explains why one is not true.
#include "scenario-runner/language/expression.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/fields.hpp"
#include "scenario-runner/language/pattern.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;
using FieldNames = std::vector<std::string>;

// Ten times what Kubernetes allows a rule: a check may go through all pods of a cluster.
constexpr std::uint64_t kMaxExpressionCost = 10 * cel::kPerCallCostLimit;
constexpr std::size_t kMaxShownFields = 4;
constexpr std::size_t kMaxShownObjects = 5;

cel::Environment environment_for(CheckExpression::Subject subject, const std::vector<std::string>& names) {
  static const cel::Environment kOne =
      cel::Environment::standard().with_variable("self", cel::dyn_type()).with_variable("object", cel::dyn_type());
  static const cel::Environment kAll =
      cel::Environment::standard().with_variable("objects", cel::list_type(cel::dyn_type()));
  if (subject != CheckExpression::Subject::kNamedValues)
    return subject == CheckExpression::Subject::kOneObject ? kOne : kAll;
  cel::Environment named = cel::Environment::standard();
  for (const auto& name : names) named = named.with_variable(name, cel::dyn_type());
  return named;
}

bool is_in_identifier(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) || c == '_';
}

// The length of the string literal with which `text` begins.
std::size_t literal_length(std::string_view text) {
  std::size_t end = 1;
  while (end < text.size() && text[end] != text[0]) end += text[end] == '\\' ? 2 : 1;
  return std::min(end + 1, text.size());
}

// The chains such as self.spec.replicas in a valid expression, without their first word and a final call.
std::vector<FieldNames> selected_fields(std::string_view text) {
  std::vector<FieldNames> found;
  while (!text.empty()) {
    if (text[0] == '"' || text[0] == '\'') {
      text.remove_prefix(literal_length(text));
      continue;
    }
    const auto end = std::ranges::find_if(text, [](char c) { return !is_in_identifier(c) && c != '.'; });
    const std::string_view chain(text.begin(), end);
    text.remove_prefix(std::max<std::size_t>(chain.size(), 1));
    if (!chain.starts_with("self.") && !chain.starts_with("object.")) continue;
    const auto words = split(chain, '.');
    FieldNames names(words.begin() + 1, words.end());
    if (text.starts_with('(') || names.back().empty()) names.pop_back();
    if (!names.empty() && std::ranges::find(found, names) == found.end()) found.push_back(std::move(names));
  }
  return found;
}

// "spec.replicas is 3", "status is not set"
std::string value_of_field(const json& object, const FieldNames& names) {
  const json* value = &object;
  std::string path;
  for (const auto& name : names) {
    path += (path.empty() ? "" : ".") + name;
    value = &api::member_of(*value, name);
    if (value->is_null()) return path + " is not set";
  }
  return path + " is " + short_json(*value);
}

std::string compile_error_text(const cel::CompileError& error, const std::string& text,
                               CheckExpression::Subject subject) {
  std::string message = "the expression does not compile: " + error.message;
  if (error.line > 0 && text.contains('\n')) {
    message += fmt::format(" (in its line {}, column {})", error.line, error.column);
  } else if (error.column > 0) {
    message += fmt::format(" (at its character {})", error.column);
  }
  if (!error.message.contains("undeclared reference") || subject == CheckExpression::Subject::kNamedValues)
    return message;
  return message + (subject == CheckExpression::Subject::kOneObject
                        ? R"(; the object is "self" or "object")"
                        : R"(; without "count", the only variable is the list "objects")");
}

}  // namespace

Result<std::shared_ptr<const CheckExpression>> CheckExpression::compile(const std::string& text, Subject subject,
                                                                        bool hides_values,
                                                                        const std::vector<std::string>& names) {
  auto program = environment_for(subject, names).compile(text);
  if (!program) return failure(400, "BadRequest", compile_error_text(program.error(), text, subject));
  const cel::Type& type = *program->result_type();
  if (type.kind != cel::Kind::kBool && type.kind != cel::Kind::kDyn) {
    return failure(400, "BadRequest", "the expression must be true or false, but its type is " + type.text());
  }
  auto compiled = std::make_shared<CheckExpression>();
  compiled->text_ = text;
  compiled->subject_ = subject;
  compiled->hides_values_ = hides_values;
  compiled->program_ = std::move(*program);
  if (subject == Subject::kOneObject) compiled->fields_ = selected_fields(text);
  return compiled;
}

std::string CheckExpression::shown() const {
  if (hides_values_) return "the expression";
  std::string line;
  for (const char c : text_) {
    if (!is_space(c)) {
      line += c;
    } else if (!line.empty() && line.back() != ' ') {
      line += ' ';
    }
  }
  if (line.ends_with(' ')) line.pop_back();
  return "`" + line + "`";
}

std::string CheckExpression::run(const std::vector<cel::Value>& variables) const {
  const cel::Outcome outcome = program_.run(variables, kMaxExpressionCost);
  if (outcome.is_over_limit) throw CheckGivenUp(fmt::format("{} costs more than {}", shown(), kMaxExpressionCost));
  const cel::Value& value = outcome.value;
  if (value.is_true()) return "";
  if (value.is_false()) return shown() + " is false";
  if (hides_values_) return shown() + " is neither true nor false";
  if (value.is_error()) return fmt::format("{} fails with \"{}\"", shown(), value.as_string());
  return fmt::format("{} is neither true nor false: its type is {}", shown(), value.type_name());
}

std::string CheckExpression::problem(const json& object) const {
  std::string found = run(std::vector(2, cel::Value::from_json(object)));
  if (found.empty() || hides_values_ || fields_.empty()) return found;
  std::vector<std::string> values;
  for (const auto& names : fields_) {
    std::string value = value_of_field(object, names);
    if (values.size() < kMaxShownFields && std::ranges::find(values, value) == values.end())
      values.push_back(std::move(value));
  }
  return fmt::format("{}: {}", found, fmt::join(values, ", "));
}

std::string CheckExpression::problem(const std::vector<const json*>& objects) const {
  std::vector<cel::Value> values;
  std::vector<std::string> names;
  for (const json* object : objects) {
    values.push_back(cel::Value::from_json(*object));
    if (names.size() < kMaxShownObjects) names.push_back(text_at(*object, {"metadata", "name"}));
  }
  std::string found = run(std::vector(1, cel::Value::list(std::move(values))));
  if (found.empty()) return found;
  if (objects.empty()) return found + ": no object is selected";
  const std::string more =
      objects.size() > names.size() ? fmt::format(" and {} more", objects.size() - names.size()) : "";
  return fmt::format("{}: the objects are {}{}", found, fmt::join(names, ", "), more);
}

std::string CheckExpression::problem_of_named(const std::vector<json>& values) const {
  std::vector<cel::Value> variables;
  variables.reserve(values.size());
  for (const json& value : values) variables.push_back(cel::Value::from_json(value));
  return run(variables);
}

}  // namespace kubeloop::simulator
