// The user's own terminal and standard input, as the end of a session with a simulated machine.
#pragma once
#include <termios.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/toolbox/commands/host_editor.hpp"
#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::cli {

// Whether both stdin and stdout are one.
bool is_at_terminal();
// The next bytes; empty at the end.
awaitable<std::string> read_stdin(const Env& env);
// Fails when stdout has been closed.
Result<void> print_remote(std::string_view bytes, bool is_error);

// While it lives, every key goes to the machine, which echoes it and handles Ctrl-C. It also tells the machine the size
// of the window, and opens the user's editor when the machine asks for that.
class RawTerminal {
 public:
  RawTerminal();
  ~RawTerminal();
  RawTerminal(const RawTerminal&) = delete;

  // These three are for simulator::ExecStreams. While the editor runs, it gets the keys, and print() holds back the
  // machine's output.
  awaitable<std::string> read_message(const Env& env);
  void take_message(char channel, std::string_view bytes);
  Result<void> print(std::string_view bytes, bool is_error);
  // Runs a ProgramAtTerminal to its end, with the terminal as it was before.
  std::optional<int> lend_to(std::vector<std::string> command, const std::string& folder);

 private:
  void make_raw() const;
  void poll_editor();

  termios before_{};
  std::string sent_size_, edit_request_, edit_answer_, held_output_;
  std::optional<HostEdit> edit_;
};

}  // namespace kubeloop::cli
