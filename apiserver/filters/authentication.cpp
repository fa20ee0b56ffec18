// The filter that finds out who sends a request: by its client certificate, else by its bearer token, else nobody.
// Somebody whose credentials are invalid is refused, and never treated as anonymous. The authenticators are in
// apiserver/authentication/.
#include "apiserver/authentication/authentication.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/hub/filters.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Browsers cannot add headers to a WebSocket, so they offer the token as a subprotocol.
constexpr std::string_view kProtocolHeader = "Sec-WebSocket-Protocol";
constexpr std::string_view kTokenProtocol = "base64url.bearer.authorization.k8s.io.";

std::string_view first_word_of(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find(' '));
}

// One element for each Authorization header or subprotocol with a token. Schemes other than Bearer give "".
std::vector<std::string> offered_tokens(const http::Headers& headers) {
  constexpr std::string_view kScheme = "bearer ";
  std::vector<std::string> tokens;
  for (auto value : headers.all("Authorization")) {
    const bool is_bearer = to_lower(value.substr(0, kScheme.size())) == kScheme;
    tokens.emplace_back(is_bearer ? first_word_of(value.substr(kScheme.size())) : "");
  }
  if (to_lower(headers.get("Upgrade")) != "websocket") return tokens;
  for (auto list : headers.all(kProtocolHeader)) {
    for (auto item : split(list, ',')) {
      const auto protocol = first_word_of(item);
      if (!protocol.starts_with(kTokenProtocol)) continue;
      tokens.push_back(
          crypto::base64url_decode(protocol.substr(kTokenProtocol.size())).value_or(std::string(protocol)));
    }
  }
  return tokens;
}

filters::Refusal accept_sender(RequestContext& ctx, User user) {
  ctx.authenticated_user = user;
  ctx.user = std::move(user);
  return std::nullopt;
}

filters::Refusal refuse_credentials(Authentication& authentication, RequestContext& ctx, const std::string& reason) {
  authentication.log_refusal(ctx.request.peer, reason);
  return status_response(ctx, api::unauthorized());
}

filters::Refusal judge_bearer(Authentication& authentication, RequestContext& ctx, const Identification& found) {
  if (found.user) return accept_sender(ctx, *found.user);
  return refuse_credentials(authentication, ctx, found.error.empty() ? "invalid bearer token" : found.error);
}

awaitable<filters::Refusal> wait_for_bearer(Authentication* authentication, RequestContext* ctx, std::string token) {
  const auto found = co_await authentication->review_token(std::move(token), Audiences());
  co_return judge_bearer(*authentication, *ctx, found);
}

filters::Refusal judge_anonymous(const AnonymousOptions& options, RequestContext& ctx) {
  const bool is_open = options.paths.empty() || std::ranges::count(options.paths, ctx.info.path) > 0;
  if (!options.is_enabled || !is_open) return status_response(ctx, api::unauthorized());
  return accept_sender(ctx, {"system:anonymous", {"system:unauthenticated"}});
}

}  // namespace

filters::Verdict filters::authenticate(ServingState& serving, RequestContext& ctx) {
  const auto& peer = ctx.request.peer;
  if (!peer.common_name.empty()) {  // only transports within the process set it
    User user{peer.common_name, peer.organizations};
    mark_authenticated(user);
    return accept_sender(ctx, std::move(user));
  }
  auto& authentication = *serving.authentication;
  const auto certified = peer.certificate ? authentication.check_certificate(ctx.request) : Identification();
  if (certified.user) return accept_sender(ctx, *certified.user);

  auto tokens = offered_tokens(ctx.request.headers);
  // A proxy on the way may have looked at another one than we would.
  if (tokens.size() > 1) return refuse_credentials(authentication, ctx, "the request has several tokens");
  if (!tokens.empty() && !tokens.front().empty()) {
    const auto found = authentication.check_token(tokens.front());
    if (found.must_wait) return wait_for_bearer(&authentication, &ctx, std::move(tokens.front()));
    return judge_bearer(authentication, ctx, found);
  }
  if (!certified.error.empty()) return refuse_credentials(authentication, ctx, certified.error);
  return judge_anonymous(authentication.options().anonymous, ctx);
}

void remove_credentials(http::Headers& headers, const FrontProxyOptions& proxy) {
  std::vector<std::string> prefixes = {"Authorization", "X-Remote-", "Impersonate-"};
  for (const auto& names : {proxy.username_headers, proxy.uid_headers, proxy.group_headers, proxy.extra_prefixes}) {
    prefixes.insert(prefixes.end(), names.begin(), names.end());
  }
  const auto before = std::exchange(headers, {});
  for (auto [name, value] : before.fields()) {
    const auto lower = to_lower(name);
    if (std::ranges::any_of(prefixes, [&](const auto& prefix) { return lower.starts_with(to_lower(prefix)); }))
      continue;
    if (lower == to_lower(kProtocolHeader)) {
      auto protocols = split(value, ',');
      std::erase_if(protocols, [](auto protocol) { return protocol.contains(kTokenProtocol); });
      if (protocols.empty()) continue;
      value = fmt::format("{}", fmt::join(protocols, ","));
    }
    headers.add(name, value);
  }
}

}  // namespace kubeloop::apiserver
