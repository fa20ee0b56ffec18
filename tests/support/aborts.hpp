// Runs code that must break an invariant, in a child process.
#pragma once
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <functional>

#include "tests/support/command.hpp"

namespace kubeloop::tests {

// What the code writes to stderr before it aborts; "" if it does not abort.
inline std::string abort_message(const std::function<void()>& code) {
  const TemporaryFolder folder;
  const std::string path = folder.path() + "/stderr";
  const pid_t child = fork();
  if (child == 0) {
    const rlimit no_core{};
    setrlimit(RLIMIT_CORE, &no_core);
    std::signal(SIGABRT, SIG_DFL);
    if (std::freopen(path.c_str(), "w", stderr) == nullptr) _exit(1);
    std::setvbuf(stderr, nullptr, _IONBF, 0);
    code();
    _exit(0);
  }
  int status = 0;
  const bool has_aborted = waitpid(child, &status, 0) == child && WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
  return has_aborted ? read_text(path) : "";
}

}  // namespace kubeloop::tests
