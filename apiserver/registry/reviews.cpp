// Handles POST of the reviews, which ask who somebody is and what they may do. Answers TokenReview and
// SelfSubjectReview. Validates the access and rules reviews, which access_reviews.cpp then answers.
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/negotiation.hpp"

#include <algorithm>
#include <array>

#include "apiserver/admission/chain.hpp"
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/registry/body.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/rules/internal_form.hpp"
#include "libs/api/time.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

Json user_info(const User& user) {
  Json info{{"username", user.name}};
  if (!user.uid.empty()) info["uid"] = user.uid;
  if (!user.groups.empty()) info["groups"] = user.groups;
  if (!user.extra.empty()) info["extra"] = user.extra;
  return info;
}

awaitable<Result<void>> answer_token_review(HubPtr hub, Json* review) {
  const Json& spec = member(*review, "spec");
  const auto& token = text_at(spec, "token");
  if (token.empty()) co_return failure(api::bad_request("token is required for TokenReview in authentication"));
  const auto audiences = string_or_list(member(spec, "audiences")).value_or(Audiences());
  const auto found = co_await hub->serving.authentication->review_token(token, audiences);
  Json& status = (*review)["status"] = Json::object();
  if (found.user) {
    status = Json{{"authenticated", true}, {"user", user_info(*found.user)}, {"audiences", found.audiences}};
  } else {
    status["user"] = Json::object();
    status["error"] = found.error.empty() ? "invalid bearer token" : "[invalid bearer token, " + found.error + "]";
  }
  co_return Result<void>();
}

void answer_self_review(const User& sender, WallTime now, Json& review) {
  review["metadata"]["creationTimestamp"] = api::format_time(now);
  review["status"]["userInfo"] = user_info(sender);
}

// The metadata must be empty, apart from the managers and the namespace of a LocalSubjectAccessReview.
void check_no_metadata(const api::KindInfo& kind, const api::FieldManager& manager, Json& review, FieldErrors& errors) {
  const Json& metadata = review["metadata"];
  const bool is_empty = std::ranges::all_of(metadata.items(), [&](const auto& one) {
    return (kind.is_namespaced && one.key() == "namespace") || one.key() == "managedFields" || one.value().is_null();
  });
  if (is_empty) return;
  api::record_creation(kind, manager, review);                       // Kubernetes shows the managers too
  const Json shown = api::parse_document(api::json_text(metadata));  // they were recorded as text
  errors.push_back(field::invalid_text("metadata", api::shown_value(kind.type->find("metadata"), shown),
                                       kind.is_namespaced ? "must be empty except for namespace" : "must be empty"));
}

Result<void> check_access_review(const api::KindInfo& kind, const api::FieldManager& manager, Json& review) {
  api::Findings findings;
  findings.gates = kind.gates;
  api::validate_object(*kind.type, review, nullptr, api::ObjectPart::kAllButStatus, rule_functions(), findings);
  // A review may come from a newer server, which knows more operators.
  std::erase_if(findings.errors,
                [](const StatusCause& error) { return error.message.ends_with("not a valid selector operator"); });
  check_no_metadata(kind, manager, review, findings.errors);
  // Kubernetes leaves out the kind here.
  if (!findings.errors.empty()) return failure(api::invalid("." + kind.group, "", std::move(findings.errors)));
  return {};
}

Result<Json> answer_review(const HubPtr& hub, const RequestPtr& ctx, const api::KindInfo& kind) {
  auto review = decode_body(*ctx, *ctx->schema, kind);
  if (!review) return review;
  Result<void> answered = take_namespace(*ctx, kind, *review);
  if (!answered) return std::unexpected(answered.error());
  if (kind.kind == "TokenReview") {
    // Answered below, not aside: it reads the hub's objects.
  } else if (kind.kind == "SelfSubjectReview") {
    answer_self_review(ctx->user, hub->env.clock.wall(), *review);
  } else if (kind.kind == "SelfSubjectRulesReview") {
    if (text_at(member(*review, "spec"), "namespace").empty())
      return failure(api::bad_request("no namespace on request"));
  } else {
    answered = check_access_review(kind, manager_of(*ctx, hub->env.clock.wall()), *review);
  }
  if (!answered) return std::unexpected(answered.error());
  return review;
}

}  // namespace

// Checks what a review asks about. `spec` is that of any of the three kinds of access reviews.
void check_reviewed_access(const api::FieldValue& spec, api::Findings& findings) {
  const Json& resource = member(*spec.value, "resourceAttributes");
  const Json& path = member(*spec.value, "nonResourceAttributes");
  auto refuse = [&](const char* name, const std::string& shown, const char* why) {
    findings.errors.push_back(field::invalid_text(spec.path(name), shown, why));
  };
  if (resource.is_null() && path.is_null()) {
    refuse("resourceAttributes", "null",
           "exactly one of nonResourceAttributes or resourceAttributes must be specified");
  }
  if (text_at(spec.object(), "kind") == "SelfSubjectAccessReview") return;
  if (text_at(*spec.value, "user").empty() && member(*spec.value, "groups").empty()) {
    refuse("user", "\"\"", "at least one of user or group must be specified");
  }
  const auto& namespace_ = text_at(member(spec.object(), "metadata"), "namespace");
  if (namespace_.empty()) return;
  const auto& asked = text_at(resource, "namespace");
  if (!resource.is_null() && asked != namespace_) {
    refuse("resourceAttributes.namespace", api::go_quoted(asked), "must match metadata.namespace");
  }
  if (!path.is_null()) {
    const auto* type = api::Schema::builtin().find_type("authorization/v1.SubjectAccessReviewSpec");
    refuse("nonResourceAttributes", api::shown_value(type->find("nonResourceAttributes"), path),
           "disallowed on this kind of request");
  }
}

awaitable<http::Response> review(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (!negotiate(ctx->request.headers.get("Accept"), /*may_transform=*/false))  // a review is no row of a table
    co_return status_response(*ctx, api::not_acceptable(media_types()));
  if (auto ok = check_write_options(*ctx, "CreateOptions"); !ok) co_return status_response(*ctx, ok.error());
  auto answer = [&] { return answer_review(hub, ctx, *endpoint.kind); };
  auto answered = co_await run_aside(hub->options.worker, ctx->request.body.size(), answer);
  if (!answered) co_return status_response(*ctx, answered.error());
  if (hub->webhooks) {
    auto attributes = attributes_of(*ctx, endpoint, Operation::kCreate);
    attributes.namespace_ = ctx->info.namespace_;
    attributes.object = &*answered;
    auto admitted = co_await run_mutating_admission(hub, ctx, &attributes);
    if (admitted) admitted = co_await run_validating_admission(hub, ctx, &attributes);
    if (!admitted) co_return status_response(*ctx, admitted.error());
  }
  if (endpoint.kind->kind == "TokenReview") {
    auto ok = co_await answer_token_review(hub, &*answered);
    if (!ok) co_return status_response(*ctx, ok.error());
  }
  const auto& kind = endpoint.kind->kind;
  const User* sender = kind.starts_with("Self") ? &ctx->user : nullptr;
  if (kind.ends_with("AccessReview")) co_await answer_access_review(*hub->serving.authorizer, sender, *answered);
  if (kind.ends_with("RulesReview")) answer_rules_review(*hub->serving.authorizer, ctx->user, *answered);
  co_return object_tree_response(*ctx, *output, 201, endpoint.kind->group_resource(), std::move(*answered),
                                 hub->env.clock.wall());
}

}  // namespace kubeloop::apiserver
