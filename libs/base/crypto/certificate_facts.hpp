// Reads what a certificate says, and checks it as a Go program would. All texts are PEM. Pure functions.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::crypto {

struct CertificateFacts {
  std::string subject, issuer;  // "O = system:nodes, CN = system:node:node-1"
  std::string common_name, issuer_common_name;
  std::vector<std::string> organizations;
  WallTime not_before, not_after;  // limited to the years 1970 to 2255
  std::vector<std::string> dns_names, ip_addresses;
  std::string serial;  // in upper-case hexadecimal digits
  bool is_ca = false;
  bool is_for_servers = false, is_for_clients = false;  // a certificate without extended usages is for both
};

// Of the first certificate in the text. 400 BadRequest if there is none.
Result<CertificateFacts> read_certificate(const std::string& pem);

// False also if one of them is unreadable.
bool is_key_of(const std::string& certificate_pem, const std::string& key_pem);

// "" if the certificate is valid at `now`, names `host` (unless that is empty), and is signed by an authority in
// `ca_pem`, directly or through further certificates in its own text. Otherwise the error of Go's crypto/x509:
// "x509: certificate signed by unknown authority".
std::string verification_error(const std::string& certificate_pem, const std::string& ca_pem, WallTime now,
                               std::string_view host = "");

// Of a private key, a public key or a certificate, as SubjectPublicKeyInfo. 400 BadRequest if the text has none.
Result<std::string> public_key_der(const std::string& pem);
Result<std::string> public_key_pem(const std::string& pem);

}  // namespace kubeloop::crypto
