// Collects what the expressions of policies see of one request: its objects in the version that has matched, the
// params and the namespace. Source: k8s.io/apiserver/pkg/admission/plugin/policy/generic.
#pragma once
#include "apiserver/admission/policies/params.hpp"
#include "apiserver/admission/review.hpp"

namespace kubeloop::apiserver {

// The errors of its functions are mistakes in the configuration; only their message counts.
class PolicyInputs {
 public:
  // `attributes` must outlive it.
  PolicyInputs(const HubPtr& hub, const AdmissionAttributes& attributes)
      : hub_(hub), attributes_(attributes), evaluator_(hub, *attributes.user) {}

  // Without a kind if the policy has no params.
  Result<Endpoint> param_endpoint(const CompiledPolicy& policy) const;
  // None if the binding does not match; one that is null if it has none. The arguments outlive the call.
  awaitable<Result<std::vector<StoredObjectPtr>>> params_of(const PolicyBinding* binding, const Endpoint* endpoint);
  // Null for null.
  std::shared_ptr<const Json> read_param(const StoredObjectPtr& stored, const Endpoint& endpoint);
  // Null if the policy does not read it, or the request has none.
  std::shared_ptr<const Json> read_namespace(const CompiledPolicy& policy);

  // Converts the objects of the request, unless they are in this version already.
  awaitable<Result<void>> use_version(const api::KindInfo* version);
  // After the object of the request has been replaced.
  void forget_version() { version_ = nullptr; }
  // Valid until the next call of use_version(), which must have succeeded.
  ExpressionInput input_for(const CompiledPolicy& policy);

  Evaluator& evaluator() { return evaluator_; }

 private:
  std::shared_ptr<const Json> read_document(const StoredObject& stored);

  HubPtr hub_;
  const AdmissionAttributes& attributes_;
  Evaluator evaluator_;
  const api::KindInfo* version_ = nullptr;
  Result<VersionedObjects> objects_;
  Json request_;  // null until a policy reads it
};

}  // namespace kubeloop::apiserver
