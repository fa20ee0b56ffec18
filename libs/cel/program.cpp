// Takes an expression through parser, checker, validators, estimator and planner, and runs the result.
#include "libs/cel/program.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "libs/base/text.hpp"
#include "libs/cel/check/checker.hpp"
#include "libs/cel/check/cost_estimate.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/run/planner.hpp"
#include "libs/cel/syntax/parser.hpp"

namespace kubeloop::cel {

// What an expression names.
struct Mentions {
  using Names = std::set<std::string, std::less<>>;
  Names variables;
  Names functions;
  Names selections;  // "variable field"
};

namespace {

void collect_mentions(const Expression& expression, Mentions& mentions) {
  using Form = Expression::Form;
  const auto& operands = expression.operands;
  for (const Expression& operand : operands) collect_mentions(operand, mentions);
  if (expression.meaning == Expression::Meaning::kVariable) mentions.variables.insert(expression.name);
  if (expression.form == Form::kCall) mentions.functions.insert(expression.name);
  if (operands.empty() || operands[0].meaning != Expression::Meaning::kVariable) return;
  if (expression.form == Form::kSelect || expression.form == Form::kHas || expression.form == Form::kOptionalSelect) {
    mentions.selections.insert(concatenated({operands[0].name, " ", expression.name}));
  }
  const bool is_index = expression.is_call_of("_[_]") || expression.is_call_of("_[?_]");
  if (is_index && operands[1].value.is(Kind::kString)) {
    mentions.selections.insert(concatenated({operands[0].name, " ", operands[1].value.as_string()}));
  }
}

Outcome run_plan(const Plan& plan, Frame frame) {
  try {
    Value value = plan.root->evaluate(frame);
    return {std::move(value), frame.meter.cost()};
  } catch (const CostLimitExceeded&) {
    return {Value::error("operation cancelled: actual cost limit exceeded"), frame.meter.cost(), true};
  }
}

}  // namespace

struct Program::Compiled {
  std::shared_ptr<const FunctionTable> functions;  // the nodes point into it
  Plan plan;
  TypePtr result_type;
  Range estimated_cost;
  Mentions mentions;
};

Outcome Program::run(std::span<const Value> variables, std::uint64_t cost_limit) const {
  const Plan& plan = compiled_->plan;
  if (plan.local_count == 0) return run_plan(plan, {variables, {}, Meter(cost_limit)});
  std::array<Value, 8> few;
  std::vector<Value> many(plan.local_count > few.size() ? plan.local_count : 0);
  return run_plan(plan, {variables, many.empty() ? std::span<Value>(few) : std::span(many), Meter(cost_limit)});
}

const TypePtr& Program::result_type() const {
  return compiled_->result_type;
}

Range Program::estimated_cost() const {
  return compiled_->estimated_cost;
}

bool Program::uses(std::string_view variable) const {
  return compiled_->mentions.variables.contains(variable);
}

bool Program::calls(std::string_view function) const {
  return compiled_->mentions.functions.contains(function);
}

bool Program::selects(std::string_view variable, std::string_view field) const {
  return compiled_->mentions.selections.contains(concatenated({variable, " ", field}));
}

const Environment& Environment::standard() {
  static const Environment environment = Environment().with_overloads(standard_overloads());
  return environment;
}

Environment Environment::with_variable(std::string name, TypePtr type) const {
  Environment derived = *this;
  const auto earlier = std::ranges::find(derived.variables_, name, &Variable::name);
  if (earlier != derived.variables_.end()) {
    earlier->type = std::move(type);
  } else {
    derived.variables_.push_back({std::move(name), std::move(type)});
  }
  return derived;
}

Environment Environment::with_overloads(std::vector<Overload> overloads) const {
  auto functions = functions_ ? std::make_shared<FunctionTable>(*functions_) : std::make_shared<FunctionTable>();
  functions->add(std::move(overloads));
  Environment derived = *this;
  derived.functions_ = std::move(functions);
  return derived;
}

std::expected<Program, CompileError> Environment::compile(std::string_view expression, CompileOptions options) const {
  auto compiled = std::make_shared<Program::Compiled>();
  compiled->functions = functions_ ? functions_ : standard().functions_;
  Diagnostics diagnostics(expression);
  Expression tree = parse(expression, diagnostics, options.has_bind);
  if (diagnostics.has_errors()) return std::unexpected(diagnostics.error(CompileError::Stage::kSyntax));

  PatternCache patterns;
  check_types(tree, variables_, *compiled->functions, options, diagnostics);
  if (options.is_checked && !diagnostics.has_errors()) validate_literals(tree, patterns, diagnostics);
  if (diagnostics.has_errors()) return std::unexpected(diagnostics.error(CompileError::Stage::kCheck));

  auto plan = plan_expression(tree, patterns);
  if (!plan) return std::unexpected(CompileError{CompileError::Stage::kInstantiation, plan.error(), plan.error()});
  compiled->plan = std::move(*plan);
  compiled->result_type = tree.type;
  compiled->estimated_cost = options.is_checked ? estimate_cost(tree, variables_) : Range{0, Range::kUnbounded};
  collect_mentions(tree, compiled->mentions);
  Program program;
  program.compiled_ = std::move(compiled);
  return program;
}

}  // namespace kubeloop::cel
