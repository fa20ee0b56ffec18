// The cipher suites that Go and OpenSSL share, and the choice among them.
#include "libs/os/kernel/tls.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct CipherSuite {
  std::string_view iana, openssl;  // "": OpenSSL 3 does not offer it for TLS 1.2
  bool is_usual_in_go = true;
};

// In the order in which a server prefers them.
constexpr CipherSuite kCipherSuites[] = {
    {"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "ECDHE-RSA-AES128-GCM-SHA256"},
    {"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "ECDHE-ECDSA-AES128-GCM-SHA256"},
    {"TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "ECDHE-RSA-AES256-GCM-SHA384"},
    {"TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "ECDHE-ECDSA-AES256-GCM-SHA384"},
    {"TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256", "ECDHE-RSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256", "ECDHE-ECDSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "ECDHE-RSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305", "ECDHE-ECDSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA", "ECDHE-RSA-AES128-SHA"},
    {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "ECDHE-ECDSA-AES128-SHA"},
    {"TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA", "ECDHE-RSA-AES256-SHA"},
    {"TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA", "ECDHE-ECDSA-AES256-SHA"},
    {"TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256", "ECDHE-RSA-AES128-SHA256", false},
    {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256", "ECDHE-ECDSA-AES128-SHA256", false},
    {"TLS_RSA_WITH_AES_128_GCM_SHA256", "AES128-GCM-SHA256", false},
    {"TLS_RSA_WITH_AES_256_GCM_SHA384", "AES256-GCM-SHA384", false},
    {"TLS_RSA_WITH_AES_128_CBC_SHA", "AES128-SHA", false},
    {"TLS_RSA_WITH_AES_256_CBC_SHA", "AES256-SHA", false},
    {"TLS_RSA_WITH_AES_128_CBC_SHA256", "AES128-SHA256", false},
    {"TLS_AES_128_GCM_SHA256", ""},
    {"TLS_AES_256_GCM_SHA384", ""},
    {"TLS_CHACHA20_POLY1305_SHA256", ""},
    {"TLS_ECDHE_ECDSA_WITH_RC4_128_SHA", ""},
    {"TLS_ECDHE_RSA_WITH_RC4_128_SHA", ""},
    {"TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA", ""},
    {"TLS_RSA_WITH_3DES_EDE_CBC_SHA", ""},
    {"TLS_RSA_WITH_RC4_128_SHA", ""}};

// OpenSSL's words for groups of ciphers, each with the part of IANA's name that its members have.
constexpr std::pair<std::string_view, std::string_view> kCipherGroups[] = {
    {"ALL", ""},           {"DEFAULT", ""},          {"HIGH", ""},
    {"TLSv1.2", ""},       {"ECDHE", "ECDHE"},       {"EECDH", "ECDHE"},
    {"ECDH", "ECDHE"},     {"kECDHE", "ECDHE"},      {"ECDSA", "ECDSA"},
    {"aECDSA", "ECDSA"},   {"aRSA", "RSA"},          {"RSA", "TLS_RSA"},
    {"kRSA", "TLS_RSA"},   {"AES", "AES"},           {"AESGCM", "GCM"},
    {"AES128", "AES_128"}, {"AES256", "AES_256"},    {"CHACHA20", "CHACHA20"},
    {"CBC", "CBC"},        {"SHA384", "CBC_SHA384"}, {"SHA256", "CBC_SHA256"}};

// `selector` is a name, or groups with "+" between them.
bool selects_cipher(std::string_view selector, const CipherSuite& suite) {
  return std::ranges::all_of(split(selector, '+'), [&](std::string_view word) {
    if (word == "SHA" || word == "SHA1") return suite.iana.ends_with("_SHA");
    const auto* group = std::ranges::find(kCipherGroups, word, [](const auto& one) { return one.first; });
    return group == std::end(kCipherGroups) ? word == suite.openssl : suite.iana.contains(group->second);
  });
}

}  // namespace

std::expected<TlsAgreement, std::string> negotiate_tls(const TlsSettings& server, const TlsOffer& client) {
  if (server.is_plain) return std::unexpected("error:0A00010B:SSL routines::wrong version number");
  const int version = std::min(server.offer.newest, client.newest);
  if (version < std::max(server.offer.oldest, client.oldest))
    return std::unexpected("error:0A00042E:SSL routines::tlsv1 alert protocol version");
  if (server.lacks_certificate) return std::unexpected("error:0A000438:SSL routines::tlsv1 alert internal error");
  if (version == kTls13)
    return TlsAgreement{version, server.is_go ? "TLS_AES_128_GCM_SHA256" : "TLS_AES_256_GCM_SHA384"};
  for (const auto& suite : kCipherSuites) {
    const auto is_in = [&](const TlsOffer& side, bool is_usual) {
      return side.ciphers ? std::ranges::count(*side.ciphers, suite.openssl) > 0 : is_usual;
    };
    if (!suite.openssl.empty() && is_in(server.offer, suite.is_usual_in_go || !server.is_go) && is_in(client, true))
      return TlsAgreement{version, std::string(suite.openssl)};
  }
  return std::unexpected("error:0A000410:SSL routines::sslv3 alert handshake failure");
}

std::optional<int> tls_version_named(std::string_view text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return std::nullopt;
  text.remove_prefix(prefix.size());
  const std::string_view first = prefix == "VersionTLS" ? "1" : "1.";
  if (text.size() != first.size() + 1 || !text.starts_with(first) || text.back() < '0' || text.back() > '3')
    return std::nullopt;
  return 10 + text.back() - '0';
}

std::vector<std::string> ciphers_of_openssl_list(std::string_view list) {
  constexpr std::size_t kMaxListBytes = 4096;
  std::string text(list.substr(0, kMaxListBytes));
  std::ranges::replace_if(text, [](char c) { return c == ',' || c == ' '; }, ':');
  const auto words = split(text, ':');
  std::vector<std::string> chosen;
  for (const auto& suite : kCipherSuites) {
    bool is_chosen = false, is_banned = suite.openssl.empty();
    for (const auto word : words) {
      if (word.starts_with('+') || !selects_cipher(trim(word.substr(0, word.find('@')), "!-"), suite)) continue;
      is_chosen = !word.starts_with('-');
      is_banned |= word.starts_with('!');
    }
    if (is_chosen && !is_banned) chosen.emplace_back(suite.openssl);
  }
  return chosen;
}

std::expected<std::vector<std::string>, std::string> ciphers_of_iana_list(std::string_view list) {
  std::vector<std::string> chosen;
  for (const auto name : split(list, ',')) {
    const auto* suite = std::ranges::find(kCipherSuites, name, &CipherSuite::iana);
    if (suite == std::end(kCipherSuites)) return std::unexpected(std::string(name));
    chosen.emplace_back(suite->openssl);
  }
  return chosen;
}

}  // namespace kubeloop::kubelet_sim
