// Implements PolicyConsequences.
#include "apiserver/admission/policies/consequences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/flow_notes.hpp"
#include "apiserver/admission/metrics.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

std::string policy_title(const CompiledPolicy& policy, const PolicyBinding* binding) {
  if (binding == nullptr) return fmt::format("ValidatingAdmissionPolicy '{}'", policy.name);
  return fmt::format("ValidatingAdmissionPolicy '{}' with binding '{}'", policy.name, binding->name);
}

std::string audited_finding(const PolicyBinding& binding, const PolicyFinding& finding) {
  return fmt::format(R"([{{"message":{},"policy":{},"binding":{},"expressionIndex":{},"validationActions":{}}}])",
                     api::json_text(Json(finding.message)), api::json_text(Json(binding.policy_name)),
                     api::json_text(Json(binding.name)), finding.index, api::json_text(Json(binding.actions)));
}

std::string_view error_type_of(const PolicyFinding& finding) {
  return finding.reason.empty() ? policy_error_type(finding.message) : "no_error";
}

int code_of_policy_reason(std::string_view reason) {
  if (reason == "Forbidden") return 403;
  return reason == "RequestEntityTooLarge" ? 413 : 422;
}

}  // namespace

std::string_view policy_error_type(std::string_view message) {
  if (message.starts_with("compilation")) return "compile_error";
  return message == ExpressionRun::kOutOfBudget ? "out_of_budget" : "invalid_error";
}

bool PolicyConsequences::is_ignored(const CompiledPolicy& policy, const PolicyBinding* binding,
                                    const std::string& message) {
  if (!policy.ignores_failures) return false;
  note_ignored_failure(hub_, attributes_, kPolicyPlugin, policy_rule_name(policy, binding), message);
  return true;
}

void PolicyConsequences::refuse(const CompiledPolicy& policy, const PolicyBinding* binding,
                                const PolicyFinding& finding) {
  if (!outcome_) return;
  const auto message = policy_title(policy, binding) + " denied request: " + finding.message;
  Status status = attributes_.forbidden(message);
  status.reason() = finding.reason.empty() ? "Invalid" : finding.reason;
  status.code() = code_of_policy_reason(status.reason());
  status.causes().push_back({.message = message});
  attributes_.refusing_rule = policy_rule_name(policy, binding);
  outcome_ = failure(std::move(status));
}

void PolicyConsequences::add_mistake(const CompiledPolicy& policy, const PolicyBinding* binding,
                                     const std::string& message) {
  const auto text = fmt::format("failed to configure {}: {}", binding ? "binding" : "policy", message);
  if (!is_ignored(policy, binding, text)) refuse(policy, binding, {.message = text});
}

void PolicyConsequences::add(const CompiledPolicy& policy, const PolicyBinding& binding,
                             const PolicyJudgement& judgement, Duration took) {
  for (const auto& finding : judgement.findings) {
    auto count = [&](std::string_view action) {
      count_policy_check(*hub_.metrics, policy.name, binding.name, action, error_type_of(finding), took);
    };
    if (finding.reason.empty() && is_ignored(policy, &binding, finding.message)) {
      count("allow");
      continue;
    }
    for (const auto& action : binding.actions) {
      count(to_lower(action));
      if (action == "Deny") {
        refuse(policy, &binding, finding);
      } else if (action == "Warn") {
        attributes_.warn(fmt::format("Validation failed for {}: {}", policy_title(policy, &binding), finding.message));
        note_warning(hub_, attributes_, kPolicyPlugin, policy_rule_name(policy, &binding), finding.message);
      } else if (attributes_.is_audited()) {
        attributes_.annotate("validation.policy.admission.k8s.io/validation_failure",
                             audited_finding(binding, finding));
      }
    }
  }
  for (const auto& error : judgement.annotation_errors) {
    if (!is_ignored(policy, &binding, error)) refuse(policy, &binding, {.message = error});
  }
  if (!attributes_.is_audited()) return;
  for (const auto& [key, value] : judgement.annotations) {
    auto& values = annotations_[policy.name + "/" + key];
    if (std::ranges::count(values, value) == 0) values.push_back(value);
  }
}

Result<void> PolicyConsequences::conclude() const {
  for (const auto& [key, values] : annotations_) attributes_.annotate(key, fmt::format("{}", fmt::join(values, ", ")));
  return outcome_;
}

}  // namespace kubeloop::apiserver
