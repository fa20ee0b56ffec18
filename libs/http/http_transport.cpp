// Sends requests to one server through an HttpClient; resolves its address once, when the transport is created. Also
// parses a server's URL into options.
#include "libs/http/http_transport.hpp"

#include "libs/base/node_mode.hpp"
#include "libs/http/absolute_url.hpp"
#include "libs/http/socket_stream.hpp"

namespace kubeloop::http {
namespace {

using asio::ip::tcp;
using boost::system::error_code;

// Resolves synchronously: Asio's asynchronous lookup would start a hidden thread, and this runs only once, at start-up.
Result<std::string> find_address(asio::io_context& context, const std::string& host, std::uint16_t port) {
  if (node_mode()) return host;  // dial() looks it up among the routes
  error_code error;
  auto address = asio::ip::make_address(host, error);
  if (!error) return address.to_string();
  tcp::resolver resolver(context);
  auto found = resolver.resolve(tcp::v4(), host, std::to_string(port), error);
  if (error || found.empty()) return failure(503, "ServiceUnavailable", "look up " + host + ": " + error.message());
  return found.begin()->endpoint().address().to_string();
}

}  // namespace

Result<HttpTransportOptions> server_of(std::string_view text) {
  const auto url = parse_absolute_url(text);
  if (!url) return failure(url.error());
  HttpTransportOptions options;
  options.host = url->host;
  options.port = url->port;
  if (url->is_tls) options.tls.emplace();
  return options;
}

Result<std::unique_ptr<HttpTransport>> HttpTransport::make(asio::io_context& context, Env env,
                                                           HttpTransportOptions options) {
  auto address = find_address(context, options.host, options.port);
  if (!address) return failure(address.error());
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
  Route route;
  route.host = std::move(*address);
  route.port = options.port;
  StreamSource source = [executor, route, tls, server_name] {
    return make_client_stream(executor, route, tls, server_name);
  };
  return std::unique_ptr<HttpTransport>(
      new HttpTransport(std::move(env), std::move(source), std::move(options.client)));
}

awaitable<Result<Response>> HttpTransport::send(Request request) {
  auto response = co_await client_.send(std::move(request));
  co_return response;
}

}  // namespace kubeloop::http
