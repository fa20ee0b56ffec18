// Reads the keyboard, switches the modes of the terminal, and lends it to other programs.
#include "features/toolbox/commands/host_terminal.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>

#include "features/toolbox/commands/host_editor.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::cli {
namespace {

constexpr auto kKeyboardPoll = std::chrono::milliseconds(10);

bool has_stdin() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return poll(&input, 1, 0) > 0;
}

std::string window_size() {
  winsize size{};
  ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
  return fmt::format(R"({{"Width":{},"Height":{}}})", size.ws_col, size.ws_row);
}

}  // namespace

bool is_at_terminal() {
  return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1;
}

// Polls, because Asio would make the terminal non-blocking for all programs that share it, and cannot wait for files.
awaitable<std::string> read_stdin(const Env& env) {
  while (!has_stdin()) co_await sleep_for(env, kKeyboardPoll);
  std::string bytes(simulator::kStdinMessageBytes, '\0');
  bytes.resize(std::max<ssize_t>(read(STDIN_FILENO, bytes.data(), bytes.size()), 0));
  co_return bytes;
}

Result<void> print_remote(std::string_view bytes, bool is_error) {
  std::fwrite(bytes.data(), 1, bytes.size(), is_error ? stderr : stdout);
  if (!has_stdout_ended()) return {};
  return failure(500, "", "the output cannot be written");
}

std::optional<int> run_at_terminal(std::vector<std::string> command, const std::string& folder) {
  constexpr int kCannotRun = 127, kMostOpenFiles = 1024;
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (auto& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  struct sigaction ignore{};
  struct sigaction before{};
  struct sigaction on_suspend{};
  ignore.sa_handler = SIG_IGN;
  sigaction(SIGINT, &ignore, &before);
  sigaction(SIGTSTP, &ignore, &on_suspend);  // Ctrl-Z would lead to the prompt of the user's own computer
  const pid_t child = fork();
  if (child == 0) {
    for (int descriptor = STDERR_FILENO + 1; descriptor < kMostOpenFiles; ++descriptor) close(descriptor);
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGPIPE, SIG_DFL);
    if (folder.empty() || chdir(folder.c_str()) == 0) execv(arguments[0], arguments.data());
    _exit(kCannotRun);
  }
  int status = 0;
  while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  sigaction(SIGINT, &before, nullptr);
  sigaction(SIGTSTP, &on_suspend, nullptr);
  if (child < 0 || (WIFEXITED(status) && WEXITSTATUS(status) == kCannotRun)) return std::nullopt;
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

RawTerminal::RawTerminal() {
  tcgetattr(STDIN_FILENO, &before_);
  make_raw();
}

RawTerminal::~RawTerminal() {
  tcsetattr(STDIN_FILENO, TCSANOW, &before_);
}

awaitable<std::string> RawTerminal::read_message(const Env& env) {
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

void RawTerminal::take_message(char channel, std::string_view bytes) {
  if (channel != kubelet_sim::kEditChannel) return;
  edit_request_ += bytes;
  const auto request = kubelet_sim::take_edit_message(edit_request_);
  if (!request) return;
  tcsetattr(STDIN_FILENO, TCSANOW, &before_);
  edit_answer_ = kubelet_sim::encode_edit_message(edit_on_host(*request));
  make_raw();
}

std::optional<int> RawTerminal::lend_to(std::vector<std::string> command, const std::string& folder) {
  tcsetattr(STDIN_FILENO, TCSANOW, &before_);
  const auto code = run_at_terminal(std::move(command), folder);
  make_raw();
  return code;
}

void RawTerminal::make_raw() const {
  termios raw = before_;
  cfmakeraw(&raw);
  tcsetattr(STDIN_FILENO, TCSANOW, &raw);
}

}  // namespace kubeloop::cli
