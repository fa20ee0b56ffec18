// A program of the user's computer that has the terminal for as long as it runs, such as an editor or a pager.
#pragma once
#include <sys/types.h>

#include <csignal>
#include <optional>
#include <string>
#include <vector>

namespace kubeloop::cli {

// While it lives, Ctrl-C goes only to the program, and Ctrl-Z does nothing.
class ProgramAtTerminal {
 public:
  // Starts the program. `folder` is its working directory; "" means ours.
  ProgramAtTerminal(std::vector<std::string> command, const std::string& folder);
  // Waits for its end.
  ~ProgramAtTerminal();
  ProgramAtTerminal(const ProgramAtTerminal&) = delete;

  // Does not block.
  bool has_ended();
  // Blocks until the program has ended, and returns its exit code. Returns nothing if it could not be started.
  std::optional<int> wait();

 private:
  bool collect(int options);

  pid_t child_ = 0;  // not positive once it has ended
  std::optional<int> exit_code_;
  struct sigaction on_interrupt_{};
  struct sigaction on_suspend_{};
};

}  // namespace kubeloop::cli
