// The controllers of bootstrap tokens, the Secrets in kube-system with which new nodes join. The signer signs the
// ConfigMap kube-public/cluster-info with each token, so that a node can trust it; the cleaner deletes expired tokens.
// Source: Kubernetes' bootstrap controllers.
#include <fmt/format.h>

#include <algorithm>

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/field_values.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/signing.hpp"

namespace kubeloop::controller_manager {
namespace {

using DataInformer = Informer<api::DataObject>;

constexpr const char* kSignaturePrefix = "jws-kubeconfig-";
constexpr Duration kLongestTokenWait = 24h;

std::string token_field(const api::DataObject& secret, const char* key) {
  return crypto::base64_decode(entry_of(secret.data, key)).value_or("");
}

// No value for a token that never expires. One with a malformed time has expired.
std::optional<Duration> token_time_left(const api::DataObject& secret, WallTime now) {
  const auto expiration = token_field(secret, "expiration");
  if (expiration.empty()) return std::nullopt;
  // A WallTime ends in the year 2262.
  if (expiration.find_first_not_of("0123456789") == 4 && expiration >= "2262") return std::nullopt;
  return std::clamp(api::parse_time(expiration).value_or(now), now, now + kLongestTokenWait) - now;
}

Effects plan_token_expiry(const api::DataObject& secret, WallTime now) {
  const auto left = token_time_left(secret, now);
  return left ? Effects().remove_after(*left, api::kSecrets, secret.metadata).because(Reason("token-expired"))
              : Effects();
}

// A JSON web signature that leaves out its content (RFC 7515, appendix F).
std::string detached_signature(const std::string& content, const std::string& id, const std::string& key) {
  const auto header = crypto::base64url_encode(fmt::format(R"({{"alg":"HS256","kid":"{}"}})", id));
  return header + ".." +
         crypto::base64url_encode(crypto::hmac_sha256(key, header + "." + crypto::base64url_encode(content)));
}

Effects plan_signatures(const api::DataObject& info, const std::map<std::string, DataInformer::Ptr>& tokens,
                        WallTime now) {
  if (!info.data.contains("kubeconfig")) return {};
  auto data = info.data;
  std::erase_if(data, [](const auto& entry) { return entry.first.starts_with(kSignaturePrefix); });
  for (const auto& [name, token] : tokens) {
    const auto id = token_field(*token, "token-id"), key = token_field(*token, "token-secret");
    const bool is_valid =
        token->metadata.name == "bootstrap-token-" + id && !key.empty() && token_time_left(*token, now) != 0s;
    if (is_valid && token_field(*token, "usage-bootstrap-signing") == "true")
      data[kSignaturePrefix + id] = detached_signature(info.data.at("kubeconfig"), id, key);
  }
  if (data == info.data) return {};
  return Effects().update(api::kConfigMaps, info.metadata, {{"data", map_patch(info.data, data)}});
}

DataInformer& bootstrap_tokens(const ControllerContext& context) {
  return context.informers.of<api::DataObject>(api::kSecrets,
                                               "metadata.namespace=kube-system,type=bootstrap.kubernetes.io/token");
}

class BootstrapSigner final : public PlanController {
 public:
  explicit BootstrapSigner(const ControllerContext& context) : PlanController(context, {"bootstrap_signer_queue"}) {
    updates(infos_);
    follow(tokens_, [this](const auto&, auto cause) { queue_.add("kube-public/cluster-info", cause); });
  }

 private:
  Effects plan(const std::string& key) override {
    const auto info = infos_.find(key);
    return info ? plan_signatures(*info, tokens_.objects(), wall()) : Effects();
  }

  DataInformer& tokens_ = bootstrap_tokens(context_);
  DataInformer& infos_ = control(
      informers_.of<api::DataObject>(api::kConfigMaps, "metadata.namespace=kube-public,metadata.name=cluster-info"));
};

}  // namespace

std::unique_ptr<Controller> make_bootstrap_signer(const ControllerContext& context) {
  return std::make_unique<BootstrapSigner>(context);
}

std::unique_ptr<Controller> make_token_cleaner(const ControllerContext& context) {
  return plan_each(context, {"token_cleaner"}, bootstrap_tokens(context), plan_token_expiry);
}

}  // namespace kubeloop::controller_manager
