// An HTTP server with or without TLS, by default on 127.0.0.1. Runs on the caller's io_context and its single
// thread. Accepts connections from listen() until stop(), which closes them all. Owned by the program.
#pragma once
#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "libs/base/result.hpp"
#include "libs/http/session.hpp"
#include "libs/http/tls.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::http {

struct ServerOptions {
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;  // 0: any free port
  std::optional<ServerTls> tls;
  SessionLimits limits;
  HeadCheck check_head;  // see session.hpp; null: there are no strangers
  ClientLookup look_up_client;
  bool offers_http2 = false;  // beside HTTP/1.1
  // If set, the server speaks no HTTP itself: it joins each connection to what this returns, or closes it for null.
  std::function<std::unique_ptr<Duplex>()> relay_to;
};

class HttpServer {
 public:
  // Starts to listen. Fails with reason AddressInUse when the port is taken (the message names the address), and with
  // BadRequest for an unusable address or TLS certificate. `env` must run on `context`.
  static Result<std::unique_ptr<HttpServer>> listen(boost::asio::io_context& context, Env env, Handler handler,
                                                    ServerOptions options);
  ~HttpServer();  // like stop(), but does not wait

  std::uint16_t port() const;
  std::size_t connections() const;
  const SessionCounters& counters() const;
  awaitable<void> stop();

 private:
  struct State;
  explicit HttpServer(std::shared_ptr<State> state);
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::http
