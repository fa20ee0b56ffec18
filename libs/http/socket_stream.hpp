// ByteStreams over TCP sockets, with or without TLS, and the TLS settings for them: TLS 1.2 or newer, and the
// protocol by ALPN. Sessions are not resumed, so that every connection proves its client certificate.
// They need an io_context and are never used in virtual time.
#pragma once
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>

#include <memory>
#include <string>

#include "libs/base/result.hpp"
#include "libs/http/byte_stream.hpp"
#include "libs/http/dialing.hpp"
#include "libs/http/message.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::http {

using TlsContext = std::shared_ptr<boost::asio::ssl::context>;

// Both fail with 400 BadRequest when the PEM is unreadable or a key does not match its certificate; the message says
// which.
Result<TlsContext> make_server_context(const ServerTls& tls);
Result<TlsContext> make_client_context(const ClientTls& tls);
// Makes a client offer HTTP/2 by ALPN, and nothing else.
void offer_only_http2(const TlsContext& context);
// Makes a server choose HTTP/2 if a client offers it.
void accept_http2_too(const TlsContext& context);

// Call before the client's handshake: requires the server's certificate to be valid for `name` (a DNS name or IP
// address).
void expect_server_name(SSL* ssl, const std::string& name);
// Call after the server's handshake: reads the client's certificate, if there is one.
void read_peer(SSL* ssl, Peer& peer);

// Wraps an accepted socket. With a `context`, open() does the TLS handshake and then knows the peer.
std::unique_ptr<ByteStream> make_server_stream(asio::ip::tcp::socket socket, TlsContext context);

// open() connects by `route`. With a `context` it also does the TLS handshake and requires a certificate that is valid
// for `server_name`.
std::unique_ptr<ByteStream> make_client_stream(asio::any_io_executor executor, Route route, TlsContext context,
                                               std::string server_name);

}  // namespace kubeloop::http
