// Forks the program, and sets our handlers of the terminal's signals aside meanwhile.
#include "features/toolbox/commands/program_at_terminal.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

namespace kubeloop::cli {
namespace {

constexpr int kCannotRun = 127, kKilledBySignal = 128, kMostOpenFiles = 1024;

}  // namespace

ProgramAtTerminal::ProgramAtTerminal(std::vector<std::string> command, const std::string& folder) {
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (auto& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  struct sigaction ignore{};
  ignore.sa_handler = SIG_IGN;
  sigaction(SIGINT, &ignore, &on_interrupt_);
  sigaction(SIGTSTP, &ignore, &on_suspend_);  // Ctrl-Z would lead to the prompt of the user's own computer
  child_ = fork();
  if (child_ != 0) return;
  for (int descriptor = STDERR_FILENO + 1; descriptor < kMostOpenFiles; ++descriptor) close(descriptor);
  std::signal(SIGINT, SIG_DFL);
  std::signal(SIGPIPE, SIG_DFL);
  if (folder.empty() || chdir(folder.c_str()) == 0) execv(arguments[0], arguments.data());
  _exit(kCannotRun);
}

ProgramAtTerminal::~ProgramAtTerminal() {
  wait();
  sigaction(SIGINT, &on_interrupt_, nullptr);
  sigaction(SIGTSTP, &on_suspend_, nullptr);
}

bool ProgramAtTerminal::has_ended() {
  return collect(WNOHANG);
}

std::optional<int> ProgramAtTerminal::wait() {
  while (!collect(0)) {
  }
  return exit_code_;
}

// Returns whether the program has ended.
bool ProgramAtTerminal::collect(int options) {
  if (child_ <= 0) return true;
  int status = 0;
  const pid_t ended = waitpid(child_, &status, options);
  if (ended == 0 || (ended < 0 && errno == EINTR)) return false;
  child_ = 0;
  const int code = WIFEXITED(status) ? WEXITSTATUS(status) : kKilledBySignal + WTERMSIG(status);
  if (code != kCannotRun) exit_code_ = code;
  return true;
}

}  // namespace kubeloop::cli
