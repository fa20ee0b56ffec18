// ValidatingAdmissionPolicy: evaluates every policy (policies/) that matches a request, once for each of its matching
// bindings and each of their params. Source: k8s.io/apiserver/pkg/admission/plugin/policy/validating.
#include "apiserver/admission/policies/consequences.hpp"
#include "apiserver/admission/policies/inputs.hpp"

namespace kubeloop::apiserver {
namespace {

// The policies' work on one request.
class PolicyDispatch {
 public:
  PolicyDispatch(const HubPtr& hub, const AdmissionAttributes& attributes)
      : hub_(hub), attributes_(attributes), inputs_(hub, attributes), consequences_(*hub, attributes) {}

  awaitable<Result<void>> run() {
    const auto policies = co_await AdmissionPolicies::in_force(hub_, kValidatingPolicyKeys);
    for (const auto& [name, bound] : *policies) {
      const auto version = bound.policy->matcher.match(attributes_, hub_->objects);
      if (!version) {
        consequences_.add_mistake(*bound.policy, nullptr, version.error().message());
      } else if (*version != nullptr) {
        co_await apply(bound, *version);
      }
    }
    co_return consequences_.conclude();
  }

 private:
  awaitable<void> apply(const BoundPolicy& bound, const api::KindInfo* version) {
    const CompiledPolicy& policy = *bound.policy;
    const auto endpoint = inputs_.param_endpoint(policy);
    if (!endpoint) {
      consequences_.add_mistake(policy, nullptr, endpoint.error().message());
      co_return;
    }
    for (const auto& binding : bound.bindings) {
      const auto params = co_await inputs_.params_of(&binding, &*endpoint);
      if (!params) {
        consequences_.add_mistake(policy, &binding, params.error().message());
        continue;
      }
      if (params->empty()) continue;
      const auto converted = co_await inputs_.use_version(version);
      if (!converted) {
        consequences_.add_mistake(policy, &binding, "failed to convert object version: " + converted.error().message());
        continue;
      }
      const ExpressionInput input = inputs_.input_for(policy);
      const auto namespace_object = inputs_.read_namespace(policy);
      Evaluator& evaluator = inputs_.evaluator();
      for (const auto& stored : *params) {
        const auto param = inputs_.read_param(stored, *endpoint);
        const PolicyInput more{param.get(), namespace_object.get(), policy.variables};
        const Instant began = hub_->env.clock.now();
        PolicyJudgement judgement;
        auto judge = [&] { judgement = judge_by_policy(policy, evaluator, input, more); };
        const std::function<void()> work = std::ref(judge);
        if (!evaluator.try_in_place(work)) co_await evaluator.finish(work);
        consequences_.add(policy, binding, judgement, hub_->env.clock.now() - began);
      }
    }
  }

  HubPtr hub_;
  const AdmissionAttributes& attributes_;
  PolicyInputs inputs_;
  PolicyConsequences consequences_;
};

class ValidatingAdmissionPolicy final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return kPolicyPlugin; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& attributes, const AdmissionContext& context) const override {
    require_reading_params(attributes, context, kValidatingPolicyKeys);
    return {};
  }

  bool needs_to_wait(const AdmissionAttributes& attributes, const AdmissionContext& context) const override {
    return !context.objects.list(kValidatingPolicyKeys.bindings, "", 1).empty() && !is_exempt_from_policies(attributes);
  }

  awaitable<Result<void>> validate_waiting(HubPtr hub, const AdmissionAttributes* attributes) const override {
    PolicyDispatch dispatch(hub, *attributes);
    co_return co_await dispatch.run();
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_validating_admission_policy() {
  return std::make_unique<ValidatingAdmissionPolicy>();
}

}  // namespace kubeloop::apiserver
