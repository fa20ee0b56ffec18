// Authentication by client certificates. The TLS handshake only proves that the client has the certificate's key.
// Whether the certificate counts is decided here, for each request: so an open connection loses its identity when the
// certificate expires or its authority is no longer trusted.
#pragma once
#include <optional>
#include <string>

#include "apiserver/authentication/authenticator.hpp"
#include "apiserver/request/expiring_cache.hpp"
#include "libs/base/crypto/certificates.hpp"

namespace kubeloop::apiserver {

// The certificates that the authorities of one file have signed.
class ClientCertificates {
 public:
  // `clock` must outlive this. While there are no authorities, all certificates are ignored.
  ClientCertificates(const Clock& clock, const std::string& ca_pem);

  // Replaces the authorities, unless the text is invalid (400).
  Result<void> trust(const std::string& ca_pem);
  // The user is the common name, the groups are the organizations.
  Identification check(const http::PeerCertificate& certificate);

 private:
  static constexpr std::size_t kMaxKnown = 4096;
  struct Checked {
    Identification identification;
    WallTime until;
  };

  Checked verify(const http::PeerCertificate& certificate) const;

  const Clock& clock_;
  std::optional<crypto::Authorities> authorities_;
  ExpiringCache<Checked> known_{kMaxKnown};
};

// The user for whom a front proxy speaks. `proxy_name` is the common name of its verified certificate. Pure.
Identification identify_by_headers(const FrontProxyOptions& options, const std::string& proxy_name,
                                   const http::Headers& headers);

}  // namespace kubeloop::apiserver
