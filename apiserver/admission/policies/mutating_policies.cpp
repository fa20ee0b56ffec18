// Implements MutatingPolicies.
#include "apiserver/admission/policies/mutating_policies.hpp"

#include <fmt/format.h>

#include "apiserver/admission/flow_notes.hpp"
#include "apiserver/admission/metrics.hpp"
#include "apiserver/admission/policies/consequences.hpp"
#include "apiserver/admission/policies/mutation.hpp"
#include "apiserver/admission/webhooks/review_client.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

class MutatingAdmissionPolicy final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return kMutatingPolicyPlugin; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& attributes, const AdmissionContext& context) const override {
    require_reading_params(attributes, context, kMutatingPolicyKeys);
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_mutating_admission_policy() {
  return std::make_unique<MutatingAdmissionPolicy>();
}

bool has_mutating_policy(const HubState& hub, const AdmissionAttributes& attributes) {
  if (attributes.object == nullptr || hub.objects.list(kMutatingPolicyKeys.bindings, "", 1).empty()) return false;
  if (std::ranges::count(hub.options.disabled_admission_plugins, kMutatingPolicyPlugin) > 0) return false;
  // A server of a release without them may share its etcd with one that has them.
  return attributes.request->schema->gates().is_on("MutatingAdmissionPolicy") && !is_exempt_from_policies(attributes);
}

awaitable<Result<void>> MutatingPolicies::run() {
  const auto policies = co_await AdmissionPolicies::in_force(hub_, kMutatingPolicyKeys);
  inputs_.forget_version();
  const auto invocations = co_await plan(policies.get());
  for (const Invocation& invocation : invocations) {
    const auto invoked = co_await invoke(&invocation);
    if (invoked) continue;
    attributes_.refusing_rule = policy_rule_name(*invocation.policy, invocation.binding);
    outcome_ = invoked;
    break;
  }
  is_first_round_ = false;
  if (!outcome_) note_refusal(*hub_, attributes_, kMutatingPolicyPlugin, outcome_.error());
  co_return outcome_;
}

awaitable<std::vector<MutatingPolicies::Invocation>> MutatingPolicies::plan(const BoundPolicies* policies) {
  std::vector<Invocation> invocations;
  for (const auto& entry : *policies) {
    const CompiledPolicy& policy = *entry.second.policy;
    auto add_mistake = [&](const PolicyBinding* binding, const Status& error) {
      const auto message = fmt::format("failed to configure {}: {}", binding ? "binding" : "policy", error.message());
      add_failure(policy, binding, message, "Forbidden");
    };
    const auto version = policy.matcher.match(attributes_, hub_->objects);
    if (!version) add_mistake(nullptr, version.error());
    if (!version || *version == nullptr) continue;
    const auto endpoint = inputs_.param_endpoint(policy);
    if (!endpoint) {
      add_mistake(nullptr, endpoint.error());
      continue;
    }
    for (const auto& binding : entry.second.bindings) {
      const auto params = co_await inputs_.params_of(&binding, &*endpoint);
      if (!params) add_mistake(&binding, params.error());
      if (!params || params->empty()) continue;
      const auto converted = co_await inputs_.use_version(*version);
      if (!converted) {
        add_mistake(nullptr, converted.error());
        continue;
      }
      for (const auto& param : *params) invocations.push_back({&policy, &binding, *version, *endpoint, param});
    }
  }
  co_return invocations;
}

awaitable<Result<void>> MutatingPolicies::invoke(const Invocation* invocation) {
  const CompiledPolicy& policy = *invocation->policy;
  auto outcome = co_await inputs_.use_version(invocation->version);
  if (!outcome) co_return outcome;
  const auto param = inputs_.read_param(invocation->param, invocation->param_endpoint);
  const auto namespace_object = inputs_.read_namespace(policy);
  const PolicyInput more{param.get(), namespace_object.get(), policy.variables};
  const ExpressionInput input = inputs_.input_for(policy);
  Evaluator& evaluator = inputs_.evaluator();
  ConditionsOutcome matched;
  const std::function<void()> work = [&] { matched = match_conditions(policy.conditions, evaluator, input, more); };
  if (!evaluator.try_in_place(work)) co_await evaluator.finish(work);
  if (matched.kind == ConditionsOutcome::Kind::kError)
    add_failure(policy, invocation->binding, matched.text, "Invalid");
  if (matched.kind != ConditionsOutcome::Kind::kMatch) co_return outcome;

  const std::string param_name = invocation->param ? invocation->param->header->name : "";
  const std::pair key(invocation->binding->name, param_name);
  if (!is_first_round_ && !due_again_.contains(key)) co_return outcome;
  if (policy.is_reinvoked) due_again_.insert(key);
  for (const auto& mutation : policy.mutations) {
    outcome = co_await mutate(invocation, &mutation, &more);
    if (!outcome) break;
  }
  co_return outcome;
}

awaitable<Result<void>> MutatingPolicies::mutate(const Invocation* invocation, const CompiledPolicy::Mutation* mutation,
                                                 const PolicyInput* more) {
  const CompiledPolicy& policy = *invocation->policy;
  const auto converted = co_await inputs_.use_version(invocation->version);
  if (!converted) co_return converted;
  const Instant began = hub_->env.clock.now();
  const ExpressionInput input = inputs_.input_for(policy);
  Evaluator& evaluator = inputs_.evaluator();
  std::expected<Json, std::string> patch;
  const std::function<void()> work = [&] { patch = evaluate_mutation(*mutation, evaluator, input, *more); };
  if (!evaluator.try_in_place(work)) co_await evaluator.finish(work);

  Result<PatchedObject> patched;
  if (patch) {
    const std::size_t size = rough_size(input.object) + rough_size(&*patch) + work_of_copies(*patch);
    // So that many small mutations do not hold the event loop either.
    evaluator.spend(size);
    auto apply = [&] { return apply_mutation(attributes_, *invocation->version, *input.object, std::move(*patch)); };
    patched = co_await run_aside(hub_->options.worker, size, apply);
  } else {
    patched = failure(422, "Invalid", patch.error());
  }
  const std::string_view error_type = patched ? "no_error" : policy_error_type(patched.error().message());
  count_policy_mutation(*hub_->metrics, policy.name, invocation->binding->name, error_type,
                        hub_->env.clock.now() - began);
  if (!patched && patched.error().reason() == "InternalError") co_return failure(patched.error());
  if (!patched) {
    add_failure(policy, invocation->binding, patched.error().message(), "Invalid");
    co_return Result<void>();
  }
  attributes_.warn(patched->warning);
  note_change(*hub_, attributes_, kMutatingPolicyPlugin, policy_rule_name(policy, invocation->binding), *input.object,
              patched->object);
  has_mutated_ = true;
  inputs_.forget_version();
  auto replacing = replace_object(hub_, &attributes_, invocation->version, std::move(patched->object));
  co_return co_await std::move(replacing);
}

void MutatingPolicies::add_failure(const CompiledPolicy& policy, const PolicyBinding* binding,
                                   const std::string& message, const char* reason) {
  const std::string rule = policy_rule_name(policy, binding);
  if (policy.ignores_failures) return note_ignored_failure(*hub_, attributes_, kMutatingPolicyPlugin, rule, message);
  const std::string who = binding ? fmt::format("policy '{}' with binding '{}'", policy.name, binding->name) : rule;
  const std::string text = fmt::format("{} denied request: {}", who, message);
  if (outcome_) {
    Status status = attributes_.forbidden("");
    status.message() = text;
    status.reason() = reason;
    attributes_.refusing_rule = rule;
    outcome_ = failure(std::move(status));
  }
  if (outcome_.error().causes().size() < api::field::kEnoughErrors)
    outcome_.error().causes().push_back({.message = text});
}

}  // namespace kubeloop::apiserver
