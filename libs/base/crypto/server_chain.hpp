// Reads the certificates that a server shows, and judges them as a client with OpenSSL does. Pure: no file of the host,
// no clock and no randomness takes part.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "libs/base/time.hpp"

namespace kubeloop::crypto {

class ServerChain {
 public:
  // `pem` has the server's certificate first, then any intermediate ones. Nothing unless `key_pem` belongs to it.
  static std::optional<ServerChain> read(const std::string& pem, const std::string& key_pem);

  // As in "O=Acme; CN=shop.test".
  std::string subject() const;
  std::string issuer() const;
  bool has_name(const std::string& host) const;
  // OpenSSL's words, such as "self-signed certificate"; "" if one of the authorities in `trusted_pem` vouches for it.
  std::string why_untrusted(const std::string& trusted_pem, WallTime now) const;

 private:
  struct Certificates;
  std::shared_ptr<const Certificates> certificates_;
};

// Whether the text has a readable certificate.
bool has_certificate(const std::string& pem);

}  // namespace kubeloop::crypto
