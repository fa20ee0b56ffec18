// Tests the balancer and the merged flow log of a cluster with three API servers; the cases are in failover.py.
#include <doctest/doctest.h>

#include "clusters/launcher/etcd_members.hpp"
#include "tests/support/command.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {

TEST_CASE("clients outlive any one API server, and the flow logs of all are merged") {
  if (const auto etcd = simulator::find_etcd_program(); !etcd) return skip_test(etcd.error().message());
  const auto script = source_folder() + "/tests/e2e/failover.py";
  const auto run = run_command({"python3", "-B", script, program_folder()}, {}, "", 900);
  CHECK_MESSAGE(run.code == 0, run.all());
}

}  // namespace kubeloop::tests
