// Reads the flags that choose TLS versions, ciphers and certificates.
#include "features/toolbox/control-plane/server_tls.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/control-plane/programs.hpp"
#include "kubelet-sim/programs/servers/nginx_tls.hpp"
#include "libs/base/crypto/server_chain.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxKeysBesideCa = 32;

// The daemon itself refuses wrong values.
TlsPointer tls_of_component(Process& server) {
  const Words& line = server.line;
  TlsSettings tls;
  tls.offer.oldest =
      std::max(tls_version_named(component_flag(line, "tls-min-version"), "VersionTLS").value_or(kTls12), kTls12);
  if (const auto ciphers = ciphers_of_iana_list(component_flag(line, "tls-cipher-suites")))
    tls.offer.ciphers = *ciphers;
  tls.is_self_signed = component_flag(line, "tls-cert-file").empty();
  if (!tls.is_self_signed) {
    read_key_pair(tls, server, absolute_path("/", component_flag(line, "tls-cert-file")),
                  absolute_path("/", component_flag(line, "tls-private-key-file")));
  }
  return std::make_shared<const TlsSettings>(std::move(tls));
}

TlsPointer tls_of_etcd(Process& server, std::int64_t port) {
  Words line = server.line;
  for (const auto& [variable, value] : server.container().variables.unpacked()) {
    if (variable.starts_with("ETCD_")) line.push_back(etcd_flag_of(variable) + "=" + value);
  }
  for (const std::string side : {"client", "peer"}) {
    const std::string urls = component_flag(line, "listen-" + side + "-urls");
    for (const auto url : split(urls, ',')) {
      if (!url.starts_with("https://") || host_and_port(url).second != port) continue;
      const std::string prefix = side == "peer" ? "peer-" : "";
      TlsSettings tls{tls_offer_of_etcd(line).value_or(TlsOffer())};
      read_key_pair(tls, server, absolute_path("/", component_flag(line, prefix + "cert-file")),
                    absolute_path("/", component_flag(line, prefix + "key-file")));
      const auto trusted = server.files->find(absolute_path("/", component_flag(line, prefix + "trusted-ca-file")));
      if (trusted && trusted->text().size() <= kPipeBytes) tls.client_authorities = trusted->text();
      tls.reads_client_certificate = !tls.client_authorities.empty();
      return std::make_shared<const TlsSettings>(std::move(tls));
    }
  }
  return without_tls();
}

}  // namespace

TlsPointer tls_of_control_plane(Process& server, std::int64_t port) {
  if (!server.container().is_static || !server.container().kernel.control_plane) return nullptr;
  const std::string_view name = base_name(server.line[0]);
  if (name == "etcd") return tls_of_etcd(server, port);
  const bool is_component = name == "kube-apiserver" || name == "kube-scheduler" || name == "kube-controller-manager";
  return is_component ? tls_of_component(server) : nullptr;
}

void publish_api_server_trust(Shell& shell, const Words& line) {
  ControlPlane& plane = *shell.container().kernel.control_plane;
  const auto text_of = [&](const std::string& path) {
    return read_component_file(shell, path).value_or("").substr(0, kPipeBytes);
  };
  const std::string ca_file = component_flag(line, "client-ca-file");
  const ApiServerTrust trust{text_of(component_flag(line, "tls-cert-file")), text_of(ca_file)};
  if (!plane.plan.has_keys() || !crypto::has_certificate(trust.serving_certificate)) return;
  if (!ca_file.empty() && !crypto::has_certificate(trust.client_cas)) return;
  Words keys;
  const std::string folder = absolute_path(shell.absolute(ca_file), "..");
  for (const auto& name : shell.names_in(folder)) {
    if (name.ends_with(".key") && keys.size() < kMaxKeysBesideCa) keys.push_back(text_of(path_below(folder, name)));
  }
  const std::string problem = plane.follow_trust && !ca_file.empty() ? plane.follow_trust(trust, keys) : "";
  if (!problem.empty()) shell.fail("kubeloop: " + problem);
  plane.trust = trust;
  plane.trust_changed.notify();
}

std::string etcd_flag_of(std::string_view variable) {
  std::string flag = to_lower(variable.substr(variable.find('_')));
  std::ranges::replace(flag, '_', '-');
  return "-" + flag;
}

std::expected<TlsOffer, std::string> tls_offer_of_etcd(const Words& line) {
  TlsOffer offer;
  for (const auto& [flag, version] :
       {std::pair("tls-min-version", &offer.oldest), {"tls-max-version", &offer.newest}}) {
    const std::string text = component_flag(line, flag);
    if (text.empty()) continue;
    *version = tls_version_named(text, "TLS").value_or(0);
    if (*version < kTls12)
      return std::unexpected(fmt::format("unexpected TLS version {:?} (must be one of: TLS1.2, TLS1.3)", text));
  }
  if (offer.oldest > offer.newest) return std::unexpected("min version (TLS1.3) is greater than max version (TLS1.2)");
  const std::string names = component_flag(line, "cipher-suites");
  if (names.empty()) return offer;
  if (offer.oldest == kTls13) return std::unexpected("cipher suites cannot be configured when only TLS1.3 is enabled");
  const auto ciphers = ciphers_of_iana_list(names);
  if (!ciphers) return std::unexpected(fmt::format("unexpected TLS cipher suite {:?}", ciphers.error()));
  offer.ciphers = *ciphers;
  return offer;
}

}  // namespace kubeloop::kubelet_sim
