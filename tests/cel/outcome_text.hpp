// What an expression comes to, as one text that a table of cases can hold.
#pragma once
#include <span>
#include <string>

#include "libs/cel/program.hpp"

namespace kubeloop::cel {

// The value as Value::text() prints it, "error: " and the message of a run, or "refused: " and that of a compilation.
inline std::string outcome_text(std::string_view expression, const Environment& environment = Environment::standard(),
                                std::span<const Value> variables = {}) {
  const auto program = environment.compile(expression);
  if (!program) return "refused: " + program.error().message;
  const Value value = program->run(variables).value;
  return value.is_error() ? "error: " + std::string(value.as_string()) : value.text();
}

}  // namespace kubeloop::cel
