// A plain TCP connection, for code that passes bytes on without reading them.
#pragma once
#include <cstdint>
#include <memory>
#include <string>

#include "libs/http/byte_stream.hpp"

namespace kubeloop::http {

// Its open() connects. `host` is an IP address or a name.
std::unique_ptr<ByteStream> make_tcp_stream(const Env& env, std::string host, std::uint16_t port);

}  // namespace kubeloop::http
