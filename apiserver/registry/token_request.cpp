// Handles POST serviceaccounts/NAME/token, with which clients get a token for a service account. The token can be bound
// to a pod, secret or node: it is valid only as long as that exists.
#include "apiserver/registry/verbs.hpp"

#include <fmt/format.h>

#include "apiserver/admission/chain.hpp"
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/registry/body.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

constexpr std::int64_t kShortest = 600, kLongest = std::int64_t(1) << 32;  // seconds
// Pods ask for this time. Their tokens live longer, because old programs read them only once.
constexpr std::int64_t kAskedByPods = 3607, kForPods = 365 * 24 * 3600;

Status invalid_request(const std::string& name, StatusCause cause) {
  std::vector<StatusCause> causes;
  causes.push_back(std::move(cause));
  return api::invalid("TokenRequest.authentication.k8s.io", name, std::move(causes));
}

std::int64_t unix_time(WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
}

Result<void> check_duration(std::int64_t seconds) {
  const bool is_short = seconds < kShortest;
  if (!is_short && seconds <= kLongest) return {};
  return failure(invalid_request("", field::invalid("spec.expirationSeconds", seconds,
                                                    is_short ? "may not specify a duration less than 10 minutes"
                                                             : "may not specify a duration larger than 2^32 seconds")));
}

class TokenMaker {
 public:
  TokenMaker(const HubPtr& hub, const RequestContext& ctx) : hub_(hub), ctx_(ctx), now_(hub->env.clock.wall()) {}

  // Completes the metadata and the spec of the request with what is known of the account.
  Result<void> complete(Json& request) {
    Json& metadata = request["metadata"];
    if (!metadata.is_object()) metadata = Json::object();
    for (const auto& [name, wanted] : {std::pair("name", &ctx_.info.name), {"namespace", &ctx_.info.namespace_}}) {
      const auto given = text_at(metadata, name);
      if (!given.empty() && given != *wanted) {
        auto why = fmt::format("must match the service account {} if specified", name);
        auto path = std::string("metadata.") + name;
        return failure(invalid_request(ctx_.info.name, field::invalid(std::move(path), given, why)));
      }
      metadata[name] = *wanted;
    }
    auto account = find("serviceaccounts", ctx_.info.name);
    if (!account) return std::unexpected(account.error());
    const auto &uid = (*account)->header->uid, given = text_at(metadata, "uid");
    if (!given.empty() && given != uid) {
      auto why = fmt::format("the UID in the token request ({}) does not match the UID of the service account ({})",
                             given, uid);
      return failure(api::conflict("TokenRequest.authentication.k8s.io", ctx_.info.name, why));
    }
    metadata["uid"] = uid;
    metadata["creationTimestamp"] = api::format_time(now_);
    Json& spec = request["spec"];
    if (member(spec, "audiences").empty()) spec["audiences"] = tokens().audiences();
    if (!spec.contains("boundObjectRef")) spec["boundObjectRef"] = nullptr;
    claims_["kubernetes.io"]["namespace"] = ctx_.info.namespace_;
    claims_["kubernetes.io"]["serviceaccount"] = Json{{"name", ctx_.info.name}, {"uid", uid}};
    return check_duration(number_at(spec, "expirationSeconds"));
  }

  // Sets the status of a completed request.
  Result<void> answer(Json& request) {
    const Json& spec = request["spec"];
    if (auto bound = bind_token(spec["boundObjectRef"]); !bound) return bound;
    const auto asked = std::min(number_at(spec, "expirationSeconds"), tokens().options().max_lifetime / 1s);
    request["spec"]["expirationSeconds"] = asked;
    const auto now = unix_time(now_);
    auto lifetime = asked;
    if (tokens().options().extends_pod_tokens && asked == kAskedByPods &&
        member(claims_["kubernetes.io"], "pod").is_object() && is_for_hub(spec["audiences"])) {
      claims_["kubernetes.io"]["warnafter"] = now + asked;
      lifetime = kForPods;
    }
    claims_["aud"] = spec["audiences"];
    claims_["sub"] = fmt::format("system:serviceaccount:{}:{}", ctx_.info.namespace_, ctx_.info.name);
    claims_["jti"] = hub_->uids.uuid();
    claims_["iat"] = claims_["nbf"] = now;
    claims_["exp"] = now + lifetime;
    auto token = tokens().sign(std::move(claims_));
    if (!token) return std::unexpected(token.error());
    request["status"] = Json{{"token", std::move(*token)}};
    request["status"]["expirationTimestamp"] = api::format_time(now_ + std::chrono::seconds(asked));
    return {};
  }

 private:
  const ServiceAccountTokens& tokens() const { return hub_->serving.authentication->service_accounts(); }

  Result<StoredObjectPtr> find(const char* plural, const std::string& name) const {
    auto endpoint = find_endpoint(api::Schema::builtin(), "", "v1", plural);
    auto object = endpoint ? hub_->objects.get(endpoint->key(ctx_.info.namespace_, name)) : nullptr;
    if (!object) return failure(api::not_found(plural, name));
    return object;
  }

  bool is_for_hub(const Json& audiences) const {
    const auto& own = tokens().audiences();
    return std::ranges::all_of(audiences, [&](const Json& one) {
      return std::ranges::any_of(own, [&](const std::string& known) { return one == known; });
    });
  }

  Result<void> bind_token(const Json& reference) {
    if (reference.is_null()) return {};
    const auto &kind = text_at(reference, "kind"), &version = text_at(reference, "apiVersion");
    const auto& name = text_at(reference, "name");
    const char* plural = kind == "Pod" ? "pods" : kind == "Secret" ? "secrets" : kind == "Node" ? "nodes" : nullptr;
    if (plural == nullptr || version.contains('/')) {
      return failure(api::bad_request(fmt::format("cannot bind token to object of type {}{}, Kind={}",
                                                  version.contains('/') ? "" : "/", version, kind)));
    }
    auto object = find(plural, name);
    if (!object) return std::unexpected(object.error());
    Json& about = claims_["kubernetes.io"];
    if (kind == "Pod") {
      const Json& spec = member((*object)->object->document(), "spec");
      if (text_at(spec, "serviceAccountName") != ctx_.info.name) {
        return failure(api::bad_request(
            fmt::format("cannot bind token for serviceaccount {} to pod running with different serviceaccount name.",
                        api::go_quoted(ctx_.info.name))));
      }
      if (const auto& node = text_at(spec, "nodeName"); !node.empty()) {
        about["node"]["name"] = node;
        if (auto known = find("nodes", node)) about["node"]["uid"] = (*known)->header->uid;
      }
    }
    const auto &uid = (*object)->header->uid, &wanted = text_at(reference, "uid");
    if (!wanted.empty() && wanted != uid) {
      auto why = fmt::format(
          "the UID in the bound object reference ({}) does not match the UID in record. The object might have been "
          "deleted and then recreated",
          wanted);
      return failure(api::conflict(kind, name, why));
    }
    about[kind == "Pod" ? "pod" : kind == "Secret" ? "secret" : "node"] = Json{{"name", name}, {"uid", uid}};
    return {};
  }

  const HubPtr& hub_;
  const RequestContext& ctx_;
  WallTime now_;
  Json claims_;
};

}  // namespace

awaitable<http::Response> request_token(HubPtr hub, RequestPtr ctx, Endpoint accounts) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (auto ok = check_write_options(*ctx, "CreateOptions"); !ok) co_return status_response(*ctx, ok.error());
  const auto* kind = ctx->schema->find_kind("authentication.k8s.io", "v1", "TokenRequest");
  if (!kind) co_return status_response(*ctx, api::internal_error("the schema has no TokenRequest"));
  auto request = decode_body(*ctx, *ctx->schema, *kind);
  if (!request) co_return status_response(*ctx, request.error());
  auto attributes = attributes_of_action(*ctx, accounts, "token", ctx->info.name, *request);
  auto admitted = co_await run_mutating_admission(hub, ctx, &attributes);
  if (!admitted) co_return status_response(*ctx, admitted.error());
  TokenMaker maker(hub, *ctx);
  if (auto ok = maker.complete(*request); !ok) co_return status_response(*ctx, ok.error());
  admitted = co_await run_validating_admission(hub, ctx, &attributes);
  if (!admitted) co_return status_response(*ctx, admitted.error());
  if (auto ok = maker.answer(*request); !ok) co_return status_response(*ctx, ok.error());
  co_return object_tree_response(*ctx, *output, 201, "tokenrequests.authentication.k8s.io", std::move(*request),
                                 hub->env.clock.wall());
}

}  // namespace kubeloop::apiserver
