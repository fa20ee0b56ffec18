// The policies that are in force: those that have bindings. Each revision of a policy is compiled once, beside the
// event loop, when the first write needs it. Owned by the hub; single-threaded.
#pragma once
#include "apiserver/admission/policies/policy.hpp"
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Where the policies of one kind and their bindings are stored.
struct PolicyKeys {
  std::string_view policies, bindings;
};
inline constexpr PolicyKeys kValidatingPolicyKeys{"/registry/validatingadmissionpolicies/",
                                                  "/registry/validatingadmissionpolicybindings/"};
inline constexpr PolicyKeys kMutatingPolicyKeys{"/registry/mutatingadmissionpolicies/",
                                                "/registry/mutatingadmissionpolicybindings/"};

struct BoundPolicy {
  Revision revision = 0;
  std::shared_ptr<const CompiledPolicy> policy;
  std::vector<PolicyBinding> bindings;  // by name
};
using BoundPolicies = std::map<std::string, BoundPolicy>;  // by name

class AdmissionPolicies {
 public:
  // As they were at some moment during the call.
  static awaitable<std::shared_ptr<const BoundPolicies>> in_force(HubPtr hub, PolicyKeys keys);

 private:
  struct OfKind {
    std::vector<StoredObjectPtr> policies, bindings;  // from which `bound` was made
    std::shared_ptr<const BoundPolicies> bound = std::make_shared<BoundPolicies>();
  };

  std::map<std::string_view, OfKind> kinds_;  // by PolicyKeys::policies
  bool is_compiling_ = false;
  Signal compiled_;
};

}  // namespace kubeloop::apiserver
