// Finds the address of a host without holding the event loop. Implemented in http_transport.cpp.
#pragma once
#include "libs/http/http_transport.hpp"

namespace kubeloop::http {

// Returns an IP address as it is; for a name, its first IPv4 address, or 503. The first name starts a thread of Asio's.
awaitable<Result<std::string>> look_up_host(boost::asio::io_context& context, std::string host);

}  // namespace kubeloop::http
