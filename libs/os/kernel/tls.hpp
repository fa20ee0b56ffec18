// Nothing between simulated processes is encrypted. This decides what a TLS handshake would agree on. Pure functions.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

inline constexpr int kTls12 = 12, kTls13 = 13;

// What one side supports.
struct TlsOffer {
  int oldest = kTls12, newest = kTls13;
  // For TLS 1.2, by OpenSSL's names. Nothing: the usual ones. The kind of the server's key excludes none.
  std::optional<std::vector<std::string>> ciphers = std::nullopt;
};

// Of one port of a server.
struct TlsSettings {
  TlsOffer offer;
  bool is_plain = false;           // the port speaks no TLS
  bool is_go = true;               // otherwise it uses OpenSSL
  std::string certificate, key;    // PEM; "": not simulated
  bool is_self_signed = false;     // of a certificate that is not simulated
  bool lacks_certificate = false;  // so every handshake fails
  bool reads_client_certificate = false;
  std::string client_authorities{};  // PEM; unless it is empty, a client needs a certificate from one of them
};

struct TlsAgreement {
  int version = kTls13;
  std::string cipher;

  [[nodiscard]] std::string protocol() const { return "TLSv1." + std::to_string(version % 10); }
};

// The error is OpenSSL's: "error:0A00042E:SSL routines::tlsv1 alert protocol version".
std::expected<TlsAgreement, std::string> negotiate_tls(const TlsSettings& server, const TlsOffer& client);

// "1.2", "TLSv1.2", "TLS1.2" or "VersionTLS12" after `prefix` -> 12. Nothing for another text.
std::optional<int> tls_version_named(std::string_view text, std::string_view prefix);
// The ciphers that a list in OpenSSL's notation selects: "HIGH:!aNULL", "ECDHE-RSA-AES128-GCM-SHA256".
std::vector<std::string> ciphers_of_openssl_list(std::string_view list);
// The same for IANA's names with commas, as Go programs take them. The error is the first unknown name.
std::expected<std::vector<std::string>, std::string> ciphers_of_iana_list(std::string_view list);

}  // namespace kubeloop::kubelet_sim
