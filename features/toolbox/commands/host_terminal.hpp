// The user's own terminal and standard input, as the end of a session with a simulated machine.
#pragma once
#include <termios.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::cli {

// Whether both stdin and stdout are one.
bool is_at_terminal();
// The next bytes; empty at the end.
awaitable<std::string> read_stdin(const Env& env);
// Fails when stdout has been closed.
Result<void> print_remote(std::string_view bytes, bool is_error);
// Blocks until the program has ended, and returns its exit code; nothing if it cannot be started. Ctrl-C goes only to
// the program. `folder` is its working directory; "": ours.
std::optional<int> run_at_terminal(std::vector<std::string> command, const std::string& folder = "");

// While it lives, every key goes to the machine, which echoes it and handles Ctrl-C. It also tells the machine the size
// of the window, and opens the user's editor when the machine asks for that.
class RawTerminal {
 public:
  RawTerminal();
  ~RawTerminal();
  RawTerminal(const RawTerminal&) = delete;

  // Both as simulator::ExecStreams wants them.
  awaitable<std::string> read_message(const Env& env);
  // The event loop stands still while the editor runs, so nobody else uses the terminal.
  void take_message(char channel, std::string_view bytes);
  // run_at_terminal(), with the terminal as it was before.
  std::optional<int> lend_to(std::vector<std::string> command, const std::string& folder);

 private:
  void make_raw() const;

  termios before_{};
  std::string sent_size_, edit_request_, edit_answer_;
};

}  // namespace kubeloop::cli
