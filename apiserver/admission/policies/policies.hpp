// The policies that are in force: those that have bindings. Each revision of a policy is compiled once, beside the
// event loop, when the first write needs it. Owned by the hub; single-threaded.
#pragma once
#include "apiserver/admission/policies/policy.hpp"
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

inline constexpr std::string_view kPoliciesPrefix = "/registry/validatingadmissionpolicies/";
inline constexpr std::string_view kPolicyBindingsPrefix = "/registry/validatingadmissionpolicybindings/";

struct BoundPolicy {
  Revision revision = 0;
  std::shared_ptr<const CompiledPolicy> policy;
  std::vector<PolicyBinding> bindings;  // by name
};
using BoundPolicies = std::map<std::string, BoundPolicy>;  // by name

class AdmissionPolicies {
 public:
  // As they were at some moment during the call.
  static awaitable<std::shared_ptr<const BoundPolicies>> in_force(HubPtr hub);

 private:
  std::vector<StoredObjectPtr> policies_, bindings_;  // from which bound_ was made
  std::shared_ptr<const BoundPolicies> bound_ = std::make_shared<BoundPolicies>();
  bool is_compiling_ = false;
  Signal compiled_;
};

}  // namespace kubeloop::apiserver
