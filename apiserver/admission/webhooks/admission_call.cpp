// Writes an AdmissionReview, sends it, and applies the failure policy.
#include "apiserver/admission/webhooks/admission_call.hpp"

#include <fmt/format.h>

#include "apiserver/admission/flow_notes.hpp"
#include "apiserver/admission/metrics.hpp"
#include "apiserver/admission/webhooks/webhooks.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

std::string admission_review_text(const Invocation& invocation, const std::string& uid) {
  auto text_or_null = [](const Json* object) { return object ? api::json_text(*object) : "null"; };
  const std::string members = api::json_text(invocation.request);
  return fmt::format(R"({{"kind":"AdmissionReview","apiVersion":"{}/{}","request":{{"uid":"{}",{},)"
                     R"("object":{},"oldObject":{}}}}})",
                     kAdmissionGroup, invocation.webhook->review_version, uid,
                     std::string_view(members).substr(1, members.size() - 2), text_or_null(invocation.objects.object),
                     text_or_null(invocation.objects.old_object));
}

void pass_on_remarks(const AdmissionAttributes& attributes, const Webhook& webhook, const CallOutcome& outcome) {
  for (const Json& warning : outcome.warnings) {
    if (warning.is_string()) attributes.warn(warning.get<std::string>());
  }
  if (!attributes.is_audited()) return;
  for (auto it = outcome.audit_annotations.begin(); it != outcome.audit_annotations.end(); ++it) {
    attributes.annotate(webhook.name + "/" + it.key(), it->is_string() ? it->get<std::string>() : "");
  }
}

}  // namespace

awaitable<Result<PreparedCall>> prepare_call(HubPtr hub, const AdmissionAttributes* attributes,
                                             const Invocation* invocation) {
  const Webhook& webhook = *invocation->webhook;
  if (attributes->is_dry_run && !webhook.takes_dry_runs) {
    co_return failure(api::bad_request(fmt::format("admission webhook \"{}\" does not support dry run", webhook.name)));
  }
  PreparedCall call;
  call.webhook = invocation->webhook;
  call.uid = hub->uids.uuid();
  call.review.config = webhook.client;
  call.review.group = kAdmissionGroup;
  call.review.version = webhook.review_version;
  call.review.kind = "AdmissionReview";
  call.review.timeout = webhook.timeout;
  const std::size_t size = rough_size(invocation->objects.object) + rough_size(invocation->objects.old_object);
  auto write = [&] { return admission_review_text(*invocation, call.uid); };
  call.review.body = co_await run_aside(hub->options.worker, size, write);
  co_return call;
}

awaitable<CallOutcome> call_webhook(HubPtr hub, PreparedCall call) {
  CallOutcome outcome;
  const Instant began = hub->env.clock.now();
  auto posting = post_review(hub, std::move(call.review));
  const auto answer = co_await std::move(posting);
  outcome.took = hub->env.clock.now() - began;
  if (answer) {
    auto read = [&] { return read_admission_answer(call, *answer, outcome); };
    const std::size_t size = rough_size(&*answer);
    outcome.failure = co_await run_aside(hub->options.worker, size, read);
  } else if (answer.error().code() == 400) {
    outcome.failure = "could not get REST client: " + answer.error().message();
  } else {
    outcome.failure = "failed to call webhook: " + answer.error().message();
  }
  co_return outcome;
}

Result<void> take_outcome(HubState& hub, const AdmissionAttributes& attributes, const Webhook& webhook,
                          const CallOutcome& outcome, const std::string& failed_open_key) {
  pass_on_remarks(attributes, webhook, outcome);
  CountedWebhookCall counted;
  counted.name = webhook.name;
  counted.type = webhook.is_mutating ? "admit" : "validate";
  counted.operation = operation_name(attributes.operation);
  counted.took = outcome.took;
  counted.is_failed = !outcome.failure.empty();
  counted.is_rejected = outcome.denial || (counted.is_failed && !webhook.ignores_failures);
  if (outcome.denial) counted.code = outcome.denial->code();
  if (counted.is_failed) counted.code = 503;
  count_webhook_call(*hub.metrics, counted);
  if (outcome.denial) return failure(*outcome.denial);
  if (!counted.is_failed) return {};
  const auto message = fmt::format("failed calling webhook \"{}\": {}", webhook.name, outcome.failure);
  if (!webhook.ignores_failures) return failure(api::internal_error(message));
  attributes.annotate(failed_open_key, webhook.name);
  const auto plugin = webhook.is_mutating ? kMutatingWebhooks : kValidatingWebhooks;
  note_ignored_failure(hub, attributes, plugin, webhook.rule(), message);
  return {};
}

}  // namespace kubeloop::apiserver
