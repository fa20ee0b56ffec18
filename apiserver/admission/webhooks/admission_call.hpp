// One call of an admission webhook: the AdmissionReview that is sent, and what its answer means. Source:
// k8s.io/apiserver/pkg/admission/plugin/webhook/{request,errors}.
#pragma once
#include <optional>
#include <string>

#include "apiserver/admission/webhooks/configurations.hpp"

namespace kubeloop::apiserver {

inline constexpr const char* kAdmissionGroup = "admission.k8s.io";

// Ready to be sent. It refers to nothing of the request.
struct PreparedCall {
  WebhookPtr webhook;
  std::string uid;
  ReviewCall review;
};
// 400 for a dry run that the webhook does not support.
awaitable<Result<PreparedCall>> prepare_call(HubPtr hub, const AdmissionAttributes* attributes,
                                             const Invocation* invocation);

struct CallOutcome {
  std::string failure;           // why there is no valid answer, or ""; the failure policy decides what follows
  std::optional<Status> denial;  // which no failure policy ignores
  Json patch;                    // the operations of a JSON patch, or null
  std::size_t patch_bytes = 0;
  Json warnings, audit_annotations;
  Duration took{};
};
awaitable<CallOutcome> call_webhook(HubPtr hub, PreparedCall call);
// Fills in `outcome` from the review that has come back, and returns its failure (admission_answer.cpp). Pure.
std::string read_admission_answer(const PreparedCall& call, const Json& answer, CallOutcome& outcome);

// Passes warnings and annotations on, and counts the call. Returns the denial, or the failure unless it is ignored;
// then the audit annotation `failed_open_key` names the webhook.
Result<void> take_outcome(HubState& hub, const AdmissionAttributes& attributes, const Webhook& webhook,
                          const CallOutcome& outcome, const std::string& failed_open_key);

}  // namespace kubeloop::apiserver
