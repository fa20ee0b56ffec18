// The ID tokens of one OpenID provider. The hub fetches the provider's keys when it first needs them, when a token has
// a signature that none of them made, and when they are old. Source: k8s.io/apiserver/plugin/pkg/authenticator/token.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/authentication/authenticator.hpp"
#include "apiserver/authentication/claim_expressions.hpp"
#include "apiserver/authentication/web_token.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/time.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::apiserver {
namespace {

// Why a token is not valid whoever has signed it, or "".
std::string check_id_token(const OidcOptions& provider, const WebToken& token, WallTime now) {
  const bool is_allowed = provider.algorithms.empty() || std::ranges::count(provider.algorithms, token.algorithm) > 0;
  if (!is_allowed || !crypto::is_signing_algorithm(token.algorithm))
    return "id token signed with unsupported algorithm";
  if (common_audiences(provider.audiences, string_or_list(member(token.claims, "aud")).value_or(Audiences())).empty()) {
    return fmt::format("expected audience {}", fmt::join(provider.audiences, " or "));
  }
  if (now > token.valid_until()) return "token is expired since " + api::format_time(token.valid_until());
  return now + kClockLeeway < token.valid_from() ? "token is not valid yet" : "";
}

Identification map_claims(const OidcOptions& provider, const Json& claims) {
  auto refuse = [](const std::string& claim, const char* why) {
    return Identification::invalid(fmt::format("oidc: claim \"{}\" {}", claim, why));
  };
  for (const auto& [claim, value] : provider.required_claims) {
    if (member(claims, claim) != value) return refuse(claim, "does not have the required value");
  }
  const auto name = provider.username_claim.empty() ? std::string() : text_at(claims, provider.username_claim);
  const bool is_computed = provider.expressions && provider.username_claim.empty();
  if (name.empty() && !is_computed) return refuse(provider.username_claim, "must be a string that is not empty");
  if (provider.username_claim == "email" && claims.contains("email_verified") && claims["email_verified"] != true) {
    return Identification::invalid("oidc: email not verified");
  }
  User user{provider.username_prefix + name};
  if (!provider.groups_claim.empty()) {
    const auto groups = string_or_list(member(claims, provider.groups_claim));
    if (!groups) return refuse(provider.groups_claim, "must be a string or a list of strings");
    for (const auto& group : *groups) user.groups.push_back(provider.groups_prefix + group);
  }
  if (!provider.uid_claim.empty()) {
    if (!member(claims, provider.uid_claim).is_string()) return refuse(provider.uid_claim, "must be a string");
    user.uid = text_at(claims, provider.uid_claim);
  }
  if (const auto& id = text_at(claims, "jti"); !id.empty()) user.extra[kCredentialId] = {"JTI=" + id};
  const auto refusal = provider.expressions ? apply_claim_expressions(*provider.expressions, claims, user) : "";
  if (!refusal.empty()) return Identification::invalid("oidc: " + refusal);
  return Identification::of(std::move(user));
}

using ProviderKeys = std::vector<std::pair<std::string, crypto::SigningKey>>;  // with their ids

// Skips keys of other types and for other uses.
ProviderKeys read_key_set(const Json& list) {
  constexpr std::size_t kMaxKeys = 32;
  ProviderKeys keys;
  for (const Json& one : list) {
    if (keys.size() == kMaxKeys) break;
    crypto::WebKey fields;
    for (const char* name : {"kty", "n", "e", "crv", "x", "y"}) fields[name] = text_at(one, name);
    auto key = crypto::SigningKey::from_web_key(std::move(fields));
    if (key && text_at(one, "use") != "enc") keys.emplace_back(text_at(one, "kid"), std::move(*key));
  }
  return keys;
}

class OidcTokens final : public TokenAuthenticator {
 public:
  OidcTokens(const Env& env, const AuthenticationOptions& options, OidcOptions provider)
      : env_(env), options_(options), provider_(std::move(provider)) {
    std::string_view issuer = provider_.issuer;
    if (issuer.ends_with('/')) issuer.remove_suffix(1);
    if (provider_.discovery_url.empty())
      provider_.discovery_url = fmt::format("{}/.well-known/openid-configuration", issuer);
  }

  Identification check(std::string_view token, const Audiences&) override {
    return identify(token, fetch_error_.empty() || env_.clock.now() >= fetched_at_ + kPauseAfterFailure);
  }

  awaitable<Identification> ask(std::string token, Audiences) override {
    co_await refresh_keys();
    co_return identify(token, false);
  }

 private:
  static constexpr Duration kKeyLifetime = 10min, kFetchLimit = 10s;
  // Anybody can cause a fetch with a forged token.
  static constexpr Duration kPause = 250ms, kPauseAfterFailure = 2s;

  bool are_keys_fresh() const { return env_.clock.now() < fetched_at_ + kKeyLifetime; }

  Identification identify(std::string_view text, bool may_fetch) const {
    const auto token = WebToken::parse(text);
    if (!token || text_at(token->claims, "iss") != provider_.issuer) return {};
    const auto error = check_id_token(provider_, *token, env_.clock.wall());
    if (!error.empty()) return Identification::invalid("oidc: " + error);
    const bool is_signed = std::ranges::any_of(keys_, [&](const auto& key) {
      return (token->key_id.empty() || token->key_id == key.first) && token->is_signed_by(key.second);
    });
    if (may_fetch && (!is_signed || !are_keys_fresh())) return {.must_wait = true};
    if (!is_signed) {
      return Identification::invalid("oidc: " +
                                     (fetch_error_.empty() ? "failed to verify id token signature" : fetch_error_));
    }
    auto found = map_claims(provider_, token->claims);
    found.still_holds = [this, fetch = last_finished_, end = token->valid_until()] {
      return fetch == last_finished_ && are_keys_fresh() && env_.clock.wall() <= end;
    };
    return found;
  }

  // Returns after a fetch that began after this call; callers share it. If it fails, the old keys stay.
  awaitable<void> refresh_keys() {
    const auto needed = last_begun_ + 1;
    while (is_fetching_ && last_finished_ < needed) co_await fetch_ended_.wait();
    if (last_finished_ >= needed) co_return;
    is_fetching_ = true;
    const AtScopeEnd end([this] {
      is_fetching_ = false;
      fetch_ended_.notify();
    });
    co_await sleep_until(env_, next_fetch_);
    next_fetch_ = env_.clock.now() + kPause;
    ++last_begun_;
    auto error = co_await with_deadline(env_, kFetchLimit, fetch_keys());
    // Throws if the request was cancelled. A client's short timeout must not count as a failure of the provider.
    co_await yield(env_);
    fetch_error_ = error.value_or("the provider did not answer in time");
    fetched_at_ = env_.clock.now();
    last_finished_ = last_begun_;
  }

  // Returns an error message, or "".
  awaitable<std::string> fetch_keys() {
    const auto discovery = co_await fetch(&discovery_, provider_.discovery_url);
    if (!discovery) co_return "discovery: " + discovery.error().message();
    if (text_at(*discovery, "issuer") != provider_.issuer) co_return "discovery: the document is not this issuer's";
    const auto url = text_at(*discovery, "jwks_uri");
    const bool is_printable = std::ranges::all_of(url, [](char c) { return c > ' '; });
    if (!url.starts_with("https://") || !is_printable) co_return "discovery: jwks_uri is not an https URL";
    const auto set = co_await fetch(&key_set_, url);
    if (!set) co_return "fetching keys: " + set.error().message();
    if (!member(*set, "keys").is_array()) co_return "fetching keys: the answer is not a key set";
    keys_ = read_key_set(member(*set, "keys"));
    co_return "";
  }

  struct Source {
    std::string url;
    std::shared_ptr<OutsideServer> server;
  };
  awaitable<Result<Json>> fetch(Source* source, std::string url) {
    if (source->url != url || !fetch_error_.empty()) {  // after an error, the name may have another address
      auto opened = options_.open_server({.server = url, .ca_pem = provider_.ca_pem});
      if (!opened) co_return failure(opened.error());
      *source = {url, *opened};
    }
    const auto text = co_await source->server->get();
    if (!text) co_return failure(text.error());
    co_return parse_strict_object(*text);
  }

  const Env& env_;
  const AuthenticationOptions& options_;
  OidcOptions provider_;
  Source discovery_, key_set_;
  ProviderKeys keys_;
  std::uint64_t last_begun_ = 0, last_finished_ = 0;  // numbers of fetches
  bool is_fetching_ = false;
  Signal fetch_ended_;
  Instant fetched_at_{}, next_fetch_{};
  std::string fetch_error_;  // of the last one
};

}  // namespace

TokenAuthenticatorPtr make_oidc_tokens(const Env& env, const AuthenticationOptions& options, OidcOptions provider) {
  return std::make_shared<OidcTokens>(env, options, std::move(provider));
}

}  // namespace kubeloop::apiserver
