// What follows the mutating plugins: policies, then webhooks. If one of them changes the object, there is a second
// round of all three. Source: k8s.io/apiserver/pkg/admission/reinvocation.go.
#pragma once
#include <functional>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// If false, run_mutating_rounds() would do nothing.
bool has_mutating_rounds(HubState& hub, const AdmissionAttributes& attributes);
// The plugins have run once. `attributes` outlives the call.
awaitable<Result<void>> run_mutating_rounds(HubPtr hub, AdmissionAttributes* attributes,
                                            std::function<Result<void>()> run_plugins);

}  // namespace kubeloop::apiserver
