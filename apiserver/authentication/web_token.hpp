// JSON web tokens (RFC 7519), as service accounts and OpenID providers use them: HEADER.CLAIMS.SIGNATURE. The reader is
// strict, so that no other program can find a different meaning in a token that the hub accepts. Keys that a token
// brings or points to (jwk, jku, x5c) are never used. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/base/crypto/signing.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

// The clocks of the issuer and the hub may differ by this.
inline constexpr Duration kClockLeeway = 1min;

struct WebToken {
  std::string algorithm, key_id;  // as the header claims
  nlohmann::json claims;
  std::string signed_text, signature;

  // Does not check the signature. Nothing when the text is no such token, is longer than 64 KiB, has a key twice in one
  // object, or demands an extension (crit).
  static std::optional<WebToken> parse(std::string_view text);

  bool is_signed_by(const crypto::SigningKey& key) const { return key.is_signed(signed_text, signature, algorithm); }
  // The claims nbf and exp. A token with a malformed one is never valid, and neither is one without exp.
  WallTime valid_from() const;
  WallTime valid_until() const;
};

Result<std::string> sign_web_token(const crypto::SigningKey& key, const nlohmann::json& claims);

// Null unless the text is a JSON object without repeated keys.
nlohmann::json parse_strict_object(std::string_view text);
// The strings of a value that is one string, a list of strings or null. Nothing for any other value.
std::optional<std::vector<std::string>> string_or_list(const nlohmann::json& value);

}  // namespace kubeloop::apiserver
