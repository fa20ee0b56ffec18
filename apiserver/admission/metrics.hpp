// Counts what admission does, under kube-apiserver's names. `hub` is HubState::metrics. `type` is "admit" for the
// mutating phase and "validate" for the validating one; `operation` is "CREATE", "UPDATE", "DELETE" or "CONNECT".
#pragma once
#include <string_view>

#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

class Metrics;

// One whole phase of a request.
void count_admission_step(Metrics& hub, std::string_view type, std::string_view operation, bool is_rejected,
                          Duration took);

// A call of a webhook that has ended.
struct CountedWebhookCall {
  std::string_view name, type, operation;
  Duration took{};
  int code = 200;            // of its refusal, or of the failure
  bool is_failed = false;    // it gave no valid answer
  bool is_rejected = false;  // the request is refused: by its answer, or by its failure policy
};
void count_webhook_call(Metrics& hub, const CountedWebhookCall& call);

// A validation of a ValidatingAdmissionPolicy that was false or failed. `action`: "allow", "deny", "warn" or "audit".
// `error_type`: "no_error", "compile_error", "invalid_error" or "out_of_budget".
void count_policy_check(Metrics& hub, std::string_view policy, std::string_view binding, std::string_view action,
                        std::string_view error_type, Duration took);
// A mutation of a MutatingAdmissionPolicy, whether or not it has failed.
void count_policy_mutation(Metrics& hub, std::string_view policy, std::string_view binding, std::string_view error_type,
                           Duration took);

}  // namespace kubeloop::apiserver
