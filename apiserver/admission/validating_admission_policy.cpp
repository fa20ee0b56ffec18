// ValidatingAdmissionPolicy: evaluates every policy (policies/) that matches a request, once for each of its matching
// bindings and each of their params. Source: k8s.io/apiserver/pkg/admission/plugin/policy/validating.
#include "apiserver/admission/conversion.hpp"
#include "apiserver/admission/policies/consequences.hpp"
#include "apiserver/admission/policies/params.hpp"
#include "apiserver/admission/policies/policies.hpp"
#include "apiserver/admission/review.hpp"

namespace kubeloop::apiserver {
namespace {

// The policies' work on one request.
class PolicyDispatch {
 public:
  PolicyDispatch(const HubPtr& hub, const AdmissionAttributes& attributes)
      : hub_(hub), attributes_(attributes), evaluator_(hub, *attributes.user), consequences_(*hub, attributes) {}

  awaitable<Result<void>> run() {
    const auto policies = co_await AdmissionPolicies::in_force(hub_);
    for (const auto& [name, bound] : *policies) {
      const auto version = bound.policy->matcher.match(attributes_, hub_->objects);
      if (!version) {
        consequences_.add_mistake(*bound.policy, nullptr, version.error().message);
      } else if (*version != nullptr) {
        co_await apply(bound, *version);
      }
    }
    co_return consequences_.conclude();
  }

 private:
  awaitable<void> apply(const BoundPolicy& bound, const api::KindInfo* version) {
    const CompiledPolicy& policy = *bound.policy;
    Result<Endpoint> endpoint;
    if (!policy.param_kind.is_null()) endpoint = find_param_endpoint(*attributes_.request->schema, policy.param_kind);
    if (!endpoint) {
      consequences_.add_mistake(policy, nullptr, endpoint.error().message);
      co_return;
    }
    for (const auto& binding : bound.bindings) {
      auto params = params_of(binding, *endpoint);
      if (params && binding.has_params && endpoint->kind != nullptr) {
        const auto served = co_await convert_to_served(hub_, endpoint->kind, *params);
        if (!served) params = failure(served.error());
      }
      if (!params) {
        consequences_.add_mistake(policy, &binding, params.error().message);
        continue;
      }
      if (params->empty()) continue;
      if (version != version_) {
        objects_ = co_await objects_in_version(hub_, &attributes_, version);
        version_ = version;
        request_ = nullptr;
      }
      if (!objects_) {
        consequences_.add_mistake(policy, &binding, "failed to convert object version: " + objects_.error().message);
        continue;
      }
      const ExpressionInput input = input_for(policy);
      const auto namespace_object = policy.reads_namespace ? read_namespace() : nullptr;
      for (const auto& stored : *params) {
        const auto param = stored ? read_param(*stored, *endpoint) : nullptr;
        const PolicyInput more{param.get(), namespace_object.get(), policy.variables};
        const Instant began = hub_->env.clock.now();
        PolicyJudgement judgement;
        auto judge = [&] { judgement = judge_by_policy(policy, evaluator_, input, more); };
        const std::function<void()> work = std::ref(judge);
        if (!evaluator_.try_in_place(work)) co_await evaluator_.finish(work);
        consequences_.add(policy, binding, judgement, hub_->env.clock.now() - began);
      }
    }
  }

  // None if the binding does not match; one that is null if it has none.
  Result<std::vector<StoredObjectPtr>> params_of(const PolicyBinding& binding, const Endpoint& endpoint) const {
    const auto matched = binding.matcher.match(attributes_, hub_->objects);
    if (!matched) return failure(matched.error());
    if (*matched == nullptr) return {};
    if (endpoint.kind == nullptr || !binding.has_params) return std::vector<StoredObjectPtr>(1);
    return find_params(endpoint, binding, request_namespace(attributes_), hub_->objects);
  }

  ExpressionInput input_for(const CompiledPolicy& policy) {
    if (policy.reads_request && request_.is_null()) request_ = admission_request(attributes_, *version_);
    return {objects_->object, objects_->old_object, &request_, attributes_.user};
  }

  std::shared_ptr<const Json> read_document(const StoredObject& stored) {
    constexpr std::size_t kBytesPerCost = 8;
    if (stored.object->has_document()) return stored.object->shared_document();
    evaluator_.spend(stored.object->weight() / kBytesPerCost);
    auto document = stored.object->shared_document();
    hub_->decoded.keep(stored.object, stored.header->resource);
    return document;
  }

  std::shared_ptr<const Json> read_param(const StoredObject& stored, const Endpoint& endpoint) {
    auto document = read_document(stored);
    if (!endpoint.is_converted()) return document;
    auto converted = std::make_shared<Json>(*document);
    endpoint.from_stored(*converted);
    return converted;
  }

  std::shared_ptr<const Json> read_namespace() {
    if (!attributes_.kind->is_namespaced) return nullptr;
    const auto stored = hub_->objects.get("/registry/namespaces/" + attributes_.namespace_);
    return stored ? read_document(*stored) : nullptr;
  }

  HubPtr hub_;
  const AdmissionAttributes& attributes_;
  Evaluator evaluator_;
  PolicyConsequences consequences_;
  // The request in the version that the last policy has matched.
  const api::KindInfo* version_ = nullptr;
  Result<VersionedObjects> objects_;
  Json request_;  // null until a policy reads it
};

class ValidatingAdmissionPolicy final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return kPolicyPlugin; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& attributes, const AdmissionContext& context) const override {
    require_reading_params(attributes, context);
    return {};
  }

  bool needs_to_wait(const AdmissionAttributes& attributes, const AdmissionContext& context) const override {
    return !context.objects.list(kPolicyBindingsPrefix, "", 1).empty() && !is_exempt_from_policies(attributes);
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
