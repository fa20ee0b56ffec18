// The type checker: gives each part of an expression its type, each name its meaning and each call its overloads.
// Source of rules and messages: checker/ of cel-go.
#pragma once
#include <span>

#include "libs/cel/check/function_table.hpp"
#include "libs/cel/program.hpp"
#include "libs/cel/syntax/expression.hpp"

namespace kubeloop::cel {

// Unless `options.is_checked`, it only resolves names: all types are dyn, and what is unknown fails when it is run.
void check_types(Expression& expression, std::span<const Variable> variables, const FunctionTable& functions,
                 CompileOptions options, Diagnostics& diagnostics);

// The field of an object that an expression means by that name, or null. A reserved word need not be escaped.
const ObjectField* find_selected_field(const Type& object, std::string_view name);

}  // namespace kubeloop::cel
