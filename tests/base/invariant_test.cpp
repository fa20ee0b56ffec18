// Tests the check for our own invariants, in a child process.
#include "libs/base/invariant.hpp"

#include <doctest/doctest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>

#include "tests/support/command.hpp"

namespace kubeloop {

TEST_CASE("a broken invariant ends the process with the rule, the place and the seed") {
  const tests::TemporaryFolder folder;
  const std::string path = folder.path() + "/stderr";
  const pid_t child = fork();
  if (child == 0) {
    const rlimit no_core{};
    setrlimit(RLIMIT_CORE, &no_core);
    std::signal(SIGABRT, SIG_DFL);
    if (std::freopen(path.c_str(), "w", stderr) == nullptr) _exit(1);
    std::setvbuf(stderr, nullptr, _IONBF, 0);
    note_seed(42);
    must_hold(true, "this one holds");
    must_hold(false, "revisions only grow");
    _exit(0);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  CHECK((WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT));
  CHECK(tests::contains(tests::read_text(path),
                        R"("revisions only grow" is broken at .*invariant_test.cpp:\d+; seed 42\n$)"));
}

}  // namespace kubeloop
