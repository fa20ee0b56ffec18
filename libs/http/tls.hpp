// TLS settings for servers and clients, as PEM text: certificates created by libs/base/crypto or read from files.
#pragma once
#include <functional>
#include <string>
#include <vector>

namespace kubeloop::http {

struct ServerTls {
  std::string certificate_pem;  // the server's certificate, then any intermediate ones
  std::string key_pem;
  // Clients may present any certificate, or none. The handler finds it in Peer::certificate, and must verify it.
  bool asks_for_certificate = false;
  // Returns the authorities, as PEM, that are named to a client who is asked. Called for each handshake; may be null.
  std::function<const std::string&()> client_authorities;
  bool requires_tls_1_3 = false;
  std::string cipher_suites;  // for TLS 1.2: IANA's names, separated by commas; "": OpenSSL's choice
};

// A certificate whose private key the client has. Nobody has checked yet who signed it.
struct PeerCertificate {
  std::vector<std::string> chain;  // DER: the client's own, then any intermediate ones
  std::string hash;                // of the whole chain
};

struct ClientTls {
  std::string ca_pem;  // authorities that may have signed the server's certificate; "": those of the system
  // The client's certificate and key; both empty: the client stays anonymous.
  std::string certificate_pem;
  std::string key_pem;
  // The name or IP address that the server's certificate must be valid for. Empty: the host that is connected to.
  std::string server_name;
  bool trusts_any_server = false;  // the server's certificate is not checked
};

}  // namespace kubeloop::http
