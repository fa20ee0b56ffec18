// An admission policy and its bindings in compiled form, and what a validating one says about one request. Immutable.
// Source: k8s.io/apiserver/pkg/admission/plugin/policy/{validating,mutating}.
#pragma once
#include <optional>

#include "apiserver/admission/evaluation.hpp"
#include "apiserver/admission/matching.hpp"

namespace kubeloop::apiserver {

// For all validations and their messages together, again for the audit annotations, and for each mutation.
inline constexpr std::uint64_t kPolicyBudget = 10'000'000;

struct ParamKind {
  std::string_view group, version, kind;
};
// Of a policy's spec.paramKind, into which it points.
ParamKind read_param_kind(const nlohmann::json& param_kind);

struct CompiledPolicy {
  struct Validation {
    admission::Expression expression;
    std::optional<admission::Expression> message_expression;
    std::string message;  // for when there is none, or it gives nothing usable
    std::string reason;
  };

  struct Mutation {
    bool is_json_patch = false;
    admission::Expression expression;
  };

  explicit CompiledPolicy(const nlohmann::json& policy);

  std::string name;
  RequestMatcher matcher;
  bool ignores_failures = false;
  nlohmann::json param_kind;  // null: it has no params
  std::vector<admission::NamedExpression> variables, conditions, annotations;
  std::vector<Validation> validations;
  std::vector<Mutation> mutations;
  bool is_reinvoked = false;
  // Most policies read only `object`; the rest of the input is made only for those that need it.
  bool reads_request = false;
  bool reads_namespace = false;
};

struct PolicyBinding {
  explicit PolicyBinding(const nlohmann::json& binding);

  std::string name, policy_name;
  RequestMatcher matcher;
  std::vector<std::string> actions;  // Deny, Warn, Audit
  bool has_params = false;
  std::string param_namespace, param_name;
  Result<api::LabelSelector> param_selector;  // if there is no name
  bool needs_params = false;
};

// For the flow log: `policy "a", binding "b"`. `binding` may be null.
std::string policy_rule_name(const CompiledPolicy& policy, const PolicyBinding* binding);

struct PolicyFinding {
  std::size_t index = 0;  // of the validation
  std::string message;
  std::string reason;  // "" for a failure to evaluate
};

struct PolicyJudgement {
  std::vector<PolicyFinding> findings;
  std::vector<std::pair<std::string, std::string>> annotations;
  std::vector<std::string> annotation_errors;
};

// For the `work` of the evaluator. The failure policy and the actions are left to the caller.
PolicyJudgement judge_by_policy(const CompiledPolicy& policy, Evaluator& evaluator, const ExpressionInput& input,
                                const PolicyInput& more);

}  // namespace kubeloop::apiserver
