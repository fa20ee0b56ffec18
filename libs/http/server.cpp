// Implements HttpServer: listens on a port, and starts a session (session.cpp) for each connection or relays its bytes.
#include "libs/http/server.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <fmt/format.h>

#include "libs/base/node_mode.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/joined_streams.hpp"
#include "libs/http/socket_stream.hpp"

namespace kubeloop::http {

using asio::ip::tcp;
using boost::system::error_code;

struct HttpServer::State {
  State(asio::io_context& context, Env env, Handler handler, ServerOptions o)
      : acceptor(context),
        host(std::make_shared<SessionHost>(std::move(env), std::move(handler), o.limits, std::move(o.check_head))),
        options(std::move(o)),
        sessions(host->env),
        accepting(host->env) {
    host->look_up_client = options.look_up_client;
    host->takes_http2 = options.offers_http2;
  }

  tcp::acceptor acceptor;
  std::shared_ptr<SessionHost> host;
  ServerOptions options;
  TlsContext tls;
  std::uint16_t port = 0;
  TaskGroup sessions;
  TaskGroup accepting;

  void close() {
    error_code ignored;
    acceptor.close(ignored);
    accepting.stop();
    sessions.stop();
  }
};

namespace {

awaitable<void> relay_connection(std::shared_ptr<SessionHost> host, std::unique_ptr<ByteStream> stream,
                                 std::unique_ptr<Duplex> other) {
  if (!other) co_return;
  if (co_await stream->open()) co_return;
  ConnectionInput input(*stream);
  co_await join_streams(host->env, *stream, input, *other);
}

template <class State>
awaitable<void> accept_all(std::shared_ptr<State> state) {
  bool is_full = false;
  for (;;) {
    error_code error;
    auto token = asio::redirect_error(asio::use_awaitable, error);
    tcp::socket socket = co_await state->acceptor.async_accept(token);
    if (error == asio::error::operation_aborted || !state->acceptor.is_open()) co_return;
    if (error) {
      // Usually out of file descriptors: close a connection, or wait until others do.
      if (state->host->connections.drop_stranger()) continue;
      state->host->env.log.warning("accepting a connection failed: {}", error.message());
      co_await sleep_for(state->host->env, std::chrono::milliseconds(100));
      continue;
    }
    bool was_full = std::exchange(is_full, state->host->connections.is_full());
    if (is_full && !was_full) {
      state->host->env.log.warning("{} connections are open: closing old ones for new ones", state->sessions.live());
    }
    auto stream = make_server_stream(std::move(socket), state->tls);
    if (!state->options.relay_to) {
      state->sessions.spawn("session", serve_session(state->host, std::move(stream)));
    } else if (state->sessions.live() < state->options.limits.strangers) {
      state->sessions.spawn("relay", relay_connection(state->host, std::move(stream), state->options.relay_to()));
    }
  }
}

Result<void> bind(tcp::acceptor& acceptor, const ServerOptions& options) {
  error_code error;
  auto address = asio::ip::make_address(options.address, error);
  if (error) return failure(400, "BadRequest", fmt::format("\"{}\" is not an IP address", options.address));
  tcp::endpoint endpoint(address, options.port);
  auto failed = [&](const char* what) {
    bool is_in_use = error == asio::error::address_in_use;
    std::string message = fmt::format("{} {}:{}: {}", what, options.address, options.port, error.message());
    return failure(is_in_use ? 409 : 500, is_in_use ? "AddressInUse" : "InternalError", std::move(message));
  };
  if (acceptor.open(endpoint.protocol(), error); error) return failed("open a socket for");
  acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (acceptor.bind(endpoint, error); error) return failed("bind");
  if (acceptor.listen(asio::socket_base::max_listen_connections, error); error) return failed("listen on");
  return Result<void>();
}

}  // namespace

HttpServer::HttpServer(std::shared_ptr<State> state) : state_(std::move(state)) {}
HttpServer::~HttpServer() {
  state_->close();
}

Result<std::unique_ptr<HttpServer>> HttpServer::listen(asio::io_context& context, Env env, Handler handler,
                                                       ServerOptions options) {
  auto state = std::make_shared<State>(context, std::move(env), std::move(handler), std::move(options));
  if (state->options.tls) {
    auto tls = make_server_context(*state->options.tls);
    if (!tls) return failure(tls.error());
    state->tls = std::move(*tls);
    if (state->options.offers_http2) accept_http2_too(state->tls);
  }
  if (const NodeMode* node = node_mode()) {
    state->options.address = "127.0.0.1";
    state->options.port = node->port;
  }
  if (auto bound = bind(state->acceptor, state->options); !bound) return failure(bound.error());
  state->port = state->acceptor.local_endpoint().port();
  state->accepting.spawn("accept", accept_all(state));
  return std::unique_ptr<HttpServer>(new HttpServer(std::move(state)));
}

std::uint16_t HttpServer::port() const {
  return state_->port;
}
std::size_t HttpServer::connections() const {
  return state_->sessions.live();
}
const SessionCounters& HttpServer::counters() const {
  return state_->host->counters;
}

awaitable<void> HttpServer::stop() {
  auto state = state_;
  state->close();
  co_await state->accepting.stop_and_join();
  co_await state->sessions.stop_and_join();
}

}  // namespace kubeloop::http
