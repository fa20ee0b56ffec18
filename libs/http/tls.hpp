// TLS settings for servers and clients, as PEM text: certificates created by libs/base/crypto or read from files.
#pragma once
#include <string>

namespace kubeloop::http {

struct ServerTls {
  std::string certificate_pem;  // the server's certificate, then any intermediate ones
  std::string key_pem;
  // If set, clients are asked for a certificate signed by this authority. They may have none, but an invalid one ends
  // the handshake.
  std::string client_ca_pem;
};

struct ClientTls {
  std::string ca_pem;  // authorities that may have signed the server's certificate
  // The client's certificate and key; both empty: the client stays anonymous.
  std::string certificate_pem;
  std::string key_pem;
  // The name or IP address that the server's certificate must be valid for. Empty: the host that is connected to.
  std::string server_name;
  bool trusts_any_server = false;  // the server's certificate is not checked
};

}  // namespace kubeloop::http
