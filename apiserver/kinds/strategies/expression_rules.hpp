// Checks the CEL expressions that admission policies, webhooks and selectors of devices store, by compiling them. Pure,
// and slow. Source: k8s.io/kubernetes/pkg/apis/{admissionregistration,resource}/validation.
#pragma once
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

// Each adds its errors to those of the schema's rules. An update is not refused for match conditions or selectors that
// it leaves as they were.
void validate_policy_expressions(const Json& policy, FieldErrors& errors);
void validate_changed_policy_expressions(const Json& policy, const Json& old, FieldErrors& errors);
// It has no expressions, but shares a rule with its policy.
void validate_mutating_binding(const Json& binding, FieldErrors& errors);
void validate_webhook_expressions(const Json& configuration, FieldErrors& errors);
void validate_changed_webhook_expressions(const Json& configuration, const Json& old, FieldErrors& errors);

// The error for an expression that does not compile, for the reason `problem`.
StatusCause expression_error(const std::string& path, const std::string& expression, const std::string& problem);

}  // namespace kubeloop::apiserver
