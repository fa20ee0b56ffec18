// Sends requests to one server through an HttpClient; resolves its address once, when the transport is created. Also
// parses a server's URL into options, and looks up hosts without holding the event loop.
#include "libs/http/http_transport.hpp"

#include <fmt/core.h>

#include <charconv>

#include "libs/base/signal.hpp"
#include "libs/http/name_lookup.hpp"
#include "libs/http/socket_stream.hpp"

namespace kubeloop::http {
namespace {

using asio::ip::tcp;
using boost::system::error_code;

// Resolves synchronously: Asio's asynchronous lookup would start a hidden thread, and this runs only once, at start-up.
Result<tcp::endpoint> find_address(asio::io_context& context, const std::string& host, std::uint16_t port) {
  error_code error;
  auto address = asio::ip::make_address(host, error);
  if (!error) return tcp::endpoint(address, port);
  tcp::resolver resolver(context);
  auto found = resolver.resolve(tcp::v4(), host, std::to_string(port), error);
  if (error || found.empty()) return failure(503, "ServiceUnavailable", "look up " + host + ": " + error.message());
  return found.begin()->endpoint();
}

}  // namespace

awaitable<Result<std::string>> look_up_host(asio::io_context& context, std::string host) {
  error_code is_name;
  asio::ip::make_address(host, is_name);
  if (!is_name) co_return host;
  struct Lookup {
    Signal ended;
    std::string address, error;
  };
  const auto lookup = std::make_shared<Lookup>();  // it cannot be interrupted, so it may outlive a cancelled caller
  tcp::resolver resolver(context);
  resolver.async_resolve(tcp::v4(), host, "", [lookup](error_code error, tcp::resolver::results_type found) {
    if (!found.empty()) lookup->address = found.begin()->endpoint().address().to_string();
    lookup->error = error.message();
    lookup->ended.notify();
  });
  co_await lookup->ended.wait();
  if (lookup->address.empty()) co_return failure(503, "ServiceUnavailable", "look up " + host + ": " + lookup->error);
  co_return lookup->address;
}

Result<HttpTransportOptions> server_of(std::string_view url) {
  std::string_view rest = url;
  bool is_tls = rest.starts_with("https://");
  if (!is_tls && !rest.starts_with("http://")) {
    return failure(400, "BadRequest", fmt::format("server {} is not an http or https address", url));
  }
  rest.remove_prefix(rest.find("//") + 2);
  rest = rest.substr(0, rest.find('/'));
  int port = is_tls ? 443 : 80;
  auto colon = rest.rfind(':');
  if (colon != std::string_view::npos && rest.back() != ']') {
    auto text = rest.substr(colon + 1);
    auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
    if (error != std::errc() || end != text.data() + text.size() || port <= 0 || port > 65535) {
      return failure(400, "BadRequest", fmt::format("server {} has a bad port", url));
    }
    rest = rest.substr(0, colon);
  }
  if (rest.starts_with('[') && rest.ends_with(']')) rest = rest.substr(1, rest.size() - 2);
  HttpTransportOptions options;
  options.host = rest;
  options.port = static_cast<std::uint16_t>(port);
  if (is_tls) options.tls.emplace();
  return options;
}

Result<std::unique_ptr<HttpTransport>> HttpTransport::make(asio::io_context& context, Env env,
                                                           HttpTransportOptions options) {
  auto endpoint = find_address(context, options.host, options.port);
  if (!endpoint) return failure(endpoint.error());
  TlsContext tls;
  std::string server_name = options.host;
  if (options.tls) {
    auto made = make_client_context(*options.tls);
    if (!made) return failure(made.error());
    tls = std::move(*made);
    if (!options.tls->server_name.empty()) server_name = options.tls->server_name;
  }
  options.client.host = options.host + ":" + std::to_string(options.port);
  auto executor = env.executor;
  StreamSource source = [executor, endpoint = *endpoint, tls, server_name] {
    return make_client_stream(executor, endpoint, tls, server_name);
  };
  return std::unique_ptr<HttpTransport>(
      new HttpTransport(std::move(env), std::move(source), std::move(options.client)));
}

awaitable<Result<Response>> HttpTransport::send(Request request) {
  auto response = co_await client_.send(std::move(request));
  co_return response;
}

}  // namespace kubeloop::http
