// Admission webhooks, as the API server uses them (docs/reference/webhooks.md). HubState::webhooks is null until the
// first configuration is stored, so that a cluster without webhooks pays for one comparison.
#pragma once
#include <functional>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

inline constexpr std::string_view kMutatingWebhooks = "MutatingAdmissionWebhook";
inline constexpr std::string_view kValidatingWebhooks = "ValidatingAdmissionWebhook";

// Call it for every change of the object map. A configuration is in force for the next request.
void note_webhook_change(HubState& hub, const Change& change);

// Whether the rules and selectors of a mutating webhook match the request.
bool has_mutating_webhook(HubState& hub, const AdmissionAttributes& attributes);
// Runs the plugins and the policies a second time.
using EarlierMutations = std::function<awaitable<Result<void>>()>;
// Calls them one after the other. If one changes the object, or a policy has (`is_mutated`), runs `run_earlier` and
// then calls those again that ask for it. A refusal is noted in the flow log.
awaitable<Result<void>> run_mutating_webhooks(HubPtr hub, AdmissionAttributes* attributes, bool is_mutated,
                                              const EarlierMutations* run_earlier);

}  // namespace kubeloop::apiserver
