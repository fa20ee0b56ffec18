// Sends requests to kubelets on this machine. Any other address belongs to the simulated network, where nobody answers.
#include "apiserver/hub/node_connections.hpp"

#include "libs/api/kubeconfig.hpp"
#include "libs/base/processes.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

awaitable<Result<http::Response>> NodeConnections::send(http::Request request) {
  constexpr std::string_view kScheme = "http://";
  constexpr std::string_view kHost = "127.0.0.1:";
  std::string url = request.target;
  auto path = url.find('/', kScheme.size());
  bool is_here = url.starts_with(kScheme) && url.compare(kScheme.size(), kHost.size(), kHost) == 0;
  if (!is_here || path == std::string::npos) {
    co_return failure(503, "ServiceUnavailable", "");
  }
  std::string address = url.substr(kScheme.size(), path - kScheme.size());
  http::HttpTransportOptions options;
  options.port = leading_number(address.substr(kHost.size()), options.port);
  request.target = url.substr(path);
  // Read each time: `kubeloop up` writes the file after the hub has started.
  if (!key_file_.empty()) request.target.insert(0, "/" + api::access_key(key_file_, options.port));
  // The port comes from an annotation, which anybody who may patch a Node can set.
  const std::string key = request.target.substr(1, request.target.find('/', 1) - 1);
  if (!is_server_announced(options.port, key))
    co_return failure(503, "ServiceUnavailable", "dial tcp " + address + ": connect: connection refused");
  auto& pool = pools_[options.port];
  if (!pool) {
    auto made = http::HttpTransport::make(context_, env_.child(address), options);
    if (!made) co_return std::unexpected(made.error());
    pool = std::move(*made);
  }
  co_return co_await pool->send(std::move(request));
}

}  // namespace kubeloop::apiserver
