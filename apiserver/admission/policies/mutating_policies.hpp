// MutatingAdmissionPolicy: runs every policy that matches a request, once for each of its matching bindings and each of
// their params. Source: k8s.io/apiserver/pkg/admission/plugin/policy/{mutating,generic}.
#pragma once
#include <set>

#include "apiserver/admission/policies/inputs.hpp"

namespace kubeloop::apiserver {

inline constexpr std::string_view kMutatingPolicyPlugin = "MutatingAdmissionPolicy";

// Gives the name by which the policies are disabled, and checks who writes them. The chain uses MutatingPolicies.
std::unique_ptr<AdmissionPlugin> make_mutating_admission_policy();

// Whether there is a binding, and policies may see the request. Every write asks this.
bool has_mutating_policy(const HubState& hub, const AdmissionAttributes& attributes);

// The policies' work on one request.
class MutatingPolicies {
 public:
  // `attributes` must outlive it.
  MutatingPolicies(const HubPtr& hub, AdmissionAttributes& attributes)
      : hub_(hub), attributes_(attributes), inputs_(hub, attributes) {}

  // One round. The second one runs only those of the first that ask for it. A refusal is noted in the flow log.
  awaitable<Result<void>> run();
  // Whether a mutation has succeeded. As in Kubernetes, that calls for a second round even if it has changed nothing.
  bool has_mutated() const { return has_mutated_; }

 private:
  struct Invocation {
    const CompiledPolicy* policy = nullptr;
    const PolicyBinding* binding = nullptr;
    const api::KindInfo* version = nullptr;
    Endpoint param_endpoint;
    StoredObjectPtr param;  // may be null
  };

  // All are matched before the first one changes the object. The result points into `policies`.
  awaitable<std::vector<Invocation>> plan(const BoundPolicies* policies);
  // The errors of these two end the round at once.
  awaitable<Result<void>> invoke(const Invocation* invocation);
  awaitable<Result<void>> mutate(const Invocation* invocation, const CompiledPolicy::Mutation* mutation,
                                 const PolicyInput* more);
  // Refuses the request at the end of the round, unless the failure policy ignores it.
  void add_failure(const CompiledPolicy& policy, const PolicyBinding* binding, const std::string& message,
                   const char* reason);

  HubPtr hub_;
  AdmissionAttributes& attributes_;
  PolicyInputs inputs_;
  Result<void> outcome_;
  bool is_first_round_ = true;
  bool has_mutated_ = false;
  std::set<std::pair<std::string, std::string>> due_again_;  // the name of the binding, and that of the params
};

}  // namespace kubeloop::apiserver
