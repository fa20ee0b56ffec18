// The one address of several API servers, as the load balancer of a highly available cluster gives it. It passes TCP
// connections on without reading them, so clients' certificates and upgraded connections work as with one server.
#pragma once
#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <string>
#include <vector>

#include "libs/api/kubeconfig.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::simulator {

// Further ones are closed at once. Each takes two files.
inline constexpr std::size_t kMaxBalancedConnections = 8192;

struct BalancerOptions {
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;
  std::vector<std::string> servers;  // URLs
  api::KubeConfig checker;           // with which /readyz is asked; its own server is not used
};

// Serves until it is cancelled. Returns only an error: AddressInUse, or 400 for an unusable URL or certificate.
awaitable<Result<void>> run_balancer(const Env& env, boost::asio::io_context& context, BalancerOptions options);

}  // namespace kubeloop::simulator
