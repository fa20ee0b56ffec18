// Reads the directives that choose TLS versions, ciphers and certificates.
#include "kubelet-sim/programs/servers/nginx_tls.hpp"

#include <algorithm>

#include "kubelet-sim/programs/servers/nginx_config.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

TlsSettings tls_of_nginx_scope(const NginxScope& scope) {
  TlsSettings tls{.is_go = false};
  if (const auto* protocols = scope.find("ssl_protocols")) {
    const auto has = [&](const char* name) { return std::ranges::count(protocols->arguments, name) > 0; };
    tls.offer = {has("TLSv1.2") ? kTls12 : kTls13, has("TLSv1.3") ? kTls13 : kTls12};
  }
  if (const auto* ciphers = scope.find("ssl_ciphers")) tls.offer.ciphers = ciphers_of_openssl_list(ciphers->argument());
  return tls;
}

}  // namespace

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

}  // namespace kubeloop::kubelet_sim
