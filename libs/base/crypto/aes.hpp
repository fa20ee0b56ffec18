// Encrypts and decrypts with AES, in the layouts that Kubernetes stores. Thread-safe.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop::crypto {

enum class AesMode {
  kGcm,  // 12 random bytes, the ciphertext, and a tag of 16 bytes
  kCbc,  // 16 random bytes, and the ciphertext with PKCS#7 padding; not authenticated
};

struct AesKey {
  AesMode mode = AesMode::kGcm;
  std::string bytes;

  bool is_valid() const { return bytes.size() == 16 || bytes.size() == 24 || bytes.size() == 32; }
  // With GCM, the result can be decrypted only with the same `context`. The random bytes are the system's, never a
  // seed's. Nothing when OpenSSL fails.
  std::optional<std::string> encrypt(std::string_view plain, std::string_view context) const;
  // Nothing when the key is wrong or the text was changed. CBC does not always notice that.
  std::optional<std::string> decrypt(std::string_view sealed, std::string_view context) const;
};

}  // namespace kubeloop::crypto
