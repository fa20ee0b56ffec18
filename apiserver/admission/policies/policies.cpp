// Notices that policies or bindings have changed, and compiles what is new.
#include "apiserver/admission/policies/policies.hpp"

#include "libs/api/codec/json_text.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

// What another thread may read of a stored object.
struct PolicySource {
  Revision revision = 0;
  api::StoredTextPtr text;
};
using PolicySources = std::map<std::string, PolicySource>;  // by name

PolicySources policy_sources(const std::vector<StoredObjectPtr>& objects) {
  PolicySources sources;
  for (const auto& stored : objects) sources[stored->header->name] = {stored->revision, stored->object->stored()};
  return sources;
}

BoundPolicies bind_policies(const PolicySources& policies, const PolicySources& bindings, const BoundPolicies& before) {
  BoundPolicies all;
  for (const auto& [name, source] : bindings) {
    PolicyBinding binding(api::parse_document(source.text->json));
    if (!policies.contains(binding.policy_name)) continue;
    BoundPolicy& bound = all[binding.policy_name];
    bound.bindings.push_back(std::move(binding));
  }
  for (auto& [name, bound] : all) {
    const PolicySource& source = policies.at(name);
    const auto known = before.find(name);
    bound.revision = source.revision;
    if (known != before.end() && known->second.revision == source.revision) {
      bound.policy = known->second.policy;
    } else {
      bound.policy = std::make_shared<const CompiledPolicy>(api::parse_document(source.text->json));
    }
  }
  return all;
}

}  // namespace

awaitable<std::shared_ptr<const BoundPolicies>> AdmissionPolicies::in_force(HubPtr hub, PolicyKeys keys) {
  if (!hub->policies) hub->policies = std::make_shared<AdmissionPolicies>();
  AdmissionPolicies& self = *hub->policies;
  while (self.is_compiling_) co_await self.compiled_.wait();
  OfKind& known = self.kinds_[keys.policies];
  auto policies = hub->objects.list(keys.policies, "");
  auto bindings = hub->objects.list(keys.bindings, "");
  if (policies == known.policies && bindings == known.bindings) co_return known.bound;

  auto end_compiling = [](AdmissionPolicies* owner) {
    owner->is_compiling_ = false;
    owner->compiled_.notify();
  };
  self.is_compiling_ = true;
  const std::unique_ptr<AdmissionPolicies, decltype(end_compiling)> also_if_cancelled(&self, end_compiling);
  const auto policy_texts = policy_sources(policies);
  const auto binding_texts = policy_sources(bindings);
  auto compile = [&] { return bind_policies(policy_texts, binding_texts, *known.bound); };
  auto bound = co_await run_aside(hub->options.worker, kLongWork + 1, compile);
  known.bound = std::make_shared<const BoundPolicies>(std::move(bound));
  known.policies = std::move(policies);
  known.bindings = std::move(bindings);
  co_return known.bound;
}

}  // namespace kubeloop::apiserver
