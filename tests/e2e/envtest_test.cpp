// Tests `kubeloop envtest`, and the flags of Kubernetes' programs; the cases are in envtest.py.
#include <doctest/doctest.h>

#include "tests/support/command.hpp"

namespace kubeloop::tests {

TEST_CASE("our programs start as envtest, fabric8 and kubeadm start those of Kubernetes") {
  const auto script = source_folder() + "/tests/e2e/envtest.py";
  const auto run = run_command({"python3", "-B", script, program_folder()}, {}, "", 600);
  CHECK_MESSAGE(run.code == 0, run.all());
}

}  // namespace kubeloop::tests
