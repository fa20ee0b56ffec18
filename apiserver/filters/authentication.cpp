// The filter that finds out who sends a request: by its client certificate, else by its bearer token, else nobody.
// The authenticators for tokens are beside this file; authenticate_token() asks them.
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/filters.hpp"
#include "apiserver/responses.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// The token of "Bearer TOKEN"; "" for any other kind of authorization, which counts as none.
std::string_view bearer_token(std::string_view authorization) {
  std::vector<std::string_view> words;
  for (auto word : split(authorization, ' ')) {
    if (!word.empty()) words.push_back(word);
  }
  return words.size() > 1 && to_lower(words[0]) == "bearer" ? words[1] : "";
}

}  // namespace

filters::Verdict filters::authenticate(ServingState& serving, RequestContext& ctx) {
  const auto& peer = ctx.request.peer;
  const auto token = bearer_token(ctx.request.headers.get("Authorization"));
  if (!peer.common_name.empty()) {
    ctx.user.name = peer.common_name;
    ctx.user.groups = peer.organizations;
  } else if (!token.empty()) {
    auto finding = serving.authentication->check_token(token, {});
    if (!finding.is_valid) return status_response(ctx, api::unauthorized());
    ctx.user = std::move(finding.user);
  } else {
    ctx.user.name = "system:anonymous";
    ctx.user.groups.push_back("system:unauthenticated");
  }
  const bool is_known = ctx.user.name != "system:anonymous";
  if (is_known && !ctx.user.is_in("system:authenticated")) ctx.user.groups.push_back("system:authenticated");
  ctx.authenticated_user = ctx.user;
  return std::nullopt;
}

}  // namespace kubeloop::apiserver
