// Finds credentials that fit the API server's certificates, and connects with them.
#include "kubelet-sim/rotating_transport.hpp"

#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/issuing.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxKeptTransports = 4;

// The first certificate in the bundle whose key is among `keys`.
std::optional<crypto::Credential> ca_with_key(const std::string& bundle, const std::vector<std::string>& keys) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  for (auto at = bundle.find(kBegin); at != std::string::npos; at = bundle.find(kBegin, at + 1)) {
    const std::string certificate = bundle.substr(at, bundle.find(kBegin, at + 1) - at);
    for (const auto& key : keys) {
      if (crypto::is_key_of(certificate, key)) return crypto::Credential{certificate, key};
    }
  }
  return std::nullopt;
}

Result<crypto::Credential> signed_again(const std::string& certificate, const crypto::Credential& ca, WallTime now) {
  const auto facts = crypto::read_certificate(certificate);
  if (!facts) return failure(facts.error());
  return crypto::issue_certificate({.subject = {{"CN", facts->common_name}},
                                    .extensions = {{"extendedKeyUsage", "clientAuth"}},
                                    .not_before = now - 5min,
                                    .not_after = facts->not_after},
                                   ca);
}

}  // namespace

awaitable<Result<http::Response>> RotatingTransport::send(http::Request request) {
  const std::shared_ptr<http::Transport> kept = later_.empty() ? nullptr : later_.back();
  http::Transport& transport = kept ? *kept : first_;
  co_return co_await transport.send(std::move(request));
}

std::string RotatingTransport::follow(const ApiServerTrust& trust, const std::vector<std::string>& keys) {
  const WallTime now = env_.clock.wall();
  const std::string host = config_.tls_server_name.empty() ? "127.0.0.1" : config_.tls_server_name;
  const bool is_trusted = crypto::verification_error(trust.serving_certificate, config_.ca_pem, now, host).empty();
  const bool is_accepted = crypto::verification_error(config_.client_certificate_pem, trust.client_cas, now).empty();
  if (is_trusted && is_accepted) return "";
  api::KubeConfig config = config_;
  if (!is_trusted) {
    const auto facts = crypto::read_certificate(trust.serving_certificate).value_or(crypto::CertificateFacts());
    const auto& names = facts.dns_names.empty() ? facts.ip_addresses : facts.dns_names;
    config.ca_pem = trust.serving_certificate;
    config.tls_server_name = names.empty() ? "" : names.back();
  }
  if (!is_accepted) {
    const auto ca = ca_with_key(trust.client_cas, keys);
    if (!ca) return "a new client CA without its key in the same directory is not simulated; no kubelet can connect";
    const auto own = signed_again(config.client_certificate_pem, *ca, now);
    if (!own) return own.error().message();
    config.client_certificate_pem = own->certificate_pem;
    config.client_key_pem = own->key_pem;
  }
  auto& context = env_.executor.target<asio::io_context::executor_type>()->context();
  auto transport = api::connect_hub(context, env_.child("http"), config);
  if (!transport) return transport.error().message();
  config_ = std::move(config);
  later_.push_back(std::move(*transport));
  if (later_.size() > kMaxKeptTransports) later_.pop_front();
  return "";
}

}  // namespace kubeloop::kubelet_sim
