// Prints certificates, certificate requests and keys as the program openssl does. All inputs are PEM. Pure functions.
// Errors are 400 BadRequest.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::crypto {

// `part` is an option of `openssl x509` without its dash: text, subject, issuer, serial, startdate, enddate, pubkey,
// modulus, hash, "fingerprint" with a digest as `detail`, or "ext" with a list of extensions. "" is the PEM itself.
Result<std::string> certificate_part(const std::string& pem, std::string_view part, const std::string& detail = "");
// text, subject, pubkey, modulus, "verify", or "" for the PEM.
Result<std::string> request_part(const std::string& pem, std::string_view part);
// Of a private or a public key: text, modulus, or "" for a private key as PKCS #8.
Result<std::string> key_part(const std::string& pem, std::string_view part);

}  // namespace kubeloop::crypto
