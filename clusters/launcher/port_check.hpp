// Tries whether a server could listen on a port of loopback.
#pragma once
#include <boost/asio/io_context.hpp>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// Fails with the error that the server would get.
awaitable<Result<void>> check_port_is_free(const Env& env, boost::asio::io_context& context, int port);

}  // namespace kubeloop::simulator
