// The server's side of an HTTP/2 connection. Each stream becomes an HTTP/1.1 connection in memory, which an ordinary
// session serves, so a request has the same limits and responses in both protocols. nghttp2 makes and reads the frames.
#pragma once
#include <functional>
#include <memory>
#include <string_view>

#include "libs/http/connection_input.hpp"
#include "libs/http/session.hpp"

namespace kubeloop::http {

// What a client of HTTP/2 sends first. No request of HTTP/1.1 begins so.
inline constexpr std::string_view kHttp2Beginning = "PRI ";

// The part of the session that accepted the connection, and that knows its client.
struct Http2Carrier {
  ByteStream& stream;      // is open
  ConnectionInput& input;  // has not been consumed yet
  StreamDeadline& deadline;
  std::function<awaitable<void>(std::unique_ptr<ByteStream> stream)> serve_stream;
  // The time for a phase that may take as long as `limit` for known clients.
  std::function<Duration(Duration limit)> limit_for_client;
};

// Serves the connection until either side closes it. The arguments must outlive the call.
awaitable<void> serve_http2(const SessionHost& host, const Http2Carrier& carrier);

}  // namespace kubeloop::http
