// `kubeloop ssh`: opens a shell on a simulated node, or runs one command there. It talks to kubelet-sim directly, so it
// works while the node's kubelet or the API server is down.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>
#include <termios.h>
#include <unistd.h>

#include <cstdio>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/http/url.hpp"
#include "simulator/checks/exec_client.hpp"
#include "simulator/launcher/credentials.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kSshFailed = 255;  // as with ssh, so that scripts can tell it from the exit code of their command
constexpr auto kKeyboardPoll = std::chrono::milliseconds(10);

// While it lives, every key goes to the node, which echoes it and handles Ctrl-C.
class RawTerminal {
 public:
  RawTerminal() {
    tcgetattr(STDIN_FILENO, &before_);
    termios raw = before_;
    cfmakeraw(&raw);
    tcsetattr(STDIN_FILENO, TCSANOW, &raw);
  }
  ~RawTerminal() { tcsetattr(STDIN_FILENO, TCSANOW, &before_); }
  RawTerminal(const RawTerminal&) = delete;

 private:
  termios before_{};
};

// Polls, because Asio would make the terminal non-blocking for all programs that share it, and cannot wait for files.
awaitable<std::string> read_stdin(const Env& env) {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  while (poll(&input, 1, 0) <= 0) co_await sleep_for(env, kKeyboardPoll);
  std::string bytes(simulator::kStdinMessageBytes, '\0');
  bytes.resize(std::max<ssize_t>(read(STDIN_FILENO, bytes.data(), bytes.size()), 0));
  co_return bytes;
}

Result<void> print_remote(std::string_view bytes, bool is_error) {
  std::FILE* file = is_error ? stderr : stdout;
  if (std::fwrite(bytes.data(), 1, bytes.size(), file) == bytes.size() && std::fflush(file) == 0) return {};
  return failure(500, "", "the output cannot be written");
}

awaitable<Result<int>> run_on_node(const Env& env, boost::asio::io_context& context, const SshCommand& command) {
  const auto directory = simulator::ClusterDirectory::of(command.name);
  if (!directory) co_return failure(directory.error());
  const auto record = directory->read();
  if (!record) co_return failure(record.error());
  const auto daemon = record->daemons.find("kubelet-sim");
  if (daemon == record->daemons.end() || !is_alive(daemon->second.process)) {
    co_return failure(503, "", "kubelet-sim, which simulates the nodes, does not run; `kubeloop up` starts it");
  }
  auto transport = simulator::connect_to_daemon(env, context, daemon->second.port);
  if (!transport) co_return failure(transport.error());

  // Like ssh, it joins the words and gives them to a shell.
  std::vector<std::string> words{"bash"};
  if (!command.words.empty()) words = {"bash", "-c", fmt::format("{}", fmt::join(command.words, " "))};
  std::optional<RawTerminal> raw;
  if (isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1) raw.emplace();
  const auto target =
      fmt::format("{}/console?input=1&output=1&{}=1",
                  simulator::node_control_path(*directory, daemon->second.port, command.node), raw ? "tty" : "error");
  simulator::ExecStreams streams;
  streams.read_input = [&env] { return read_stdin(env); };
  streams.take_output = print_remote;
  co_return co_await simulator::run_exec(env, **transport, simulator::exec_request(target, words), streams);
}

awaitable<int> ssh(const Env& env, boost::asio::io_context& context, const SshCommand& command) {
  const auto code = co_await run_on_node(env, context, command);
  if (!code && std::ferror(stdout) == 0) Terminal().error(code.error().message);  // silent after `| head`
  co_return code.value_or(kSshFailed);
}

}  // namespace

int run_ssh(const SshCommand& command) {
  return run_real([&](const Env& env, boost::asio::io_context& context) { return ssh(env, context, command); });
}

}  // namespace kubeloop::cli
