// Takes the passer's identity from the request of a container, and reads its certificate and the unsigned
// credentials of virtual time.
#include "apiserver/authentication/container_requests.hpp"

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/container_requests.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/key_proof.hpp"
#include "libs/base/text.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::apiserver {
namespace {

// The service account that an unsigned token names, if it exists and the token is meant for the hub.
std::optional<User> account_of_unsigned_token(std::string_view authorization, const ServiceAccountTokens& tokens,
                                              const ObjectMap& objects) {
  constexpr std::string_view kScheme = "bearer ";
  if (to_lower(authorization.substr(0, kScheme.size())) != kScheme) return std::nullopt;
  const auto token = WebToken::parse(authorization.substr(kScheme.size()));
  if (!token || token->algorithm != "none") return std::nullopt;
  const auto meant = string_or_list(member(token->claims, "aud")).value_or(Audiences());
  const std::string name = text_at(token->claims, "sub");
  const auto parts = split(name, ':');
  const bool is_account = parts.size() == 4 && name.starts_with("system:serviceaccount:");
  if (!is_account || common_audiences(meant, tokens.audiences()).empty()) return std::nullopt;
  if (!objects.get(concatenated({"/registry/serviceaccounts/", parts[2], "/", parts[3]}))) return std::nullopt;
  return User{name, {"system:serviceaccounts", concatenated({"system:serviceaccounts:", parts[2]})}};
}

// Null unless the sender has its key. Whether it counts is decided later, as for that of a TLS handshake.
std::shared_ptr<const http::PeerCertificate> proven_certificate(std::string_view proof, const http::Request& request) {
  auto certificate = std::make_shared<http::PeerCertificate>();
  certificate->chain = crypto::proven_chain(proof, request.method + " " + request.target);
  if (certificate->chain.empty()) return nullptr;
  for (const auto& der : certificate->chain)
    certificate->hash = crypto::sha256(certificate->hash + crypto::sha256(der));
  return certificate;
}

void take_user_of_placeholder(std::string_view text, http::Peer& peer) {
  const auto words = split(text, ' ');
  if (words.size() < 2 || words[0] != api::kPlaceholderCertificate) return;
  peer.common_name = words[1];
  peer.organizations = std::vector<std::string>(words.begin() + 2, words.end());
}

}  // namespace

void unwrap_container_request(http::Request& request, const ServiceAccountTokens& tokens, const ObjectMap& objects) {
  const std::size_t length = api::kContainerPrefix.size();
  if (!request.target.starts_with(api::kContainerPrefix) || request.target[length] != '/') return;
  request.target.erase(0, length);
  const bool is_within_process = !request.peer.common_name.empty();
  request.peer = http::Peer{.address = request.peer.address};
  const auto given = std::exchange(request.headers, {});
  for (const auto& [name, value] : given.fields()) {
    const auto lower = to_lower(name);
    const bool may_identify = lower == "authorization" || lower == "sec-websocket-protocol" ||
                              lower.starts_with("x-remote-") || lower.starts_with("kubeloop-");
    if (!may_identify) request.headers.add(name, value);
  }
  const auto own = given.all(api::kContainerAuthorization);
  for (auto value : own) request.headers.add("Authorization", std::string(value));
  const auto proof = given.get(api::kContainerCertificate);
  if (!proof.empty()) request.peer.certificate = proven_certificate(proof, request);
  // Anybody can write a placeholder or an unsigned token, so they count only where nothing is real.
  if (!is_within_process || !tokens.options().keys.empty()) return;
  take_user_of_placeholder(proof, request.peer);
  if (own.size() != 1) return;
  if (auto account = account_of_unsigned_token(own[0], tokens, objects)) {
    request.peer.common_name = std::move(account->name);
    request.peer.organizations = std::move(account->groups);
  }
}

}  // namespace kubeloop::apiserver
