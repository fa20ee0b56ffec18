// The client's side of `kubectl exec`: a WebSocket with the protocol v5.channel.k8s.io, in which each message begins
// with the number of its channel. It keeps no output, so a command may print any amount.
//
// To run a command in a pod and get all its output at once, use run_remote_command() in ask_containers.hpp, which is
// built on this.
#pragma once
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kStdinMessageBytes = 32 * 1024;

// Where the input of a command comes from, and where its output goes.
struct ExecStreams {
  // Returns the next bytes, at most kStdinMessageBytes, and an empty text at the end. Null: there is no input.
  std::function<awaitable<std::string>()> read_input;
  // Gets each piece of stdout and stderr. An error ends the session.
  std::function<Result<void>(std::string_view bytes, bool is_error)> take_output;
  // For the channels beyond those. Either may be null. `read_message` takes the place of `read_input`, and returns the
  // number of a channel, followed by the bytes for it.
  std::function<awaitable<std::string>()> read_message;
  std::function<void(char channel, std::string_view bytes)> take_message;
};

// The request that opens a session. `target` must already have a query, which names the streams.
http::Request exec_request(std::string target, const std::vector<std::string>& command);

// Sends that request, passes input and output on until the command ends, and returns its exit code. Cancelling it
// closes the connection. Errors:
//   400    the command cannot be started
//   503    the connection breaks
//   else   the server's refusal, or the error of `take_output`
awaitable<Result<int>> run_exec(const Env& env, http::Transport& server, http::Request request,
                                const ExecStreams& streams);

}  // namespace kubeloop::simulator
