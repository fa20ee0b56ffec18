// Writes the start line and header fields of HTTP messages, and compresses bodies. The fields that belong to the
// connection (length, encoding, keep-alive) are left to the owner of the connection; those of the message are ignored.
// Line breaks in values are replaced, so they cannot split a message.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/env.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::http {

// Appends "HTTP/1.1 CODE REASON" and `headers`, without the empty line that ends the head.
void append_response_head(std::string& out, int code, const Headers& headers);
// Appends the request line, Host (unless the request has one) and the other fields, without the empty line that ends
// the head.
void append_request_head(std::string& out, const Request& request, std::string_view host);
void append_field(std::string& out, std::string_view name, std::string_view value);

// Whether a token list such as "keep-alive, close" contains `token`, ignoring case.
bool has_token(std::string_view list, std::string_view token);
// Whether Accept-Encoding lists gzip (or *) and does not refuse it with q=0.
bool accepts_gzip(const Headers& headers);
// Whether a large response to this request is compressed. Not for clients on the same machine: it would take more time
// than it saves.
inline bool gets_gzip(const Request& request) {
  return !request.peer.address.starts_with("127.") && accepts_gzip(request.headers);
}

// Compresses `text` at the fastest level. Lets other coroutines run after every 64 KiB, so that a large response does
// not block the thread. `env` and `text` must outlive the call.
awaitable<std::string> gzip(const Env& env, const std::string& text);

}  // namespace kubeloop::http
