// `kubeloop ssh`: opens a shell on a simulated node, or runs one command there. It talks to kubelet-sim directly, so it
// works while the node's kubelet or the API server is down.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "clusters/launcher/credentials.hpp"
#include "features/toolbox/commands/console_use.hpp"
#include "features/toolbox/commands/host_terminal.hpp"
#include "features/toolbox/commands/ssh.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::cli {
namespace {

awaitable<Result<int>> run_on_node(const Env& env, boost::asio::io_context& context, const SshCommand& command) {
  const bool has_terminal = is_at_terminal();
  auto console = find_console(env, context, command, has_terminal);
  if (!console) co_return failure(console.error());
  std::optional<RawTerminal> raw;
  if (has_terminal) raw.emplace();
  simulator::ExecStreams streams;
  streams.read_input = [&env] { return read_stdin(env); };
  streams.take_output = print_remote;
  if (raw) {
    streams.take_output = std::bind_front(&RawTerminal::print, &*raw);
    streams.read_message = [&] { return raw->read_message(env); };
    streams.take_message = [&](char channel, std::string_view bytes) { raw->take_message(channel, bytes); };
  }
  const auto code = co_await simulator::run_exec(env, *console->transport, std::move(console->request), streams);
  note_console_use(console->cluster);
  co_return code;
}

awaitable<int> ssh(const Env& env, boost::asio::io_context& context, const SshCommand& command) {
  const auto code = co_await run_on_node(env, context, command);
  if (!code && !has_stdout_ended()) Terminal().error(code.error().message());  // silent after `| head`
  co_return code.value_or(kSshFailed);
}

}  // namespace

Result<NodeConsole> find_console(const Env& env, boost::asio::io_context& context, const SshCommand& command,
                                 bool has_terminal) {
  const auto directory = simulator::ClusterDirectory::of(command.name);
  if (!directory) return failure(directory.error());
  const auto record = directory->read();
  if (!record) return failure(record.error());
  const auto daemon = record->daemons.find("kubelet-sim");
  if (daemon == record->daemons.end() || !is_alive(daemon->second.process))
    return failure(503, "", "kubelet-sim, which simulates the nodes, is not running; `kubeloop up` starts it");
  auto transport = simulator::connect_to_daemon(env, context, daemon->second.port);
  if (!transport) return failure(transport.error());

  // Like ssh, it joins the words and gives them to a shell.
  std::vector<std::string> words{"bash"};
  if (!command.words.empty()) words = {"bash", "-c", fmt::format("{}", fmt::join(command.words, " "))};
  const auto target = fmt::format("{}/console?input=1&output=1&{}=1",
                                  simulator::node_control_path(*directory, daemon->second.port, command.node),
                                  has_terminal ? "editor=1&tty" : "error");
  note_console_use(*directory);
  return NodeConsole{std::move(*transport), simulator::exec_request(target, words), *directory};
}

int run_ssh(const SshCommand& command) {
  return run_real([&](const Env& env, boost::asio::io_context& context) { return ssh(env, context, command); });
}

}  // namespace kubeloop::cli
