// Passes bytes between the client of an upgraded connection and the Duplex that speaks with it, in both directions at
// the same time. Each direction waits while its receiver is slow, so hardly anything is kept in memory.
#pragma once
#include "libs/base/env.hpp"
#include "libs/http/byte_stream.hpp"
#include "libs/http/connection_input.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::http {

// Returns when both sides have ended, or some seconds after `duplex` has. `input` has the bytes that the client has
// sent already.
awaitable<void> join_streams(const Env& env, ByteStream& client, ConnectionInput& input, Duplex& duplex);

}  // namespace kubeloop::http
