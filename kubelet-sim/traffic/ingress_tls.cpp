// Finds the certificate that the Ingress controller shows for a host: that of a Secret, or else its fake one.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/traffic/ingress.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

struct TlsEntry {
  const api::Ingress* ingress;
  const api::IngressTls* tls;
};

// An entry counts only if its Ingress has a rule for the host. One without hosts is for all its rules.
std::vector<TlsEntry> tls_entries(const Cluster& cluster, std::string_view host) {
  auto fits = [&](const std::string& rule) { return fits_ingress_host(rule, host); };
  std::vector<TlsEntry> entries;
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    if (!has_existing_class(cluster, *ingress) || nginx_flag(*ingress, "canary")) continue;
    if (std::ranges::none_of(ingress->spec.rules, fits, &api::IngressRule::host)) continue;
    for (const auto& tls : ingress->spec.tls) {
      if (tls.hosts.empty() || std::ranges::any_of(tls.hosts, fits)) entries.push_back({ingress.get(), &tls});
    }
  }
  return entries;
}

std::string tls_secret_entry(const api::DataObject& secret, const std::string& key) {
  const auto found = secret.data.find(key);
  return found == secret.data.end() ? "" : crypto::base64_decode(found->second).value_or("");
}

std::expected<crypto::ServerChain, std::string> chain_of_entry(const Cluster& cluster, const TlsEntry& entry,
                                                               const std::string& host) {
  if (entry.tls->secretName.empty())
    return std::unexpected(fmt::format("Ingress {} names no Secret for it", full_name(entry.ingress->metadata)));
  const auto key = entry.ingress->metadata.namespace_ + "/" + entry.tls->secretName;
  const auto* secret = cluster.secrets.find(key);
  if (!secret) return std::unexpected(fmt::format("Secret {} does not exist", key));
  auto chain = crypto::ServerChain::read(tls_secret_entry(*secret, "tls.crt"), tls_secret_entry(*secret, "tls.key"));
  if (!chain)
    return std::unexpected(fmt::format("Secret {} has no certificate in tls.crt with its key in tls.key", key));
  if (!chain->has_name(host))
    return std::unexpected(fmt::format("the certificate of Secret {} is not for that name", key));
  return std::move(*chain);
}

}  // namespace

bool is_tls_host(const Cluster& cluster, std::string_view host) {
  return !tls_entries(cluster, host).empty();
}

IngressCertificate ingress_certificate(const Cluster& cluster, const std::string& host) {
  std::string obstacle = "no Ingress has both a rule and an entry in spec.tls for it";
  for (const auto& entry : tls_entries(cluster, host)) {
    auto chain = chain_of_entry(cluster, entry, host);
    if (chain) {
      return {std::move(*chain), fmt::format("the Ingress controller shows the certificate of Secret {}/{}",
                                             entry.ingress->metadata.namespace_, entry.tls->secretName)};
    }
    obstacle = chain.error();
  }
  return {std::nullopt, fmt::format("the Ingress controller shows its fake certificate for {}: {}", host, obstacle)};
}

}  // namespace kubeloop::kubelet_sim::traffic
