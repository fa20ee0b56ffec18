// Reads users from verified certificates, and from the headers of front proxies. Source: x509 and headerrequest in
// k8s.io/apiserver/pkg/authentication/request.
#include "apiserver/authentication/client_certificates.hpp"

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::apiserver {

ClientCertificates::ClientCertificates(const Clock& clock, const std::string& ca_pem) : clock_(clock) {
  if (!ca_pem.empty()) std::ignore = trust(ca_pem);
}

Result<void> ClientCertificates::trust(const std::string& ca_pem) {
  auto authorities = crypto::Authorities::read(ca_pem);
  if (!authorities) return failure(authorities.error());
  authorities_ = std::move(*authorities);
  known_.clear();
  return {};
}

Identification ClientCertificates::check(const http::PeerCertificate& certificate) {
  if (!authorities_) return {};
  const auto* known = known_.find(certificate.hash, clock_.now());
  if (!known || clock_.wall() >= known->until) known = &known_.put(certificate.hash, verify(certificate));
  return known->identification;
}

ClientCertificates::Checked ClientCertificates::verify(const http::PeerCertificate& certificate) const {
  constexpr Duration kRefusedFor = 10s;  // it may not be valid yet
  auto client = authorities_->verify_client(certificate.chain, clock_.wall());
  if (!client) return {Identification::invalid(client.error().message()), clock_.wall() + kRefusedFor};
  if (client->common_name.empty()) return {{}, client->not_after};
  User user{client->common_name, client->organizations, client->uid};
  user.extra[kCredentialId] = {"X509SHA256=" + crypto::sha256_hex(certificate.chain.front())};
  return {Identification::of(std::move(user)), client->not_after};
}

Identification identify_by_headers(const FrontProxyOptions& options, const std::string& proxy_name,
                                   const http::Headers& headers) {
  if (!options.allowed_names.empty() && std::ranges::count(options.allowed_names, proxy_name) == 0) {
    return Identification::invalid(fmt::format("x509: subject with cn={} is not in the allowed list", proxy_name));
  }
  auto values_of = [&](const std::vector<std::string>& names) {
    std::vector<std::string> values;
    for (const auto& name : names) {
      for (auto value : headers.all(name)) values.emplace_back(value);
    }
    std::erase(values, "");
    return values;
  };
  const auto names = values_of(options.username_headers), uids = values_of(options.uid_headers);
  if (names.empty()) return {};
  User user{names.front(), values_of(options.group_headers), uids.empty() ? "" : uids.front()};
  for (const auto& prefix : options.extra_prefixes) {
    for (const auto& [header, value] : headers.fields()) {
      const auto lower = to_lower(header);
      // The key is percent-encoded, like a path.
      if (lower.starts_with(to_lower(prefix)))
        user.extra[http::parse_url(lower.substr(prefix.size())).path].push_back(value);
    }
  }
  return Identification::of(std::move(user));
}

}  // namespace kubeloop::apiserver
