// The objects that a binding gives its policy as `params`, and the rights that it takes to name them. Source:
// k8s.io/apiserver/pkg/admission/plugin/policy/generic, k8s.io/kubernetes/pkg/registry/admissionregistration.
#pragma once
#include "apiserver/admission/policies/policies.hpp"
#include "apiserver/kinds/endpoint.hpp"

namespace kubeloop::apiserver {

// Errors of these two are mistakes in the configuration; only their message counts.
Result<Endpoint> find_param_endpoint(const api::Schema& schema, const nlohmann::json& param_kind);
// The policy is evaluated once for each. `namespace_` is that of the request.
Result<std::vector<StoredObjectPtr>> find_params(const Endpoint& endpoint, const PolicyBinding& binding,
                                                 std::string_view namespace_, const ObjectMap& objects);

// A policy can show its params in messages, so who writes a policy or a binding must be allowed to read them. Adds that
// right to the context, if the request writes one under `keys`.
void require_reading_params(const AdmissionAttributes& attributes, const AdmissionContext& context, PolicyKeys keys);

}  // namespace kubeloop::apiserver
