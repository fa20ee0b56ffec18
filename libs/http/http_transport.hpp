// A Transport over the network: pooled connections to one host and port, with or without TLS. Owned by the program;
// runs on its io_context. server_of() parses a server's URL into its options.
#pragma once
#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "libs/http/http_client.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::http {

struct HttpTransportOptions {
  std::string host = "127.0.0.1";  // an IP address, or a name that is resolved once, in make()
  std::uint16_t port = 0;
  std::optional<ClientTls> tls;
  ClientOptions client;  // `client.host` is set by make()
};

// The host and port of an http or https URL; for https, `tls` is set but empty. 400 for any other text.
Result<HttpTransportOptions> server_of(std::string_view url);

class HttpTransport final : public Transport {
 public:
  // Returns an error when the host has no address or the TLS certificates are unusable. Connects with the first
  // request. `env` must run on `context`.
  static Result<std::unique_ptr<HttpTransport>> make(boost::asio::io_context& context, Env env,
                                                     HttpTransportOptions options);

  awaitable<Result<Response>> send(Request request) override;
  std::uint64_t connections_opened() const { return client_.connections_opened(); }
  std::size_t idle_connections() const { return client_.idle_connections(); }

 private:
  HttpTransport(Env env, StreamSource source, ClientOptions options)
      : client_(std::move(env), std::move(source), std::move(options)) {}
  HttpClient client_;
};

}  // namespace kubeloop::http
