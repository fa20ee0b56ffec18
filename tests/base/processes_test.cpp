// Tests the state of a process that disappears while it is being read.
#include "libs/base/processes.hpp"

#include <doctest/doctest.h>
#include <sys/wait.h>

#include <thread>

namespace kubeloop {

TEST_CASE("a process that is reaped at any moment is gone, and causes no error") {
  for (int i = 0; i < 200; ++i) {
    const auto process = spawn_daemon({.argv = {"/bin/true"}});
    REQUIRE(process.has_value());
    const std::jthread reaper([pid = process->pid] { waitpid(pid, nullptr, 0); });
    const auto follow = [&process] {
      while (state_of(*process) != ProcessState::kGone) std::this_thread::yield();
    };
    CHECK_NOTHROW(follow());
  }
}

}  // namespace kubeloop
