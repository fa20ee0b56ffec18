// The definitions of the metrics of admission. Source: k8s.io/apiserver/pkg/admission/metrics.
#include "apiserver/admission/metrics.hpp"

#include <algorithm>

#include "apiserver/hub/metrics.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr double kStepBounds[] = {0.005, 0.025, 0.1, 0.5, 1, 2.5};
constexpr double kWebhookBounds[] = {0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 25};
constexpr double kPolicyBounds[] = {0.0000005, 0.001, 0.01, 0.1, 1};

constexpr metrics::Definition kStepDuration{metrics::Type::kHistogram,
                                            "apiserver_admission_step_admission_duration_seconds",
                                            "operation,rejected,type", "Time in one phase of admission.", kStepBounds};
constexpr metrics::Definition kWebhookDuration{
    metrics::Type::kHistogram, "apiserver_admission_webhook_admission_duration_seconds", "name,operation,rejected,type",
    "Time for the call of an admission webhook.", kWebhookBounds};
constexpr metrics::Definition kWebhookRequests{metrics::Type::kCounter, "apiserver_admission_webhook_request_total",
                                               "code,name,operation,rejected,type", "Calls of admission webhooks."};
constexpr metrics::Definition kWebhookRejections{metrics::Type::kUntyped, "apiserver_admission_webhook_rejection_count",
                                                 "error_type,name,operation,rejection_code,type",
                                                 "Requests refused by a webhook, or because it failed."};
constexpr metrics::Definition kWebhookFailsOpen{metrics::Type::kUntyped, "apiserver_admission_webhook_fail_open_count",
                                                "name,type", "Failed calls of webhooks that were ignored."};
constexpr std::string_view kPolicyLabels = "enforcement_action,error_type,policy,policy_binding";
constexpr metrics::Definition kPolicyChecks{metrics::Type::kCounter,
                                            "apiserver_validating_admission_policy_check_total", kPolicyLabels,
                                            "Validations of policies that were false or failed."};
constexpr metrics::Definition kPolicyDuration{metrics::Type::kHistogram,
                                              "apiserver_validating_admission_policy_check_duration_seconds",
                                              kPolicyLabels, "Time for those validations.", kPolicyBounds};
constexpr std::string_view kMutationLabels = "error_type,policy,policy_binding";
constexpr metrics::Definition kMutationChecks{metrics::Type::kCounter,
                                              "apiserver_mutating_admission_policy_check_total", kMutationLabels,
                                              "Mutations of policies."};
constexpr metrics::Definition kMutationDuration{metrics::Type::kHistogram,
                                                "apiserver_mutating_admission_policy_check_duration_seconds",
                                                kMutationLabels, "Time for those mutations.", kPolicyBounds};

}  // namespace

void count_admission_step(Metrics& hub, std::string_view type, std::string_view operation, bool is_rejected,
                          Duration took) {
  hub.registry.series(kStepDuration, {operation, is_rejected ? "true" : "false", type}).observe(took);
}

void count_webhook_call(Metrics& hub, const CountedWebhookCall& call) {
  constexpr int kHighestCode = 600;
  const std::string code = std::to_string(std::min(call.code, kHighestCode));
  const std::string_view rejected = call.is_rejected ? "true" : "false";
  hub.registry.series(kWebhookDuration, {call.name, call.operation, rejected, call.type}).observe(call.took);
  hub.registry.series(kWebhookRequests, {code, call.name, call.operation, rejected, call.type}).add();
  if (call.is_rejected) {
    const std::string_view error_type = call.is_failed ? "calling_webhook_error" : "no_error";
    hub.registry.series(kWebhookRejections, {error_type, call.name, call.operation, code, call.type}).add();
  } else if (call.is_failed) {
    hub.registry.series(kWebhookFailsOpen, {call.name, call.type}).add();
  }
}

void count_policy_check(Metrics& hub, std::string_view policy, std::string_view binding, std::string_view action,
                        std::string_view error_type, Duration took) {
  hub.registry.series(kPolicyChecks, {action, error_type, policy, binding}).add();
  hub.registry.series(kPolicyDuration, {action, error_type, policy, binding}).observe(took);
}

void count_policy_mutation(Metrics& hub, std::string_view policy, std::string_view binding, std::string_view error_type,
                           Duration took) {
  hub.registry.series(kMutationChecks, {error_type, policy, binding}).add();
  hub.registry.series(kMutationDuration, {error_type, policy, binding}).observe(took);
}

}  // namespace kubeloop::apiserver
