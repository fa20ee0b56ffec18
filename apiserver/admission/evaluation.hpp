// Runs the expressions of admission for one request without holding the event loop. The work is a pure function that
// may run several times: first in place with a small allowance of cost; then, if that was not enough or an authorizer
// had to wait, beside the event loop, until it has had all the answers that it asks for.
#pragma once
#include <array>
#include <map>
#include <set>
#include <span>

#include "apiserver/admission/expressions.hpp"
#include "libs/admission/authorizer.hpp"
#include "libs/admission/compiler.hpp"

namespace kubeloop::apiserver {

// Lives as long as the admission of one request; remembers the authorizers' answers.
class Evaluator {
 public:
  // `user` must outlive it.
  Evaluator(std::shared_ptr<HubState> hub, const User& user);
  Evaluator(const Evaluator&) = delete;

  // Calls `work` in place. If false, what it has computed means nothing: call finish() with it.
  bool try_in_place(const std::function<void()>& work);
  awaitable<void> finish(const std::function<void()>& work);

  // For `work`: runs a program with Kubernetes' limit of cost.
  cel::Outcome run(const cel::Program& program, std::span<const cel::Value> variables);
  const admission::Ask& ask() const { return ask_; }
  // For `work`, before it does something that may take long. If false, it must leave that out, and will run again.
  bool may_take_long();
  // Counts other work against the allowance.
  void spend(std::uint64_t cost) { allowance_ -= std::min(allowance_, cost); }

 private:
  // In CEL's units of cost, of which one takes some tens of nanoseconds.
  static constexpr std::uint64_t kAllowance = 20'000;

  const admission::Answer* find_answer(const admission::Question& question);

  std::shared_ptr<HubState> hub_;
  const User& user_;
  admission::Ask ask_;
  std::uint64_t allowance_ = kAllowance;
  bool is_on_loop_ = true;
  bool has_given_up_ = false;
  std::map<admission::Question, admission::Answer> answers_;
  std::set<admission::Question> unanswered_;
};

// What the expressions of a policy see beyond the request.
struct PolicyInput {
  const nlohmann::json* params = nullptr;
  const nlohmann::json* namespace_object = nullptr;
  std::span<const admission::NamedExpression> variables;  // with different names
};

// One list of expressions, which share a budget of cost and the values of the variables. All arguments of the
// constructor must outlive it and its results.
class ExpressionRun {
 public:
  static constexpr const char* kOutOfBudget =
      "validation failed due to running out of cost budget, no further validation rules will be run";

  ExpressionRun(Evaluator& evaluator, const ExpressionInput& input, const PolicyInput& policy, std::uint64_t budget);
  ExpressionRun(const ExpressionRun&) = delete;

  // Without this, an expression that reads `authorizer` fails.
  void add_authorizer() { has_authorizer_ = true; }
  // The result, or an error value with Kubernetes' whole message. It means nothing once the budget is exceeded.
  cel::Value evaluate(const admission::Expression& expression);
  bool is_out_of_budget() const { return cost_ > budget_; }
  std::uint64_t remaining_budget() const { return budget_ - std::min(budget_, cost_); }

 private:
  void parse_managed_fields();
  cel::Value run(const admission::Expression& expression);
  cel::Value compute_variable(const admission::NamedExpression& variable);

  Evaluator& evaluator_;
  const ExpressionInput& input_;
  std::array<cel::Value, admission::kSlotCount> values_;
  std::array<const nlohmann::json*, 3> objects_;  // object, oldObject and params
  std::vector<std::shared_ptr<const nlohmann::json>> parsed_objects_;
  std::uint64_t budget_;
  std::uint64_t cost_ = 0;
  int variable_depth_ = 0;
  bool has_authorizer_ = false;
};

std::vector<admission::NamedExpression> compile_conditions(const admission::Compiler& compiler,
                                                           const nlohmann::json& conditions);
// For `work`.
ConditionsOutcome match_conditions(std::span<const admission::NamedExpression> conditions, Evaluator& evaluator,
                                   const ExpressionInput& input, const PolicyInput& policy);

}  // namespace kubeloop::apiserver
