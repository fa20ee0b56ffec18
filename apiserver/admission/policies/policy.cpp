// Compiles policies and bindings, and runs the expressions of a policy in Kubernetes' order.
#include "apiserver/admission/policies/policy.hpp"

#include <fmt/format.h>

#include "apiserver/kinds/strategies/expression_rules.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

using admission::Purpose;

PolicyJudgement failed_judgement(std::string message) {
  PolicyJudgement judgement;
  judgement.findings.push_back({.message = std::move(message)});
  return judgement;
}

// "" unless the value is fit for a message.
std::string usable_policy_message(const cel::Value& value) {
  constexpr std::size_t kMaxMessageBytes = 5 * 1024;
  if (!value.is(cel::Kind::kString)) return "";
  const auto text = trim(value.as_string(), kGoSpaces);
  return text.size() > kMaxMessageBytes || text.contains('\n') ? "" : std::string(text);
}

// Replaces the messages of `findings`. If that exceeds the budget, every validation counts as failed.
void add_computed_messages(const CompiledPolicy& policy, ExpressionRun& run, std::vector<PolicyFinding>& findings) {
  std::vector<PolicyFinding> all(policy.validations.size());
  for (auto& finding : findings) all[finding.index] = finding;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& expression = policy.validations[i].message_expression;
    auto message = expression ? usable_policy_message(run.evaluate(*expression)) : "";
    if (!message.empty() && !all[i].reason.empty()) all[i].message = std::move(message);
  }
  for (std::size_t i = 0; run.is_out_of_budget() && i < all.size(); ++i) {
    const bool has_failed = !all[i].message.empty() && all[i].reason.empty();
    if (!has_failed) all[i] = {i, std::string("failed messageExpression: ") + ExpressionRun::kOutOfBudget, ""};
  }
  std::erase_if(all, [](const PolicyFinding& finding) { return finding.message.empty(); });
  findings = std::move(all);
}

// Kubernetes computes all messages, needed or not. Those that are not matter only if they can exceed the budget.
bool needs_messages(const CompiledPolicy& policy, bool has_findings, std::uint64_t budget) {
  const auto count = std::ranges::count_if(policy.validations, [](const auto& v) { return !!v.message_expression; });
  if (count == 0) return false;
  return has_findings || (count + policy.variables.size()) * cel::kPerCallCostLimit >= budget;
}

void add_policy_annotations(const CompiledPolicy& policy, ExpressionRun& run, PolicyJudgement& judgement) {
  constexpr std::size_t kMaxAnnotationBytes = 10 * 1024;
  for (const auto& [key, expression] : policy.annotations) {
    const auto value = run.evaluate(expression);
    if (value.is_error()) {
      judgement.annotation_errors.emplace_back(value.as_string());
    } else if (value.is(cel::Kind::kString)) {
      const auto text = trim(value.as_string(), kGoSpaces);
      if (!text.empty()) judgement.annotations.emplace_back(key, text.substr(0, kMaxAnnotationBytes));
    } else if (!value.is(cel::Kind::kNull)) {
      judgement.annotation_errors.push_back(
          fmt::format("valueExpression '{}' resulted in unsupported return type: {}. Return type must be either "
                      "string or null.",
                      expression.text, value.type_name()));
    }
  }
}

}  // namespace

ParamKind read_param_kind(const Json& param_kind) {
  const std::string_view api_version = text_at(param_kind, "apiVersion");
  const auto slash = api_version.find('/');
  if (slash == std::string_view::npos) return {"", api_version, text_at(param_kind, "kind")};
  return {api_version.substr(0, slash), api_version.substr(slash + 1), text_at(param_kind, "kind")};
}

CompiledPolicy::CompiledPolicy(const Json& policy) : name(text_at(member(policy, "metadata"), "name")) {
  const Json& spec = member(policy, "spec");
  matcher = RequestMatcher::of_match_resources(member(spec, "matchConstraints"));
  ignores_failures = text_at(spec, "failurePolicy") == "Ignore";
  param_kind = member(spec, "paramKind");
  auto noted = [this](admission::Expression expression) {
    if (const auto& program = expression.program) {
      reads_request = reads_request || program->uses("request") || program->uses("authorizer") ||
                      program->uses("authorizer.requestResource");
      reads_namespace = reads_namespace || program->uses("namespaceObject");
    }
    return expression;
  };
  admission::Compiler compiler(param_kind.is_null() ? nullptr : cel::dyn_type());
  for (const auto& variable : member(spec, "variables")) {
    const auto& called = text_at(variable, "name");
    std::erase_if(variables, [&called](const auto& earlier) { return earlier.name == called; });
    variables.push_back({called, noted(compiler.add_variable(called, text_at(variable, "expression")))});
  }
  conditions = compile_conditions(compiler, member(spec, "matchConditions"));
  for (const auto& condition : conditions) noted(condition.expression);
  for (const auto& given : member(spec, "validations")) {
    const auto& text = text_at(given, "expression");
    Validation validation{.expression = noted(compiler.compile(text, Purpose::kCondition))};
    if (const auto& message = text_at(given, "messageExpression"); !message.empty()) {
      validation.message_expression = noted(compiler.compile(message, Purpose::kMessage));
    }
    validation.message = trim(text_at(given, "message"), kGoSpaces);
    if (validation.message.empty()) validation.message = fmt::format("failed expression: {}", trim(text, kGoSpaces));
    validation.reason = text_at(given, "reason").empty() ? "Invalid" : text_at(given, "reason");
    validations.push_back(std::move(validation));
  }
  for (const auto& given : member(spec, "auditAnnotations")) {
    annotations.push_back(
        {text_at(given, "key"), noted(compiler.compile(text_at(given, "valueExpression"), Purpose::kAnnotation))});
  }
  for (const auto& given : member(spec, "mutations")) {
    const bool is_patch = text_at(given, "patchType") == "JSONPatch";
    const auto& text = text_at(member(given, is_patch ? "jsonPatch" : "applyConfiguration"), "expression");
    const Purpose purpose = is_patch ? Purpose::kJsonPatch : Purpose::kApplyConfiguration;
    mutations.push_back({is_patch, noted(compiler.compile(text, purpose))});
  }
  is_reinvoked = text_at(spec, "reinvocationPolicy") == "IfNeeded";
}

PolicyBinding::PolicyBinding(const Json& binding) : name(text_at(member(binding, "metadata"), "name")) {
  const Json& spec = member(binding, "spec");
  policy_name = text_at(spec, "policyName");
  matcher = RequestMatcher::of_match_resources(member(spec, "matchResources"));
  for (const auto& action : member(spec, "validationActions")) {
    if (action.is_string()) actions.push_back(action.get<std::string>());
  }
  const Json& reference = member(spec, "paramRef");
  has_params = !reference.is_null();
  param_namespace = text_at(reference, "namespace");
  param_name = text_at(reference, "name");
  param_selector = api::to_label_selector(read_selector_spec(member(reference, "selector")));
  needs_params = text_at(reference, "parameterNotFoundAction") == "Deny";
}

std::string policy_rule_name(const CompiledPolicy& policy, const PolicyBinding* binding) {
  if (binding == nullptr) return fmt::format(R"(policy "{}")", policy.name);
  return fmt::format(R"(policy "{}", binding "{}")", policy.name, binding->name);
}

PolicyJudgement judge_by_policy(const CompiledPolicy& policy, Evaluator& evaluator, const ExpressionInput& input,
                                const PolicyInput& more) {
  auto matched = match_conditions(policy.conditions, evaluator, input, more);
  if (matched.kind == ConditionsOutcome::Kind::kError) return failed_judgement(std::move(matched.text));
  PolicyJudgement judgement;
  if (matched.kind == ConditionsOutcome::Kind::kNoMatch) return judgement;

  ExpressionRun validations(evaluator, input, more, kPolicyBudget);
  validations.add_authorizer();
  for (std::size_t i = 0; i < policy.validations.size(); ++i) {
    const auto& validation = policy.validations[i];
    const auto value = validations.evaluate(validation.expression);
    if (validations.is_out_of_budget()) return failed_judgement(ExpressionRun::kOutOfBudget);
    if (value.is_error()) {
      judgement.findings.push_back({i, std::string(value.as_string()), ""});
    } else if (!value.is_true()) {
      judgement.findings.push_back({i, validation.message, validation.reason});
    }
  }
  if (needs_messages(policy, !judgement.findings.empty(), validations.remaining_budget())) {
    ExpressionRun messages(evaluator, input, more, validations.remaining_budget());
    add_computed_messages(policy, messages, judgement.findings);
  }
  if (policy.annotations.empty()) return judgement;
  ExpressionRun annotations(evaluator, input, more, kPolicyBudget);
  add_policy_annotations(policy, annotations, judgement);
  return annotations.is_out_of_budget() ? failed_judgement(ExpressionRun::kOutOfBudget) : judgement;
}

}  // namespace kubeloop::apiserver
