// Talks to kubelet-sim's control routes.
#include "scenario-runner/checks/daemon_nodes.hpp"

#include <fmt/format.h>

#include "clusters/launcher/credentials.hpp"
#include "libs/base/cancellable.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::simulator {
namespace {

awaitable<std::string> next_node_input(std::string_view& unsent) {
  std::string message(unsent.substr(0, kStdinMessageBytes));
  unsent.remove_prefix(message.size());
  co_return message;
}

}  // namespace

awaitable<Result<CommandEnd>> run_on_daemon_node(const Env& env, asio::io_context& context, ClusterDirectory directory,
                                                 std::string node, const CommandCall& call) {
  auto record = directory.read();
  if (!record) co_return failure(record.error());
  const Daemon& daemon = record->daemons["kubelet-sim"];
  if (state_of(daemon.process) != ProcessState::kRunning)
    co_return failure(503, "ServiceUnavailable", "kubelet-sim, which simulates the nodes, is not running");
  const auto transport = connect_to_daemon(env, context, daemon.port);
  if (!transport) co_return failure(transport.error());
  CommandEnd end;
  std::string_view unsent = call.input;
  ExecStreams streams;
  streams.read_input = [&unsent] { return next_node_input(unsent); };
  streams.take_output = [&end](std::string_view bytes, bool is_error) -> Result<void> {
    (is_error ? end.err : end.out) += bytes;
    if (end.out.size() + end.err.size() <= kMaxNodeOutput) return {};
    return failure(413, "RequestEntityTooLarge", fmt::format("it prints more than {} MiB", kMaxNodeOutput >> 20));
  };
  const std::string path = node_control_path(directory, daemon.port, node);
  const auto request = exec_request(path + "/console?input=1&output=1&error=1", call.command);
  const auto code = co_await with_deadline(env, call.within, run_exec(env, **transport, request, streams));
  if (!code) co_return failure(504, "Timeout", "it does not finish within " + format_duration(call.within));
  if (!*code) co_return failure(code->error());
  end.exit_code = **code;
  co_return end;
}

awaitable<Result<void>> save_daemon_nodes(const Env& env, asio::io_context& context, ClusterDirectory directory) {
  auto record = directory.read();
  if (!record) co_return failure(record.error());
  const int port = record->daemons["kubelet-sim"].port;
  const http::Request request("POST", "save");
  const auto saved = co_await ask_kubelets(env, context, directory, port, request);
  if (saved) co_return Result<void>();
  if (saved.error().reason() != kNotListening) co_return failure(saved.error());
  const std::string log = directory.file("logs/kubelet-sim.log");
  co_return failure(500, "InternalError", "kubelet-sim exited before it had saved the nodes; see " + log);
}

}  // namespace kubeloop::simulator
