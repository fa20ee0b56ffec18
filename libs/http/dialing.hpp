// Connects a client's socket to a server: looks up its name without holding the event loop, tries each of its
// addresses, and asks a proxy for a tunnel.
#pragma once
#include <boost/asio/ip/tcp.hpp>

#include <cstdint>
#include <string>

#include "libs/base/env.hpp"

namespace kubeloop::http {

struct Route {
  std::string host;  // an IP address, or a name; the first name starts a thread of Asio's
  std::uint16_t port = 0;
  std::string tunnel_request;  // if `host` is a proxy that shall open a tunnel: the whole CONNECT request
};

// The arguments must outlive the call. Whoever closes the socket meanwhile must set `is_closed`, which ends it.
// In node mode, an address without a route is refused at once.
awaitable<boost::system::error_code> dial(asio::ip::tcp::socket& socket, const Route& route, const bool& is_closed);

}  // namespace kubeloop::http
