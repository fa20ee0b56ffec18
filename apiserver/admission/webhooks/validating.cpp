// ValidatingAdmissionWebhook: calls all validating webhooks of a request side by side, and waits for all. The first
// refusal to arrive counts. Source: k8s.io/apiserver/pkg/admission/plugin/webhook/validating.
#include <fmt/format.h>

#include "apiserver/admission/webhooks/admission_call.hpp"
#include "apiserver/admission/webhooks/webhooks.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

struct ArrivedOutcome {
  std::size_t index = 0;  // among the calls of this request
  WebhookPtr webhook;
  CallOutcome outcome;
};
using Arrivals = std::shared_ptr<std::vector<ArrivedOutcome>>;

awaitable<void> call_and_report(HubPtr hub, PreparedCall call, std::size_t index, Arrivals arrivals) {
  ArrivedOutcome arrived;
  arrived.index = index;
  arrived.webhook = call.webhook;
  auto calling = call_webhook(hub, std::move(call));
  arrived.outcome = co_await std::move(calling);
  arrivals->push_back(std::move(arrived));
}

awaitable<Arrivals> call_side_by_side(HubPtr hub, std::vector<PreparedCall> calls) {
  auto arrivals = std::make_shared<std::vector<ArrivedOutcome>>();
  TaskGroup tasks(hub->env);
  for (std::size_t i = 0; i < calls.size(); ++i) {
    tasks.spawn("webhook", call_and_report(hub, std::move(calls[i]), i, arrivals));
  }
  std::exception_ptr cancellation;
  try {
    co_await tasks.join();
  } catch (...) {
    cancellation = std::current_exception();
  }
  if (!cancellation) co_return arrivals;
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await tasks.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  std::rethrow_exception(cancellation);
}

awaitable<Result<std::vector<PreparedCall>>> prepare_validating_calls(HubPtr hub,
                                                                      const AdmissionAttributes* attributes) {
  const WebhookList webhooks = hub->webhooks->validating.all();
  std::vector<PreparedCall> calls;
  for (const WebhookPtr& webhook : *webhooks) {
    const auto invocation = co_await plan_invocation(hub, attributes, webhook);
    if (invocation && !*invocation) continue;
    attributes->refusing_rule = webhook->rule();
    if (!invocation) co_return std::unexpected(invocation.error());
    auto call = co_await prepare_call(hub, attributes, &**invocation);
    if (!call) co_return std::unexpected(call.error());
    calls.push_back(std::move(*call));
  }
  attributes->refusing_rule.clear();
  co_return calls;
}

class ValidatingWebhooks final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return kValidatingWebhooks; }
  bool may_mutate() const override { return false; }

  bool needs_to_wait(const AdmissionAttributes& attributes, const AdmissionContext& context) const override {
    return context.hub.webhooks && context.hub.webhooks->validating.may_call(attributes, context.objects);
  }

  awaitable<Result<void>> validate_waiting(HubPtr hub, const AdmissionAttributes* attributes) const override {
    auto calls = co_await prepare_validating_calls(hub, attributes);
    if (!calls) co_return std::unexpected(calls.error());
    const std::size_t count = calls->size();
    auto calling = call_side_by_side(hub, std::move(*calls));
    const Arrivals arrivals = co_await std::move(calling);
    if (arrivals->size() < count) co_return failure(api::internal_error("the call of a validating webhook has failed"));
    Result<void> first_refusal;
    for (const ArrivedOutcome& arrived : *arrivals) {
      const auto key = fmt::format("failed-open.validating.webhook.admission.k8s.io/round_0_index_{}", arrived.index);
      auto taken = take_outcome(*hub, *attributes, *arrived.webhook, arrived.outcome, key);
      if (taken || !first_refusal) continue;
      attributes->refusing_rule = arrived.webhook->rule();
      first_refusal = std::move(taken);
    }
    co_return first_refusal;
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_validating_webhooks() {
  return std::make_unique<ValidatingWebhooks>();
}

}  // namespace kubeloop::apiserver
