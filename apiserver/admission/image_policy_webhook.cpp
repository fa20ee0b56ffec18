// ImagePolicyWebhook: asks a server outside the cluster, with an ImageReview, whether a pod may have its images.
// Source: plugin/pkg/admission/imagepolicy.
#include "apiserver/admission/flow_notes.hpp"
#include "apiserver/admission/optional_plugin.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/request/outside_server.hpp"
#include "libs/api/codec/json_text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kImageAuditPrefix = "imagepolicywebhook.image-policy.k8s.io/";

Json image_review_spec(const AdmissionAttributes& a) {
  Json spec{{"namespace", a.namespace_}};
  auto add_images = [&](const char* list) {
    for (const auto& container : member(member(*a.object, "spec"), list)) {
      spec["containers"].push_back(Json{{"image", text_at(container, "image")}});
    }
  };
  if (a.subresource.empty()) {
    add_images("containers");
    add_images("initContainers");
  } else {
    add_images("ephemeralContainers");
  }
  for (const auto& annotation : member(member(*a.object, "metadata"), "annotations").items()) {
    if (annotation.key().contains(".image-policy.k8s.io/")) spec["annotations"][annotation.key()] = annotation.value();
  }
  return spec;
}

ImagePolicy::Answer read_image_answer(const Json& review) {
  constexpr std::size_t kMaxTextBytes = 4096;
  constexpr std::size_t kMaxAnnotations = 32;
  const Json& status = member(review, "status");
  ImagePolicy::Answer answer;
  answer.is_allowed = member(status, "allowed") == true;
  answer.reason = text_at(status, "reason").substr(0, kMaxTextBytes);
  const Json& annotations = member(status, "auditAnnotations");
  for (const auto& annotation : annotations.items()) {
    if (answer.audit_annotations.size() == kMaxAnnotations) break;
    answer.audit_annotations[annotation.key().substr(0, kMaxTextBytes)] =
        text_at(annotations, annotation.key()).substr(0, kMaxTextBytes);
  }
  return answer;
}

awaitable<Result<ImagePolicy::Answer>> ask_image_policy(HubPtr hub, Json spec) {
  ImagePolicy& policy = *hub->options.admission->image_policy;
  auto key = api::json_text(spec);
  if (const auto* known = policy.answers.find(key, hub->env.clock.now())) co_return *known;
  Json review{{"apiVersion", "imagepolicy.k8s.io/v1alpha1"}, {"kind", "ImageReview"}, {"metadata", Json::object()}};
  review["spec"] = std::move(spec);
  review["status"]["allowed"] = false;
  const auto answered = co_await policy.server->review(std::move(review), policy.retry_backoff);
  if (!answered) co_return failure(answered.error());
  auto answer = read_image_answer(*answered);
  const auto until = hub->env.clock.now() + (answer.is_allowed ? policy.allowed_ttl : policy.refused_ttl);
  co_return policy.answers.put(std::move(key), std::move(answer), until);
}

class ImagePolicyWebhook final : public OptionalPlugin {
 public:
  std::string_view name() const override { return "ImagePolicyWebhook"; }
  bool may_mutate() const override { return false; }

  bool needs_to_wait(const AdmissionAttributes& a, const AdmissionContext&) const override {
    return creates_or_updates(a) && (a.is_for("pods") || a.is_for("pods", "ephemeralcontainers"));
  }

  awaitable<Result<void>> validate_waiting(HubPtr hub, const AdmissionAttributes* a) const override {
    const auto answer = co_await ask_image_policy(hub, image_review_spec(*a));
    if (!answer) {
      const auto why = "the image policy webhook failed: " + answer.error().message();
      if (!hub->options.admission->image_policy->allows_on_failure) co_return failure(a->forbidden(why));
      a->annotate(std::string(kImageAuditPrefix) + "failed-open", "true");
      note_ignored_failure(*hub, *a, name(), "", why);
      co_return Result<void>();
    }
    for (const auto& [key, value] : answer->audit_annotations) a->annotate(kImageAuditPrefix + key, value);
    if (answer->is_allowed) co_return Result<void>();
    if (answer->reason.empty()) co_return failure(a->forbidden("one or more images rejected by webhook backend"));
    co_return failure(a->forbidden("image policy webhook backend denied one or more images: " + answer->reason));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_image_policy_webhook() {
  return std::make_unique<ImagePolicyWebhook>();
}

}  // namespace kubeloop::apiserver
