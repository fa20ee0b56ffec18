// An RSA key that signs and checks texts, as JSON web tokens need it (RS256: PKCS #1 v1.5 with SHA-256). Making a key
// uses the operating system's randomness, so only programs may do it, never code that runs in virtual time.
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::crypto {

class SigningKey {
 public:
  // A new key of 2048 bits. Takes about 0.1 s.
  static Result<SigningKey> make();
  // Reads a private or public RSA key, or an RSA certificate. 400 BadRequest for anything else.
  static Result<SigningKey> read(const std::string& pem);

  // The private key (PKCS #8).
  Result<std::string> private_pem() const;
  // Returns the signature as raw bytes; an error when this is only a public key.
  Result<std::string> sign(std::string_view text) const;
  bool is_signed(std::string_view text, std::string_view signature) const;

  // Names the key in tokens: a hash of the public key, as in Kubernetes.
  const std::string& id() const { return id_; }
  // The public key as unsigned numbers, highest byte first.
  std::string modulus() const;
  std::string exponent() const;

 private:
  explicit SigningKey(std::shared_ptr<void> key);

  std::shared_ptr<void> key_;  // an EVP_PKEY
  std::string id_;
};

// The HMAC of the text with SHA-256, as 32 raw bytes.
std::string hmac_sha256(std::string_view key, std::string_view text);

}  // namespace kubeloop::crypto
