// Reads webhook configurations as they are stored, and decides whether a request calls a webhook.
#include "apiserver/admission/webhooks/configurations.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/admission/webhooks/webhooks.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

WebhookPtr read_webhook(const std::string& configuration, bool is_mutating, const Json& given) {
  auto webhook = std::make_shared<Webhook>();
  webhook->configuration = configuration;
  webhook->name = text_at(given, "name");
  webhook->is_mutating = is_mutating;
  webhook->matcher = RequestMatcher::of_webhook(given);
  webhook->conditions = member(given, "matchConditions");
  webhook->client = read_client_config(member(given, "clientConfig"));
  webhook->review_version = first_review_version(member(given, "admissionReviewVersions"));
  webhook->timeout = std::chrono::seconds(number_at(given, "timeoutSeconds"));
  webhook->ignores_failures = text_at(given, "failurePolicy") == "Ignore";
  webhook->takes_dry_runs = text_at(given, "sideEffects").starts_with("None");
  webhook->is_reinvoked = text_at(given, "reinvocationPolicy") == "IfNeeded";
  return webhook;
}

// Whether all are true. If one fails and none is false, the failure policy decides between a refusal and no call.
awaitable<Result<bool>> meets_conditions(HubPtr hub, const AdmissionAttributes* attributes,
                                         const Invocation* invocation) {
  const Webhook& webhook = *invocation->webhook;
  if (!webhook.compiled_conditions) {
    auto compile = [&webhook] { return MatchConditions(webhook.conditions); };
    auto compiled = co_await run_aside(hub->options.worker, kLongWork + 1, compile);
    if (!webhook.compiled_conditions) webhook.compiled_conditions = std::move(compiled);
  }
  ExpressionInput input;
  input.object = invocation->objects.object;
  input.old_object = invocation->objects.old_object;
  input.request = &invocation->request;
  input.user = attributes->user;
  const ConditionsOutcome outcome = co_await webhook.compiled_conditions->evaluate(hub, input);
  if (outcome.kind == ConditionsOutcome::Kind::kError && !webhook.ignores_failures) {
    co_return failure(api::forbidden(attributes->requested->group_resource(), request_name(*attributes), outcome.text));
  }
  co_return outcome.kind == ConditionsOutcome::Kind::kMatch;
}

}  // namespace

std::string Webhook::rule() const {
  return fmt::format("webhook \"{}\" of \"{}\"", name, configuration);
}

void WebhookConfigurations::replace(const std::string& name, const StoredObjectPtr& stored) {
  by_configuration_.erase(name);
  if (stored) {
    for (const Json& given : member(stored->object->document(), "webhooks")) {
      by_configuration_[name].push_back(read_webhook(name, is_mutating_, given));
    }
  }
  auto all = std::make_shared<std::vector<WebhookPtr>>();
  for (const auto& [configuration, webhooks] : by_configuration_)
    all->insert(all->end(), webhooks.begin(), webhooks.end());
  all_ = std::move(all);
}

bool WebhookConfigurations::may_call(const AdmissionAttributes& attributes, const ObjectMap& objects) const {
  if (all_->empty() || is_exempt_from_webhooks(attributes)) return false;
  return std::ranges::any_of(*all_, [&](const WebhookPtr& webhook) {
    const auto version = webhook->matcher.match(attributes, objects);
    return !version || *version != nullptr;
  });
}

void note_webhook_change(HubState& hub, const Change& change) {
  const std::string_view resource = change.header->resource;
  const bool is_mutating = resource == "mutatingwebhookconfigurations.admissionregistration.k8s.io";
  if (!is_mutating && resource != "validatingwebhookconfigurations.admissionregistration.k8s.io") return;
  if (!hub.webhooks) hub.webhooks = std::make_shared<Webhooks>();
  auto& configurations = is_mutating ? hub.webhooks->mutating : hub.webhooks->validating;
  configurations.replace(change.header->name, hub.objects.get(change.key));
}

awaitable<Result<std::optional<Invocation>>> plan_invocation(HubPtr hub, const AdmissionAttributes* attributes,
                                                             WebhookPtr webhook) {
  const auto version = webhook->matcher.match(*attributes, hub->objects);
  if (!version) co_return std::unexpected(version.error());
  if (*version == nullptr) co_return std::optional<Invocation>();
  auto objects = co_await objects_in_version(hub, attributes, *version);
  if (!objects) co_return std::unexpected(objects.error());
  Invocation invocation;
  invocation.webhook = webhook;
  invocation.version = *version;
  invocation.objects = std::move(*objects);
  invocation.request = admission_request(*attributes, **version);
  if (!webhook->conditions.empty()) {
    const auto is_met = co_await meets_conditions(hub, attributes, &invocation);
    if (!is_met) co_return std::unexpected(is_met.error());
    if (!*is_met) co_return std::optional<Invocation>();
  }
  co_return std::optional<Invocation>(std::move(invocation));
}

}  // namespace kubeloop::apiserver
