// `kubeloop ssh`: opens a shell on a simulated node, or runs one command there. It talks to kubelet-sim directly, so it
// works while the node's kubelet or the API server is down.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <cstdio>

#include "clusters/launcher/credentials.hpp"
#include "features/toolbox/commands/host_editor.hpp"
#include "features/toolbox/commands/ssh.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kSshFailed = 255;  // as with ssh, so that scripts can tell it from the exit code of their command
constexpr auto kKeyboardPoll = std::chrono::milliseconds(10);

bool has_stdin() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return poll(&input, 1, 0) > 0;
}

// Polls, because Asio would make the terminal non-blocking for all programs that share it, and cannot wait for files.
awaitable<std::string> read_stdin(const Env& env) {
  while (!has_stdin()) co_await sleep_for(env, kKeyboardPoll);
  std::string bytes(simulator::kStdinMessageBytes, '\0');
  bytes.resize(std::max<ssize_t>(read(STDIN_FILENO, bytes.data(), bytes.size()), 0));
  co_return bytes;
}

// While it lives, every key goes to the node, which echoes it and handles Ctrl-C. It also tells the node the size of
// the window, and opens the user's editor when the node asks for that.
class RawTerminal {
 public:
  RawTerminal() {
    tcgetattr(STDIN_FILENO, &before_);
    make_raw();
  }
  ~RawTerminal() { tcsetattr(STDIN_FILENO, TCSANOW, &before_); }
  RawTerminal(const RawTerminal&) = delete;

  // Both as simulator::ExecStreams wants them.
  awaitable<std::string> read_message(const Env& env) {
    constexpr char kStdinChannel = 0, kSizeChannel = 4;
    for (;;) {
      if (const std::string size = window_size(); size != sent_size_) co_return kSizeChannel + (sent_size_ = size);
      if (!edit_answer_.empty()) {
        const std::string piece = edit_answer_.substr(0, simulator::kStdinMessageBytes);
        edit_answer_.erase(0, piece.size());
        co_return kubelet_sim::kEditChannel + piece;
      }
      if (has_stdin()) break;
      co_await sleep_for(env, kKeyboardPoll);
    }
    const std::string typed = co_await read_stdin(env);
    co_return kStdinChannel + typed;
  }
  // The event loop stands still while the editor runs, so nobody else uses the terminal.
  void take_message(char channel, std::string_view bytes) {
    if (channel != kubelet_sim::kEditChannel) return;
    edit_request_ += bytes;
    const auto request = kubelet_sim::take_edit_message(edit_request_);
    if (!request) return;
    tcsetattr(STDIN_FILENO, TCSANOW, &before_);
    edit_answer_ = kubelet_sim::encode_edit_message(edit_on_host(*request));
    make_raw();
  }

 private:
  static std::string window_size() {
    winsize size{};
    ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
    return fmt::format(R"({{"Width":{},"Height":{}}})", size.ws_col, size.ws_row);
  }
  void make_raw() const {
    termios raw = before_;
    cfmakeraw(&raw);
    tcsetattr(STDIN_FILENO, TCSANOW, &raw);
  }

  termios before_{};
  std::string sent_size_, edit_request_, edit_answer_;
};

Result<void> print_remote(std::string_view bytes, bool is_error) {
  std::fwrite(bytes.data(), 1, bytes.size(), is_error ? stderr : stdout);
  if (!has_stdout_ended()) return {};
  return failure(500, "", "the output cannot be written");
}

awaitable<Result<int>> run_on_node(const Env& env, boost::asio::io_context& context, const SshCommand& command) {
  const auto directory = simulator::ClusterDirectory::of(command.name);
  if (!directory) co_return failure(directory.error());
  const auto record = directory->read();
  if (!record) co_return failure(record.error());
  const auto daemon = record->daemons.find("kubelet-sim");
  if (daemon == record->daemons.end() || !is_alive(daemon->second.process)) {
    co_return failure(503, "", "kubelet-sim, which simulates the nodes, is not running; `kubeloop up` starts it");
  }
  auto transport = simulator::connect_to_daemon(env, context, daemon->second.port);
  if (!transport) co_return failure(transport.error());

  // Like ssh, it joins the words and gives them to a shell.
  std::vector<std::string> words{"bash"};
  if (!command.words.empty()) words = {"bash", "-c", fmt::format("{}", fmt::join(command.words, " "))};
  std::optional<RawTerminal> raw;
  if (isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1) raw.emplace();
  const auto target = fmt::format("{}/console?input=1&output=1&{}=1",
                                  simulator::node_control_path(*directory, daemon->second.port, command.node),
                                  raw ? "editor=1&tty" : "error");
  simulator::ExecStreams streams;
  streams.read_input = [&env] { return read_stdin(env); };
  streams.take_output = print_remote;
  if (raw) {
    streams.read_message = [&] { return raw->read_message(env); };
    streams.take_message = [&](char channel, std::string_view bytes) { raw->take_message(channel, bytes); };
  }
  co_return co_await simulator::run_exec(env, **transport, simulator::exec_request(target, words), streams);
}

awaitable<int> ssh(const Env& env, boost::asio::io_context& context, const SshCommand& command) {
  const auto code = co_await run_on_node(env, context, command);
  if (!code && !has_stdout_ended()) Terminal().error(code.error().message());  // silent after `| head`
  co_return code.value_or(kSshFailed);
}

}  // namespace

int run_ssh(const SshCommand& command) {
  return run_real([&](const Env& env, boost::asio::io_context& context) { return ssh(env, context, command); });
}

}  // namespace kubeloop::cli
