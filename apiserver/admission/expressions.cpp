// Compiles and evaluates match conditions.
#include "apiserver/admission/expressions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/evaluation.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

std::vector<admission::NamedExpression> compile_conditions(const admission::Compiler& compiler,
                                                           const Json& conditions) {
  std::vector<admission::NamedExpression> compiled;
  for (const auto& condition : conditions) {
    compiled.push_back({text_at(condition, "name"),
                        compiler.compile(text_at(condition, "expression"), admission::Purpose::kCondition)});
  }
  return compiled;
}

ConditionsOutcome match_conditions(std::span<const admission::NamedExpression> conditions, Evaluator& evaluator,
                                   const ExpressionInput& input, const PolicyInput& policy) {
  using Kind = ConditionsOutcome::Kind;
  constexpr std::uint64_t kConditionsBudget = 2'500'000;
  if (conditions.empty()) return {};
  ExpressionRun run(evaluator, input, {.params = policy.params, .variables = policy.variables}, kConditionsBudget);
  run.add_authorizer();
  const admission::NamedExpression* first_false = nullptr;
  std::vector<std::string> errors;
  for (const auto& condition : conditions) {
    const auto value = run.evaluate(condition.expression);
    if (value.is_false() && first_false == nullptr) first_false = &condition;
    if (value.is_error() && std::ranges::count(errors, value.as_string()) == 0) errors.emplace_back(value.as_string());
  }
  if (run.is_out_of_budget()) return {Kind::kError, ExpressionRun::kOutOfBudget};
  if (first_false != nullptr) return {Kind::kNoMatch, first_false->name};
  if (errors.empty()) return {};
  return {Kind::kError, errors.size() == 1 ? errors[0] : fmt::format("[{}]", fmt::join(errors, ", "))};
}

struct MatchConditions::Compiled {
  std::vector<admission::NamedExpression> conditions;
};

MatchConditions::MatchConditions(const Json& conditions) {
  if (conditions.empty()) return;
  compiled_ = std::make_shared<const Compiled>(Compiled{compile_conditions(admission::Compiler(), conditions)});
}

awaitable<ConditionsOutcome> MatchConditions::evaluate(std::shared_ptr<HubState> hub, ExpressionInput input) const {
  const auto compiled = compiled_;
  ConditionsOutcome outcome;
  if (!compiled) co_return outcome;
  Evaluator evaluator(std::move(hub), *input.user);
  const std::function<void()> work = [&] {
    outcome = match_conditions(compiled->conditions, evaluator, input, PolicyInput());
  };
  if (!evaluator.try_in_place(work)) co_await evaluator.finish(work);
  co_return outcome;
}

}  // namespace kubeloop::apiserver
