// Tests the API server's TLS and HTTP against other implementations than ours; the cases are in outward_calls.py.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::tests {

TEST_CASE("calls to a webhook succeed where Go's do, and the handshake names the authorities of clients") {
  const auto script = source_folder() + "/tests/e2e/outward_calls.py";
  const auto run = run_command({"python3", script, program("apiserver")}, {}, "", 300);
  CHECK_MESSAGE(run.code == 0, run.all());
}

}  // namespace kubeloop::tests
