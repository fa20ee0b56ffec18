// Bootstrap tokens, "abcdef.0123456789abcdef", with which new nodes join. Each is valid as long as the Secret
// kube-system/bootstrap-token-abcdef says so. Source: plugin/pkg/auth/authenticator/token/bootstrap.
#include <set>

#include "apiserver/authentication/authenticator.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

bool is_lower_or_digit(char c) {
  return is_digit(c) || (c >= 'a' && c <= 'z');
}

bool is_token_half(std::string_view text, std::size_t size) {
  return text.size() == size && std::ranges::all_of(text, is_lower_or_digit);
}

// Who may write such a Secret must not be able to make a member of any other group.
bool is_bootstrap_group(std::string_view group) {
  return group.starts_with("system:bootstrappers:") && is_lower_or_digit(group.back()) &&
         std::ranges::all_of(group, [](char c) { return is_lower_or_digit(c) || c == ':' || c == '-'; });
}

class BootstrapTokens final : public TokenAuthenticator {
 public:
  BootstrapTokens(const ObjectMap& objects, const Clock& clock) : objects_(objects), clock_(clock) {}

  Identification check(std::string_view token, const Audiences&) override {
    const auto dot = token.find('.');
    const auto id = token.substr(0, dot), password = token.substr(dot + 1);
    if (!is_token_half(id, 6) || !is_token_half(password, 16)) return {};
    const auto secret = objects_.get(fmt::format("/registry/secrets/kube-system/bootstrap-token-{}", id));
    if (!secret) return {};
    const Json& document = secret->object->document();
    if (text_at(document, "type") != "bootstrap.kubernetes.io/token" || !deletion_timestamp(document).empty())
      return {};
    auto value = [&](const char* key) { return secret_value(*secret, key); };
    // With hashes, the time of the comparison says nothing about the password.
    if (value("token-id") != id || crypto::sha256(value("token-secret")) != crypto::sha256(password)) return {};
    const auto end =
        value("expiration").empty() ? WallTime::max() : api::parse_time(value("expiration")).value_or(WallTime());
    if (clock_.wall() > end || value("usage-bootstrap-authentication") != "true") return {};

    const auto extra_groups = value("auth-extra-groups");
    auto groups = extra_groups.empty() ? std::vector<std::string_view>() : split(extra_groups, ',');
    if (!std::ranges::all_of(groups, is_bootstrap_group)) return {};
    groups.push_back("system:bootstrappers");
    const std::set<std::string> sorted(groups.begin(), groups.end());
    auto found = Identification::of({fmt::format("system:bootstrap:{}", id), {sorted.begin(), sorted.end()}});
    found.still_holds = [this, secret, end] { return clock_.wall() <= end && objects_.get(secret->key) == secret; };
    return found;
  }

 private:
  const ObjectMap& objects_;
  const Clock& clock_;
};

}  // namespace

std::string secret_value(const StoredObject& secret, const char* key) {
  return crypto::base64_decode(text_at(member(secret.object->document(), "data"), key)).value_or("");
}

TokenAuthenticatorPtr make_bootstrap_tokens(const ObjectMap& objects, const Clock& clock) {
  return std::make_shared<BootstrapTokens>(objects, clock);
}

}  // namespace kubeloop::apiserver
