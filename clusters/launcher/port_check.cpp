// Listens on the port for a moment.
#include "clusters/launcher/port_check.hpp"

#include "libs/http/server.hpp"

namespace kubeloop::simulator {

awaitable<Result<void>> check_port_is_free(const Env& env, boost::asio::io_context& context, int port) {
  http::ServerOptions options;
  options.port = static_cast<std::uint16_t>(port);
  options.relay_to = [] { return nullptr; };
  auto server = http::HttpServer::listen(context, env.child("port"), nullptr, std::move(options));
  if (!server) co_return failure(server.error());
  co_await (*server)->stop();
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
