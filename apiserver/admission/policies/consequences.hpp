// What follows from the judgements of policies about one request, by their failure policies and their bindings'
// actions: warnings, audit annotations, notes in the flow log, and the refusal. Source: the dispatcher in
// k8s.io/apiserver/pkg/admission/plugin/policy/validating.
#pragma once
#include "apiserver/admission/policies/policy.hpp"

namespace kubeloop::apiserver {

inline constexpr std::string_view kPolicyPlugin = "ValidatingAdmissionPolicy";

// The label error_type of the metrics, for an expression that has failed with this message.
std::string_view policy_error_type(std::string_view message);

class PolicyConsequences {
 public:
  // Both must outlive it.
  PolicyConsequences(HubState& hub, const AdmissionAttributes& attributes) : hub_(hub), attributes_(attributes) {}

  void add(const CompiledPolicy& policy, const PolicyBinding& binding, const PolicyJudgement& judgement, Duration took);
  // The policy, or this binding of it, cannot be used. That refuses the request whatever the actions are.
  void add_mistake(const CompiledPolicy& policy, const PolicyBinding* binding, const std::string& message);
  // Writes the audit annotations. Returns the first refusal.
  Result<void> conclude() const;

 private:
  // Whether the failure policy lets it pass.
  bool is_ignored(const CompiledPolicy& policy, const PolicyBinding* binding, const std::string& message);
  void refuse(const CompiledPolicy& policy, const PolicyBinding* binding, const PolicyFinding& finding);

  HubState& hub_;
  const AdmissionAttributes& attributes_;
  Result<void> outcome_;
  std::map<std::string, std::vector<std::string>> annotations_;
};

}  // namespace kubeloop::apiserver
