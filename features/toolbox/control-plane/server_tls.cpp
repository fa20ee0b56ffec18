// Reads the flags and directives that choose TLS versions, ciphers and certificates.
#include "features/toolbox/control-plane/server_tls.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/control-plane/programs.hpp"
#include "kubelet-sim/programs/servers/nginx_config.hpp"
#include "libs/base/crypto/server_chain.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxKeysBesideCa = 32;

using TlsPointer = std::shared_ptr<const TlsSettings>;

TlsPointer without_tls() {
  static const TlsPointer kPlain = std::make_shared<const TlsSettings>(TlsSettings{.is_plain = true});
  return kPlain;
}

void read_key_pair(TlsSettings& tls, Process& server, const std::string& certificate, const std::string& key) {
  const auto first = server.files->find(certificate), second = server.files->find(key);
  if (!first || !second || first->text().size() + second->text().size() > kPipeBytes) return;
  tls.certificate = first->text();
  tls.key = second->text();
}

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
      return std::make_shared<const TlsSettings>(std::move(tls));
    }
  }
  return without_tls();
}

TlsSettings tls_of_nginx_scope(const NginxScope& scope) {
  TlsSettings tls{.is_go = false};
  if (const auto* protocols = scope.find("ssl_protocols")) {
    const auto has = [&](const char* name) { return std::ranges::count(protocols->arguments, name) > 0; };
    tls.offer = {has("TLSv1.2") ? kTls12 : kTls13, has("TLSv1.3") ? kTls13 : kTls12};
  }
  if (const auto* ciphers = scope.find("ssl_ciphers")) tls.offer.ciphers = ciphers_of_openssl_list(ciphers->argument());
  return tls;
}

// The first server of a port chooses the versions. Among several, the client's name would choose the certificate.
TlsPointer tls_of_nginx(Process& server, std::int64_t port) {
  if (!server.files->is_used()) return without_tls();  // it has the configuration of its image
  const auto config =
      read_nginx_config(*server.files, absolute_path("/etc/nginx", option_value(server.line, {"-c"}, "nginx.conf")));
  if (!config) return nullptr;
  std::vector<NginxScope> scopes;
  bool has_tls = false;
  for (const auto* http : (*config)->all("http")) {
    for (const auto* block : http->all("server")) {
      for (const auto* listen : block->all("listen")) {
        const std::string address = listen->argument();
        if (whole_number(address.substr(address.rfind(':') + 1)) != port) continue;
        has_tls |= std::ranges::count(listen->arguments, "ssl") > 0;
        if (scopes.empty() || scopes.back().blocks[1] != block) scopes.push_back({{http, block}});
      }
    }
  }
  if (!has_tls) return without_tls();
  TlsSettings tls = tls_of_nginx_scope(scopes[0]);
  if (scopes.size() == 1) {
    read_key_pair(tls, server, absolute_path("/etc/nginx", scopes[0].value("ssl_certificate", "")),
                  absolute_path("/etc/nginx", scopes[0].value("ssl_certificate_key", "")));
  }
  return std::make_shared<const TlsSettings>(std::move(tls));
}

}  // namespace

TlsPointer tls_of_server(Process& server, std::int64_t port) {
  if (server.line.empty() || port == 0) return nullptr;
  if (server.line[0].starts_with("nginx: master")) return tls_of_nginx(server, port);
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
