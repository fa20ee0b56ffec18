// `openssl s_client`: shows what a TLS handshake with a simulated server agrees on, and then closes the connection.
#include <fmt/format.h>

#include "features/toolbox/control-plane/programs.hpp"
#include "features/toolbox/kubeadm/openssl_run.hpp"
#include "kubelet-sim/programs/clients/certificate_check.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

TlsOffer offer_of_s_client(const OpensslRun& run) {
  constexpr std::pair<const char*, int> kVersions[] = {{"tls1", 10}, {"tls1_1", 11}, {"tls1_2", 12}, {"tls1_3", 13}};
  TlsOffer offer;
  if (run.has("no_tls1_3")) offer.newest = kTls12;
  if (run.has("no_tls1_2")) offer.oldest = kTls13;
  for (const auto& [name, version] : kVersions) {
    if (run.has(name)) offer.oldest = offer.newest = version;
  }
  if (run.has("cipher")) offer.ciphers = ciphers_of_openssl_list(run.value("cipher"));
  if (offer.ciphers && offer.ciphers->empty())
    give_up(fmt::format("Call to SSL_CONF_cmd(-cipher, {}) failed\nerror:0A0000B9:SSL routines::no cipher match",
                        run.value("cipher")));
  return offer;
}

// Only the first certificate, unless all are asked for; never a key that shares their file.
std::string shown_certificates(const std::string& pem, bool shows_all) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----", kEnd = "-----END CERTIFICATE-----";
  std::string shown;
  for (auto at = pem.find(kBegin); at != std::string::npos && (shows_all || shown.empty());) {
    const auto end = pem.find(kEnd, at);
    shown += concatenated({std::string_view(pem).substr(at, end - at), kEnd, "\n"});
    at = pem.find(kBegin, end);
  }
  return shown;
}

}  // namespace

int run_openssl_client(OpensslRun& run) {
  Shell& shell = run.shell;
  const TlsOffer offer = offer_of_s_client(run);
  const auto [host, port] =
      host_and_port(run.value("connect", run.operands.empty() ? "localhost:4433" : run.operands[0]));
  if (port <= 0 || port > 65535) give_up("s_client: -connect argument or target parameter malformed or ambiguous");
  const Dialed dialed = dial(shell, host, static_cast<int>(port), kTcpConnectTimeout);
  if (!dialed.connection) {
    const std::string_view why = dialed.ip.empty() ? "Name or service not known" : dialed.error_text();
    return fail_by_rule(shell, fmt::format("BIO_connect: {}", why), dialed.error.rule);
  }
  if (!run.has("brief")) shell.print("CONNECTED(00000003)\n");
  const TlsSettings server = tls_settings_at(shell, dialed);
  const auto agreed = negotiate_tls(server, offer);
  if (!agreed) {
    if (!run.has("brief")) shell.print("---\nno peer certificate available\n---\nNew, (NONE), Cipher is (NONE)\n---\n");
    return shell.fail(agreed.error());
  }
  const auto check = check_certificate(shell, dialed, run.value("servername", host), run.value("CAfile"), false);
  if (check.is_ca_file_bad) give_up("Error loading file " + run.value("CAfile"));
  std::string verdict = check.problem.empty() ? "Verification: OK" : "Verification error: " + check.problem;
  if (check.issuer.empty()) verdict = "kubeloop: the certificate of this server is not simulated";
  if (run.has("brief")) {
    return shell.fail(fmt::format("CONNECTION ESTABLISHED\nProtocol version: {}\nCiphersuite: {}\n{}\nDONE",
                                  agreed->protocol(), agreed->cipher, verdict),
                      0);
  }
  if (server.certificate.empty()) shell.fail("kubeloop: the text of this server's certificate is not simulated");
  shell.print(fmt::format(
      "---\nServer certificate\n{0}subject={1}\nissuer={2}\n---\n{3}\n---\nNew, {4}, Cipher is {5}\nSSL-Session:\n"
      "    Protocol  : {4}\n    Cipher    : {5}\n---\n",
      shown_certificates(server.certificate, run.has("showcerts")), check.subject, check.issuer, verdict,
      agreed->protocol(), agreed->cipher));
  if (!shell.input()->is_terminal && !trim(shell.read(*shell.input())).empty())
    shell.fail("kubeloop: s_client sends nothing after the handshake");
  return shell.fail("DONE", 0);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
