// Tokens that only an outside server knows: the hub posts a TokenReview to it, and remembers the answer, whether it is
// yes or no. Source: k8s.io/apiserver/plugin/pkg/authenticator/token/webhook.
#include <set>

#include "apiserver/authentication/authenticator.hpp"
#include "apiserver/authentication/web_token.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/request/expiring_cache.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::apiserver {
namespace {

Identification read_token_status(const Json& status, const Audiences& wanted) {
  constexpr std::size_t kMaxErrorBytes = 1024;
  if (member(status, "authenticated") != true) {
    const auto& error = text_at(status, "error");
    return Identification::invalid(error.size() <= kMaxErrorBytes ? error : "");
  }
  const auto malformed = Identification::invalid("webhook: the status of the TokenReview is malformed");
  const Json& info = member(status, "user");
  const auto groups = string_or_list(member(info, "groups")), audiences = string_or_list(member(status, "audiences"));
  if (text_at(info, "username").empty() || !groups || !audiences) return malformed;
  User user{text_at(info, "username"), *groups, text_at(info, "uid")};
  for (const auto& extra : member(info, "extra").items()) {
    const auto values = string_or_list(extra.value());
    if (!values) return malformed;
    user.extra[extra.key()] = *values;
  }
  auto found = Identification::of(std::move(user));
  found.audiences = common_audiences(*audiences, wanted);
  return found.audiences.empty() && !audiences->empty() ? Identification() : found;
}

class WebhookTokens final : public TokenAuthenticator {
 public:
  WebhookTokens(const Env& env, const AuthenticationOptions& options) : clock_(env.clock), options_(options) {}

  Identification check(std::string_view token, const Audiences& wanted) override {
    const auto* known = answers_.find(key_of(token, wanted), clock_.now());
    return known ? *known : Identification{.must_wait = true};
  }

  // Concurrent requests with the same token share one call.
  awaitable<Identification> ask(std::string token, Audiences wanted) override {
    const auto key = key_of(token, wanted);
    while (open_questions_.contains(key) && options_.webhook_cache_ttl > 0s) co_await answered_.wait();
    if (const auto* known = answers_.find(key, clock_.now())) co_return *known;
    open_questions_.insert(key);
    const AtScopeEnd end([this, key] {
      open_questions_.erase(key);
      answered_.notify();
    });
    Json review{{"apiVersion", "authentication.k8s.io/" + options_.webhook_version}, {"kind", "TokenReview"}};
    review["spec"] = Json{{"token", token}, {"audiences", wanted}};
    const auto answer = co_await options_.webhook->review(std::move(review));
    if (!answer) {
      co_return answers_.put(key, Identification::invalid("webhook: " + answer.error().message()),
                             clock_.now() + kFailureTtl);
    }
    auto found = read_token_status(member(*answer, "status"), wanted);
    const auto until = clock_.now() + options_.webhook_cache_ttl;
    found.still_holds = [this, until] { return clock_.now() < until; };
    co_return answers_.put(key, std::move(found), until);
  }

 private:
  static constexpr std::size_t kMaxAnswers = 4096;
  static constexpr Duration kFailureTtl = 1s;  // for the requests that have waited for the call

  static std::string key_of(std::string_view token, const Audiences& wanted) {
    auto key = crypto::sha256(token);
    for (const auto& audience : wanted) key = crypto::sha256(key + audience);
    return key + std::to_string(wanted.size());
  }

  const Clock& clock_;
  const AuthenticationOptions& options_;
  ExpiringCache<Identification> answers_{kMaxAnswers};
  std::set<std::string> open_questions_;
  Signal answered_;
};

}  // namespace

TokenAuthenticatorPtr make_webhook_tokens(const Env& env, const AuthenticationOptions& options) {
  return std::make_shared<WebhookTokens>(env, options);
}

}  // namespace kubeloop::apiserver
