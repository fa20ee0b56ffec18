// Implements Evaluator and ExpressionRun.
#include "apiserver/admission/evaluation.hpp"

#include <fmt/format.h>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

// A question as the authorizers take it. It points into the arguments.
struct AskedAccess {
  AskedAccess(const admission::Question& q, const User& user) {
    if (!q.account.empty()) {
      account.name = fmt::format("system:serviceaccount:{}:{}", q.account_namespace, q.account);
      account.groups = {"system:serviceaccounts", "system:serviceaccounts:" + q.account_namespace};
    }
    const User* subject = q.account.empty() ? &user : &account;
    if (q.path.empty()) {
      access = {subject, q.verb, q.group, "*", q.resource, q.subresource, q.namespace_, q.name, q.field_selector};
    } else {
      access = {.user = subject, .verb = q.verb, .is_path = true, .path = q.path};
    }
  }
  AskedAccess(const AskedAccess&) = delete;

  User account;
  Access access;
};

admission::Answer answer_for_expression(const Decision& decision) {
  return {.is_allowed = decision.is_allowed, .reason = decision.reason(), .error = decision.error};
}

admission::Question question_of_request(const Json& request) {
  admission::Question question;
  question.group = text_at(member(request, "requestResource"), "group");
  question.resource = text_at(member(request, "requestResource"), "resource");
  question.subresource = text_at(request, "requestSubResource");
  question.namespace_ = text_at(request, "namespace");
  question.name = text_at(request, "name");
  return question;
}

cel::Value value_or_null(const Json* json) {
  return json ? cel::Value::from_json(*json) : cel::Value();
}

}  // namespace

Evaluator::Evaluator(std::shared_ptr<HubState> hub, const User& user)
    : hub_(std::move(hub)),
      user_(user),
      ask_([this](const admission::Question& question) { return find_answer(question); }) {}

const admission::Answer* Evaluator::find_answer(const admission::Question& question) {
  if (const auto known = answers_.find(question); known != answers_.end()) return &known->second;
  if (is_on_loop_) {
    const AskedAccess asked(question, user_);
    if (const auto decision = hub_->serving.authorizer->decide_now(asked.access)) {
      return &(answers_[question] = answer_for_expression(*decision));
    }
  }
  unanswered_.insert(question);
  return nullptr;
}

cel::Outcome Evaluator::run(const cel::Program& program, std::span<const cel::Value> variables) {
  constexpr std::uint64_t kCostOfStarting = 5;
  if (!is_on_loop_ || hub_->options.worker == nullptr) return program.run(variables);
  if (has_given_up_) return {.value = cel::Value::error("not run")};
  auto outcome = program.run(variables, allowance_);
  has_given_up_ = has_given_up_ || outcome.is_over_limit || allowance_ == 0;
  spend(outcome.cost + kCostOfStarting);
  return outcome;
}

bool Evaluator::may_take_long() {
  if (!is_on_loop_ || hub_->options.worker == nullptr) return true;
  has_given_up_ = true;
  return false;
}

bool Evaluator::try_in_place(const std::function<void()>& work) {
  is_on_loop_ = true;
  has_given_up_ = false;
  work();
  return !has_given_up_ && unanswered_.empty();
}

// Each round has more answers than the one before, and the budget limits how many one round can ask for.
awaitable<void> Evaluator::finish(const std::function<void()>& work) {
  auto run_work = [&work] {
    work();
    return true;
  };
  do {
    const auto questions = std::exchange(unanswered_, {});
    for (const auto& question : questions) {
      const AskedAccess asked(question, user_);
      const Decision decision = co_await hub_->serving.authorizer->decide(asked.access);
      answers_[question] = answer_for_expression(decision);
    }
    is_on_loop_ = false;
    co_await run_aside(hub_->options.worker, kLongWork + 1, run_work);
  } while (!unanswered_.empty());
  allowance_ = kAllowance;  // others have had their turn
}

ExpressionRun::ExpressionRun(Evaluator& evaluator, const ExpressionInput& input, const PolicyInput& policy,
                             std::uint64_t budget)
    : evaluator_(evaluator), input_(input), objects_{input.object, input.old_object, policy.params}, budget_(budget) {
  values_[admission::kObject] = value_or_null(input.object);
  values_[admission::kOldObject] = value_or_null(input.old_object);
  values_[admission::kRequest] = value_or_null(input.request);
  values_[admission::kNamespaceObject] = value_or_null(policy.namespace_object);
  values_[admission::kParams] = value_or_null(policy.params);
  if (policy.variables.empty()) return;
  std::vector<std::string> names;
  names.reserve(policy.variables.size());
  for (const auto& variable : policy.variables) names.push_back(variable.name);
  auto compute = [this, variables = policy.variables](std::size_t index) { return compute_variable(variables[index]); };
  values_[admission::kVariables] = cel::Value::lazy_object("kubernetes.variables", std::move(names), compute);
}

// Objects keep metadata.managedFields as text, which CEL would read as null.
void ExpressionRun::parse_managed_fields() {
  constexpr std::array kSlots{admission::kObject, admission::kOldObject, admission::kParams};
  for (std::size_t i = 0; i < kSlots.size(); ++i) {
    const Json*& object = objects_[i];
    if (object == nullptr || !member(member(*object, "metadata"), "managedFields").is_binary()) continue;
    if (!evaluator_.may_take_long()) return;
    parsed_objects_.push_back(std::make_shared<const Json>(Json::parse(api::json_text(*object), nullptr, false)));
    object = parsed_objects_.back().get();
    values_[kSlots[i]] = cel::Value::from_json(*object);
  }
}

cel::Value ExpressionRun::run(const admission::Expression& expression) {
  const cel::Program& program = *expression.program;
  if (expression.text.contains("managedFields")) parse_managed_fields();
  const bool asks = has_authorizer_ && (program.uses("authorizer") || program.uses("authorizer.requestResource"));
  if (asks && values_[admission::kAuthorizer].is(cel::Kind::kNull)) {
    const auto& ask = evaluator_.ask();
    values_[admission::kAuthorizer] = admission::authorizer_value(ask);
    values_[admission::kRequestResource] = admission::resource_check_value(ask, question_of_request(*input_.request));
  }
  const std::size_t count = asks ? admission::kSlotCount : admission::kAuthorizer;
  auto outcome = evaluator_.run(program, std::span(values_).first(count));
  cost_ += std::min(outcome.cost, budget_ + 1);
  return std::move(outcome.value);
}

cel::Value ExpressionRun::compute_variable(const admission::NamedExpression& variable) {
  // A variable may read another one, and through dyn(variables) even itself. Each level needs room on the stack.
  constexpr int kMaxVariableDepth = 32;
  auto fail = [&variable](std::string_view step, std::string_view why) {
    return cel::Value::error(fmt::format(R"(composited variable "{}" fails to {}: {})", variable.name, step, why));
  };
  const auto& program = variable.expression.program;
  if (!program) return fail("compile", program.error());
  if (is_out_of_budget()) return fail("evaluate", kOutOfBudget);
  if (variable_depth_ == kMaxVariableDepth) return fail("evaluate", "variables refer to each other too deeply");
  ++variable_depth_;
  auto value = run(variable.expression);
  --variable_depth_;
  return value.is_error() ? fail("evaluate", value.as_string()) : value;
}

cel::Value ExpressionRun::evaluate(const admission::Expression& expression) {
  if (!expression.program) return cel::Value::error("compilation error: " + expression.program.error());
  if (is_out_of_budget()) return cel::Value::error(kOutOfBudget);
  auto value = run(expression);
  if (!value.is_error()) return value;
  return cel::Value::error(fmt::format("expression '{}' resulted in error: {}", expression.text, value.as_string()));
}

}  // namespace kubeloop::apiserver
