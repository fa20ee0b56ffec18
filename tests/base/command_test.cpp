// Tests run_command, by which the other suites start programs.
#include "tests/support/command.hpp"

#include <doctest/doctest.h>

#include <string>

namespace kubeloop::tests {

TEST_CASE("a command may end without reading its input") {
  const std::string more_than_a_pipe_holds(std::size_t{4} << 20, 'x');
  const auto result = run_command({"sh", "-c", "echo no; exit 3"}, {}, more_than_a_pipe_holds);
  CHECK(result.code == 3);
  CHECK(result.out == "no\n");
}

TEST_CASE("a command may answer while its input is still being written") {
  const std::string more_than_a_pipe_holds(std::size_t{4} << 20, 'x');
  const auto result = run_command({"cat"}, {}, more_than_a_pipe_holds);
  CHECK(result.code == 0);
  CHECK(result.out.size() == more_than_a_pipe_holds.size());
}

TEST_CASE("a command without input reads the end of it") {
  CHECK(run_command({"wc", "-c"}).out == "0\n");
}

}  // namespace kubeloop::tests
