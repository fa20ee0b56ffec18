// Runs the admission plugins over one write, in Kubernetes' order: first all that may change the object, and after
// validation all that may refuse it. Every step is recorded in the flow log. `attributes`, and the objects that they
// name, must live until the call returns.
#pragma once
#include "apiserver/admission/plugins.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"

namespace kubeloop::apiserver {

// May change the object. The first plugin that refuses ends the run; its Status, usually a 403, is the answer.
awaitable<Result<void>> run_mutating_admission(HubPtr hub, RequestPtr ctx, AdmissionAttributes* attributes);
// Changes nothing. Call it with the object in its final form.
awaitable<Result<void>> run_validating_admission(HubPtr hub, RequestPtr ctx, const AdmissionAttributes* attributes);

// Both for exec, attach, portforward and proxy (connect_options.cpp). May change the options in the request's query.
awaitable<Result<void>> admit_connect(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// The attributes that follow from the request alone. The caller adds the subresource, the names and the objects.
AdmissionAttributes attributes_of(RequestContext& ctx, const Endpoint& endpoint, Operation operation);
// The attributes of a POST to the subresource binding, eviction or token. Gives `body` a namespace if it has none.
AdmissionAttributes attributes_of_action(RequestContext& ctx, const Endpoint& endpoint, const char* subresource,
                                         const std::string& name, nlohmann::json& body);

}  // namespace kubeloop::apiserver
