// The tokens of service accounts: JSON web tokens that the hub signs (registry/token_request.cpp) and accepts as
// `Authorization: Bearer`. A token is valid only as long as its account exists, and the pod, secret or node to which it
// is bound. Source: k8s.io/kubernetes/pkg/serviceaccount.
#pragma once
#include "apiserver/authentication/authenticator.hpp"
#include "apiserver/authentication/web_token.hpp"

namespace kubeloop::apiserver {

class ServiceAccountTokens final : public TokenAuthenticator {
 public:
  // All must outlive this.
  ServiceAccountTokens(const ServiceAccountOptions& options, const ObjectMap& objects, const Clock& clock)
      : options_(options), objects_(objects), clock_(clock) {}

  const ServiceAccountOptions& options() const { return options_; }
  const Audiences& audiences() const { return options_.audiences.empty() ? options_.issuers : options_.audiences; }
  // Adds the issuer to the claims and signs them. 404 when there is no key.
  Result<std::string> sign(nlohmann::json claims) const;
  Identification check(std::string_view token, const Audiences& wanted) override;

  // The documents with which others can check tokens: /.well-known/openid-configuration and /openid/v1/jwks.
  nlohmann::json issuer_document(const std::string& keys_url) const;
  nlohmann::json keys_document() const;

 private:
  // Both take a token whose signature is right. Legacy tokens are those that Kubernetes stores in Secrets: they have
  // neither audience nor expiry.
  Identification check_bound(const WebToken& token, const Audiences& wanted) const;
  Identification check_legacy(const WebToken& token, std::string_view text) const;
  // The object of that kind that the claim "kubernetes.io" names, if it still counts.
  Result<StoredObjectPtr> find_bound_object(const nlohmann::json& about, const std::string& kind) const;
  // For Identification::still_holds.
  std::function<bool()> while_unchanged(const std::vector<StoredObjectPtr>& objects, WallTime until) const;

  const ServiceAccountOptions& options_;
  const ObjectMap& objects_;
  const Clock& clock_;
};

}  // namespace kubeloop::apiserver
