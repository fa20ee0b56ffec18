// What a client of https learns about its server. Nothing is encrypted, but the certificates of the Ingress controller,
// of Gateways, and of servers with TlsSettings are checked. That of any other server is taken to be right.
#pragma once
#include "kubelet-sim/programs/clients/clients.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {

// On a node: the CAs that update-ca-certificates has added to the public ones.
inline constexpr const char* kSystemCaBundle = "/etc/ssl/certs/ca-certificates.crt";

struct CertificateCheck {
  std::string subject, issuer;  // "" if the certificate is not simulated
  std::string problem;          // in OpenSSL's words; "" if the client can trust it
  std::string rule;             // the sentence that says why
  bool is_ca_file_bad = false;  // unreadable, or without a certificate
};

// `dialed` must have a connection. `named_file` has the CAs to trust; "": those of the system.
CertificateCheck check_certificate(Shell& shell, const Dialed& dialed, const std::string& host,
                                   const std::string& named_file, bool checks_name = true);
// Those of the server that `dialed` has reached; the usual ones if they are not known.
TlsSettings tls_settings_at(Shell& shell, const Dialed& dialed);
// What that server answers to a request without TLS; nothing unless it is known to speak only TLS.
std::optional<WebPage> page_for_missing_tls(Shell& shell, const Dialed& dialed);
// OpenSSL's error if the server turns away a client with this certificate (PEM; "": none); otherwise "".
std::string client_certificate_alert(const TlsSettings& server, const std::string& certificate, WallTime now);
// For a client that goes on with a certificate that is not simulated.
void guess_about_certificate(Shell& shell, const CertificateCheck& check, const std::string& host);

// Whether `dialed` leads to the API server.
bool is_api_server(Shell& shell, const Dialed& dialed);
// Go's error if the API server of a kubeadm cluster has no valid certificate from a CA in `trusted` (PEM); else "".
std::string api_certificate_error(Shell& shell, const std::string& trusted);
// Adds a client certificate to a request for the API server, with the proof that the sender has its key. Both are PEM.
// Fails in the words of Go if they are unreadable or do not belong together.
Result<void> show_client_certificate(Shell& shell, http::Request& request, const std::string& certificate,
                                     const std::string& key);

}  // namespace kubeloop::kubelet_sim
