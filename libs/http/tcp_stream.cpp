// Hides the sockets of a plain connection from its caller.
#include "libs/http/tcp_stream.hpp"

#include "libs/http/socket_stream.hpp"

namespace kubeloop::http {

std::unique_ptr<ByteStream> make_tcp_stream(const Env& env, std::string host, std::uint16_t port) {
  Route route;
  route.host = std::move(host);
  route.port = port;
  return make_client_stream(env.executor, std::move(route), nullptr, "");
}

}  // namespace kubeloop::http
