// The port of the scheduler and the controller manager when they are started as Kubernetes' own programs are: HTTPS,
// and the API server decides who may read more than the health checks.
#pragma once
#include <boost/asio/io_context.hpp>

#include <memory>
#include <optional>
#include <string>

#include "libs/base/command_line.hpp"
#include "libs/http/tls.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::client {

struct SecureServing {
  std::string bind_address;  // "" = 127.0.0.1
  std::string cert_dir;
  std::string tls_min_version = "VersionTLS12", tls_cipher_suites;
  std::string authentication_kubeconfig, authorization_kubeconfig;
  std::string client_ca_file;
  bool skips_lookup = false;
  std::string open_paths = "/healthz,/readyz,/livez";

  void add_to(CommandLine& line);
  // Whether a flag was given that only Kubernetes' way of serving needs.
  bool is_wanted() const;
};

// Has the API server check the requests to a component's port. Keeps no answers: such requests are rare.
class DelegatedAccess {
 public:
  // `authenticator` reviews tokens, and may be null; `authorizer` reviews access. `client_ca` is PEM; if it is "" and
  // may be looked up, the API server's is used.
  DelegatedAccess(const Clock& clock, SecureServing flags, std::string client_ca,
                  std::unique_ptr<http::Transport> authenticator, std::unique_ptr<http::Transport> authorizer);

  // The refusal (401, 403, or 500 without an API server), or nothing if the request may pass. `request` must outlive
  // the call.
  awaitable<std::optional<http::Response>> refuse(const http::Request& request);

 private:
  struct Sender;
  awaitable<Result<Sender>> identify(const http::Request& request);
  awaitable<std::string> trusted_authorities();

  const Clock& clock_;
  SecureServing flags_;
  std::string client_ca_;
  std::unique_ptr<http::Transport> authenticator_, authorizer_;
};

// Null without --authorization-kubeconfig. Errors name the file. `env` must run on `context`.
Result<std::unique_ptr<DelegatedAccess>> open_delegated_access(asio::io_context& context, const Env& env,
                                                               const SecureServing& flags);

}  // namespace kubeloop::client
