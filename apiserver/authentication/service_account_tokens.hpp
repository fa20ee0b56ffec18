// The tokens of service accounts: JSON web tokens that the hub signs (registry/token_request.cpp) and accepts as
// `Authorization: Bearer`. A token is valid only as long as its account exists, and the pod, secret or node to which it
// is bound. Source: k8s.io/kubernetes/pkg/serviceaccount.
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include <nlohmann/json.hpp>

#include "apiserver/request_context.hpp"
#include "apiserver/storage/object_map.hpp"
#include "libs/base/crypto/signing.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::apiserver {

struct TokenOptions {
  std::vector<crypto::SigningKey> keys;  // the first one signs, all are accepted; none: there are no tokens
  std::vector<std::string> issuers{"https://kubernetes.default.svc.cluster.local"};  // the first one signs
  std::vector<std::string> audiences;  // for whom tokens must be that the hub accepts; empty: the issuers
};

// What an authenticator says about a token: whose it is, or why it is not valid. Neither: it is not one of its kind.
struct TokenFinding {
  bool is_valid = false;
  User user;
  std::vector<std::string> audiences;  // those of the wanted ones for which the token is
  std::string error;
};

class ServiceAccountTokens {
 public:
  // All must outlive this.
  ServiceAccountTokens(const TokenOptions& options, const ObjectMap& objects, const Clock& clock)
      : options_(options), objects_(objects), clock_(clock) {}

  const TokenOptions& options() const { return options_; }
  const std::vector<std::string>& audiences() const {
    return options_.audiences.empty() ? options_.issuers : options_.audiences;
  }
  // Adds the issuer to the claims and signs them. 404 when there is no key.
  Result<std::string> sign(nlohmann::json claims) const;
  // Checks a token that should be for at least one of `audiences`.
  TokenFinding check(std::string_view token, const std::vector<std::string>& audiences) const;

  // The documents with which others can check tokens: /.well-known/openid-configuration and /openid/v1/jwks.
  nlohmann::json issuer_document(const std::string& keys_url) const;
  nlohmann::json keys_document() const;

 private:
  bool is_issuer(const std::string& name) const;
  // The claims of a token with a right signature; null for any other. Remembers them, because this takes longer than
  // most requests.
  std::shared_ptr<const nlohmann::json> signed_claims(std::string_view token) const;
  // An error message, or "".
  std::string check_claims(const nlohmann::json& claims) const;
  std::string check_bound_object(const nlohmann::json& claims, const char* kind, const char* plural) const;

  const TokenOptions& options_;
  const ObjectMap& objects_;
  const Clock& clock_;
  mutable std::unordered_map<std::string, std::shared_ptr<const nlohmann::json>> known_;  // by token
};

}  // namespace kubeloop::apiserver
