// The authorizer Webhook: it posts a SubjectAccessReview to a server outside the cluster, and caches the answer. When
// the server fails, it has no opinion. Source: plugin/pkg/authorizer/webhook in k8s.io/apiserver.
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/request/outside_server.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/api/codec/json_text.hpp"

namespace kubeloop::apiserver {

Json review_spec(const Access& access) {
  auto set = [](Json& object, const char* name, const auto& value) {
    if (!value.empty()) object[name] = value;
  };
  Json spec;
  set(spec, "user", access.user->name);
  set(spec, "uid", access.user->uid);
  set(spec, "groups", access.user->groups);
  set(spec, "extra", access.user->extra);
  Json& asked = spec[access.is_path ? "nonResourceAttributes" : "resourceAttributes"];
  for (const auto& [name, field] : kAccessFields) set(asked, name, access.*field);
  return spec;
}

const Decision* Authorizer::cached_answer(const Access& access) {
  return answers_.find(api::json_text(review_spec(access)), clock_.now());
}

awaitable<Decision> Authorizer::ask_webhook(const Access& access) {
  constexpr std::size_t kMaxReasonBytes = 2048;
  Json review{{"apiVersion", "authorization.k8s.io/" + options_.webhook_version}, {"kind", "SubjectAccessReview"}};
  Json& spec = review["spec"] = review_spec(access);
  auto key = api::json_text(spec);
  if (options_.webhook_version == "v1beta1" && spec.erase("groups") > 0) spec["group"] = access.user->groups;
  const auto answer = co_await options_.webhook->review(std::move(review));
  Decision decision{.by = "Webhook"};
  if (!answer) {
    decision.error = "the authorization webhook failed: " + answer.error().message();
    co_return decision;
  }
  const Json& status = member(*answer, "status");
  decision.is_denied = member(status, "denied") == true;
  decision.is_allowed = member(status, "allowed") == true && !decision.is_denied;
  decision.message = text_at(status, "reason").substr(0, kMaxReasonBytes);
  const auto until = clock_.now() + (decision.is_allowed ? options_.allowed_ttl : options_.refused_ttl);
  co_return answers_.put(std::move(key), std::move(decision), until);
}

}  // namespace kubeloop::apiserver
