// Reads and writes kubeconfig files, and connects to the API server that such a file names. Uses only the current
// context with its cluster and user, and neither passwords nor exec plugins.
#pragma once
#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>
#include <string_view>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::http {
struct HttpTransportOptions;
}

namespace kubeloop::api {

struct KubeConfig {
  std::string server;  // https://127.0.0.1:6443
  std::string ca_pem;
  std::string client_certificate_pem;
  std::string client_key_pem;
  std::string cluster_name, user_name, context_name;
  std::string namespace_;  // of the context
  std::string token;       // a bearer token
  std::string tls_server_name;  // read, but not written
  bool skips_tls_verify = false;
};

// Reads a kubeconfig file, including the certificate files that it names; relative paths start at its folder. Errors
// (400) name the file and the problem.
Result<KubeConfig> load_kubeconfig(const std::string& path);
// `name` identifies the text in error messages; relative paths in it start at `folder`.
Result<KubeConfig> parse_kubeconfig(std::string_view text, const std::string& name, const std::string& folder);

// Returns the text of a kubeconfig that kubectl and load_kubeconfig can read, with embedded certificates. Empty names
// become "kubeloop".
std::string write_kubeconfig(const KubeConfig& config);

// The server's host and port, and the TLS settings. 400 when the address is unusable.
Result<http::HttpTransportOptions> transport_options(const KubeConfig& config);

// Creates the Transport to the API server. Returns 400 when the address or the certificates are unusable. Connects with
// the first request. `env` must run on `context`. For programs only; virtual time has its own transports.
Result<std::unique_ptr<http::Transport>> connect_hub(boost::asio::io_context& context, Env env,
                                                     const KubeConfig& config);

// Any local user can connect to a component's own port. For requests that show objects or containers, the component
// wants this key, which is derived from its kubeconfig. Whoever reads the port from an object includes it, so that
// a false one does not give the key away.
std::string access_key(const std::string& kubeconfig_path, int port = 0);

}  // namespace kubeloop::api
