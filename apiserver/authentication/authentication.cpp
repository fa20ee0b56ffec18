// Asks the authenticators in Kubernetes' order (pkg/kubeapiserver/authenticator). The first that knows the user wins.
#include "apiserver/authentication/authentication.hpp"

#include "libs/api/status.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {

void mark_authenticated(User& user) {
  const bool is_anonymous = user.name == "system:anonymous" || user.is_in("system:unauthenticated");
  if (!is_anonymous && !user.is_in("system:authenticated")) user.groups.push_back("system:authenticated");
}

Identification Identification::of(User user) {
  mark_authenticated(user);
  return {.user = std::make_shared<const User>(std::move(user))};
}

Audiences common_audiences(const Audiences& one, const Audiences& other) {
  Audiences both = one;
  std::erase_if(both, [&](const auto& audience) { return std::ranges::count(other, audience) == 0; });
  return both;
}

Authentication::Authentication(Env env, const AuthenticationOptions* options, const ObjectMap& objects)
    : env_(std::move(env)),
      options_(options ? *options : AuthenticationOptions()),
      objects_(objects),
      proxies_(env_.clock, options_.front_proxy.ca.text),
      clients_(env_.clock, options_.client_ca.text),
      service_accounts_(std::make_shared<ServiceAccountTokens>(options_.service_accounts, objects, env_.clock)) {
  list_token_authenticators();
}

void Authentication::list_token_authenticators() {
  known_tokens_.clear();
  auto& all = token_authenticators_;
  all = {make_static_tokens(options_.static_tokens), service_accounts_};
  if (options_.accepts_bootstrap_tokens) all.push_back(make_bootstrap_tokens(objects_, env_.clock));
  for (const auto& provider : options_.providers) all.push_back(make_oidc_tokens(env_, options_, provider));
  if (options_.webhook) all.push_back(make_webhook_tokens(env_, options_));
}

// Requests cause this, so an idle hub reads nothing. A file that has become invalid changes nothing.
void Authentication::reload_files() {
  constexpr Duration kInterval = 1s;
  if (env_.clock.now() < next_reload_) return;
  next_reload_ = env_.clock.now() + kInterval;
  auto has_changed = [this](ReloadedFile& file) {
    if (file.path.empty()) return false;
    auto text = read_user_file(file.path);
    if (!text || *text == file.text) return false;
    file.text = std::move(*text);
    env_.log.info("{} has changed", file.path);
    return true;
  };
  for (auto [file, certificates] : {std::pair(&options_.front_proxy.ca, &proxies_), {&options_.client_ca, &clients_}}) {
    if (!has_changed(*file)) continue;
    auto trusted = certificates->trust(file->text);
    if (!trusted) env_.log.error("the change is ignored: {}: {}", file->path, trusted.error().message());
  }
  if (!has_changed(options_.configuration)) return;
  auto configuration = parse_authentication_configuration(options_.configuration, options_.service_accounts.issuers);
  if (!configuration) return env_.log.error("the change is ignored: {}", configuration.error().message());
  options_.providers = std::move(configuration->providers);
  list_token_authenticators();
}

Identification Authentication::check_certificate(const http::Request& request) {
  reload_files();
  auto proxied = proxies_.check(*request.peer.certificate);
  if (proxied.user) proxied = identify_by_headers(options_.front_proxy, proxied.user->name, request.headers);
  if (proxied.user) return proxied;
  auto own = clients_.check(*request.peer.certificate);
  return own.user || !own.error.empty() ? own : proxied;
}

// Adds what one authenticator says to the result of all. Returns whether the user has been found.
bool Authentication::add_answer(Identification& result, Identification answer, const Audiences& wanted) const {
  if (answer.user && answer.audiences.empty()) {
    answer.audiences = common_audiences(service_accounts_->audiences(), wanted);
  }
  if (!answer.error.empty()) result.error += (result.error.empty() ? "" : ", ") + answer.error;
  if (!answer.user || answer.audiences.empty()) return false;
  result = std::move(answer);
  return true;
}

Identification Authentication::check_token(std::string_view token) {
  reload_files();
  const auto* known = known_tokens_.find(token, env_.clock.now());
  if (known && known->still_holds()) return {.user = known->user};
  const auto& wanted = service_accounts_->audiences();
  Identification result;
  for (const auto& authenticator : token_authenticators_) {
    auto answer = authenticator->check(token, wanted);
    if (answer.must_wait) return answer;
    if (add_answer(result, std::move(answer), wanted)) break;
  }
  if (result.still_holds) known_tokens_.put(std::string(token), result);
  return result;
}

awaitable<Identification> Authentication::review_token(std::string token, Audiences audiences) {
  constexpr int kMaxWaiting = 500;
  reload_files();
  if (audiences.empty()) audiences = service_accounts_->audiences();
  const auto authenticators = token_authenticators_;  // a reload may replace them meanwhile
  Identification result;
  for (const auto& authenticator : authenticators) {
    auto answer = authenticator->check(token, audiences);
    if (answer.must_wait) {
      if (waiting_ >= kMaxWaiting) co_return Identification::invalid("too many tokens are being checked");
      ++waiting_;
      const AtScopeEnd leave([this] { --waiting_; });
      answer = co_await authenticator->ask(token, audiences);
    }
    if (add_answer(result, std::move(answer), audiences)) break;
  }
  co_return result;
}

void Authentication::log_refusal(const http::Peer& peer, const std::string& reason) {
  constexpr std::size_t kMaxBytes = 500;
  if (env_.clock.now() < next_log_) return;
  next_log_ = env_.clock.now() + 1s;
  env_.log.info("unable to authenticate a request from {}: {}", peer.address,
                api::go_quoted(reason.substr(0, kMaxBytes)));
}

}  // namespace kubeloop::apiserver
