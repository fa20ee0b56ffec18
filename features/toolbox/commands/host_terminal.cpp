// Reads the keyboard, switches the modes of the terminal, and lends it to other programs.
#include "features/toolbox/commands/host_terminal.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdio>

#include "kubeloop/results/standard_streams.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::cli {
namespace {

constexpr auto kKeyboardPoll = std::chrono::milliseconds(10);
constexpr std::size_t kMaxHeldOutputBytes = 1U << 20U;  // the rest is dropped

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

RawTerminal::RawTerminal() {
  tcgetattr(STDIN_FILENO, &before_);
  make_raw();
}

RawTerminal::~RawTerminal() {
  edit_.reset();
  tcsetattr(STDIN_FILENO, TCSANOW, &before_);
}

awaitable<std::string> RawTerminal::read_message(const Env& env) {
  constexpr char kStdinChannel = 0, kSizeChannel = 4;
  for (;;) {
    if (const std::string size = window_size(); size != sent_size_) co_return kSizeChannel + (sent_size_ = size);
    if (edit_answer_.empty()) poll_editor();
    if (!edit_answer_.empty()) {
      const std::string piece = edit_answer_.substr(0, simulator::kStdinMessageBytes);
      edit_answer_.erase(0, piece.size());
      co_return kubelet_sim::kEditChannel + piece;
    }
    if (!edit_ && has_stdin()) break;
    co_await sleep_for(env, kKeyboardPoll);
  }
  const std::string typed = co_await read_stdin(env);
  co_return kStdinChannel + typed;
}

void RawTerminal::take_message(char channel, std::string_view bytes) {
  if (channel != kubelet_sim::kEditChannel) return;
  edit_request_ += bytes;
  const auto request = kubelet_sim::take_edit_message(edit_request_);
  if (!request || edit_) return;
  tcsetattr(STDIN_FILENO, TCSANOW, &before_);
  edit_.emplace(*request);
}

Result<void> RawTerminal::print(std::string_view bytes, bool is_error) {
  if (!edit_) return print_remote(bytes, is_error);
  if (held_output_.size() < kMaxHeldOutputBytes) held_output_ += bytes;
  return {};
}

void RawTerminal::poll_editor() {
  const auto answer = edit_ ? edit_->poll() : std::nullopt;
  if (!answer) return;
  edit_answer_ = kubelet_sim::encode_edit_message(*answer);
  if (answer->name == kubelet_sim::kEditGoesOn) return;
  edit_.reset();
  make_raw();
  std::ignore = print_remote(std::exchange(held_output_, ""), false);  // the next output reports a closed terminal
  std::fflush(stdout);
}

std::optional<int> RawTerminal::lend_to(std::vector<std::string> command, const std::string& folder) {
  tcsetattr(STDIN_FILENO, TCSANOW, &before_);
  const auto code = ProgramAtTerminal(std::move(command), folder).wait();
  make_raw();
  return code;
}

void RawTerminal::make_raw() const {
  termios raw = before_;
  cfmakeraw(&raw);
  tcsetattr(STDIN_FILENO, TCSANOW, &raw);
}

}  // namespace kubeloop::cli
