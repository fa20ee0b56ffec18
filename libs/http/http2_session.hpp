// The server's side of an HTTP/2 connection. Each stream becomes an HTTP/1.1 connection in memory, which an ordinary
// session serves, so both protocols have the same limits and responses. nghttp2 makes and reads the frames.
#pragma once
#include <memory>
#include <string_view>

#include "libs/http/connection_input.hpp"
#include "libs/http/session.hpp"

namespace kubeloop::http {

// What a client of HTTP/2 sends first. No request of HTTP/1.1 begins so.
inline constexpr std::string_view kHttp2Beginning = "PRI ";

// Serves the open `stream` until either side closes it. `input` has not been consumed yet.
awaitable<void> serve_http2(std::shared_ptr<SessionHost> host, ByteStream& stream, ConnectionInput& input);

}  // namespace kubeloop::http
