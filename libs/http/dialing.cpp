// Implements dial().
#include "libs/http/dialing.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>

#include "libs/base/node_mode.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::http {
namespace {

using asio::ip::tcp;
using boost::system::error_code;

// Its values are the status codes with which a proxy refuses a tunnel; -1 for an answer that is not HTTP.
class TunnelErrors final : public boost::system::error_category {
 public:
  const char* name() const noexcept override { return "tunnel"; }
  std::string message(int code) const override {
    return code < 0 ? "the proxy's answer is not HTTP" : "the proxy answered with status " + std::to_string(code);
  }
};

struct Addresses {
  std::vector<asio::ip::address> found;
  error_code error;
  Signal ended;
};

awaitable<std::shared_ptr<Addresses>> look_up_addresses(asio::any_io_executor executor, const std::string& host) {
  auto lookup = std::make_shared<Addresses>();  // it cannot be interrupted, so it may outlive a cancelled caller
  lookup->found.push_back(asio::ip::make_address(host, lookup->error));
  if (!lookup->error) co_return lookup;
  lookup->found.clear();
  tcp::resolver resolver(executor);
  resolver.async_resolve(host, "", [lookup](error_code error, const tcp::resolver::results_type& entries) {
    for (const auto& entry : entries) lookup->found.push_back(entry.endpoint().address());
    // Where IPv6 is not routed, an attempt may take all the time that there is.
    std::ranges::stable_partition(lookup->found, &asio::ip::address::is_v4);
    lookup->error = error;
    lookup->ended.notify();
  });
  co_await lookup->ended.wait();
  co_return lookup;
}

awaitable<error_code> open_tunnel(tcp::socket& socket, const std::string& request) {
  constexpr std::size_t kMaxHeadBytes = 16384;
  static const TunnelErrors kErrors;
  error_code error;
  auto token = asio::redirect_error(asio::use_awaitable, error);
  co_await asio::async_write(socket, asio::buffer(request), token);
  std::string head;
  // The client speaks first in TLS, so nothing follows the head.
  while (!error && !head.ends_with("\n\r\n") && !head.ends_with("\n\n") && head.size() < kMaxHeadBytes) {
    char byte = 0;
    co_await socket.async_read_some(asio::buffer(&byte, 1), token);
    head += byte;
  }
  if (error) co_return error;
  int code = -1;
  const auto space = head.find(' ');
  if (head.starts_with("HTTP/") && space != std::string::npos) {
    code = leading_number(head.substr(space + 1), code);
  }
  if (code != 200) error.assign(code > 0 ? code : -1, kErrors);
  co_return error;
}

}  // namespace

awaitable<error_code> dial(tcp::socket& socket, const Route& route, const bool& is_closed) {
  std::string host = route.host;
  std::uint16_t port = route.port;
  if (const NodeMode* node = node_mode()) {
    const auto listed = node->routes.find(host + ":" + std::to_string(port));
    if (listed == node->routes.end()) co_return asio::error::connection_refused;
    host = "127.0.0.1";
    port = listed->second;
  }
  const auto addresses = co_await look_up_addresses(socket.get_executor(), host);
  error_code error = addresses->error;
  auto token = asio::redirect_error(asio::use_awaitable, error);
  for (const auto& address : addresses->found) {
    if (is_closed) co_return asio::error::operation_aborted;
    socket.close(error);
    const tcp::endpoint endpoint(address, port);
    co_await socket.async_connect(endpoint, token);
    if (!error || error == asio::error::operation_aborted) break;
  }
  if (error || route.tunnel_request.empty()) co_return error;
  co_return co_await open_tunnel(socket, route.tunnel_request);
}

}  // namespace kubeloop::http
