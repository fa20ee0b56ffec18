// One mutation of a MutatingAdmissionPolicy: evaluates its expression, and applies the result to the object. Source:
// k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch.
#pragma once
#include "apiserver/admission/policies/policy.hpp"
#include "apiserver/admission/webhooks/patching.hpp"

namespace kubeloop::apiserver {

// For the `work` of the evaluator. Returns the apply configuration or the operations, or Kubernetes' message.
std::expected<Json, std::string> evaluate_mutation(const CompiledPolicy::Mutation& mutation, Evaluator& evaluator,
                                                   const ExpressionInput& input, const PolicyInput& more);

// `patch` is that result, and `object` is that of the request in `version`. Pure. An error with the reason
// InternalError refuses the request whatever the failure policy is; of the others only the message counts.
Result<PatchedObject> apply_mutation(const AdmissionAttributes& attributes, const api::KindInfo& version,
                                     const Json& object, Json patch);

}  // namespace kubeloop::apiserver
