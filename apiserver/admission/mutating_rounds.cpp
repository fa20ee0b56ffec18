// Puts the rounds of mutating plugins, policies and webhooks in order.
#include "apiserver/admission/mutating_rounds.hpp"

#include "apiserver/admission/policies/mutating_policies.hpp"
#include "apiserver/admission/webhooks/patching.hpp"
#include "apiserver/admission/webhooks/webhooks.hpp"

namespace kubeloop::apiserver {
namespace {

// `policies` is null if there are none.
awaitable<Result<void>> run_plugins_and_policies(const std::function<Result<void>()>* run_plugins,
                                                 MutatingPolicies* policies) {
  auto outcome = (*run_plugins)();
  if (outcome && policies != nullptr) outcome = co_await policies->run();
  co_return outcome;
}

}  // namespace

bool has_mutating_rounds(HubState& hub, const AdmissionAttributes& attributes) {
  return has_mutating_policy(hub, attributes) || has_mutating_webhook(hub, attributes);
}

awaitable<Result<void>> run_mutating_rounds(HubPtr hub, AdmissionAttributes* attributes,
                                            std::function<Result<void>()> run_plugins) {
  Result<void> outcome;
  std::unique_ptr<MutatingPolicies> policies;
  if (has_mutating_policy(*hub, *attributes)) {
    StageTimer timer(hub->flow, *attributes->request, "mutating-admission/MutatingAdmissionPolicy");
    policies = std::make_unique<MutatingPolicies>(hub, *attributes);
    outcome = co_await policies->run();
    if (!outcome) co_return outcome;
  }
  const bool is_mutated = policies && policies->has_mutated();
  const EarlierMutations run_earlier = [&] { return run_plugins_and_policies(&run_plugins, policies.get()); };
  if (has_mutating_webhook(*hub, *attributes)) {
    StageTimer timer(hub->flow, *attributes->request, "mutating-admission/MutatingAdmissionWebhook");
    outcome = co_await run_mutating_webhooks(hub, attributes, is_mutated, &run_earlier);
  } else if (is_mutated) {
    outcome = co_await run_earlier();
  }
  if (outcome && policies && policies->has_mutated()) outcome = check_patched_metadata(*attributes);
  co_return outcome;
}

}  // namespace kubeloop::apiserver
