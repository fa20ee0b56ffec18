// Tests that the static pods of a kubeadm cluster drive its daemons, and fail as real ones do.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

TEST_CASE("mistakes in static pods show as real ones do, and the files of nodes and claims survive a restart") {
  const auto kubectls = find_kubectls();
  if (kubectls.empty()) return skip_test(kNoRecentKubectl);
  const RunningCluster cluster({"--kubeadm", "--nodes", "1"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  auto environment = cluster.home.environment();
  environment["KUBECONFIG"] = cluster.home.file("config");
  const auto result =
      run_command({source_folder() + "/tests/e2e/break_control_plane", program("kubeloop"), kubectls.back().path},
                  environment, "", 900);
  CHECK_MESSAGE(result.code == 0, result.all());
  CHECK(result.out.ends_with("ok      a node needs a network plugin\n"));
}

TEST_CASE("kubeadm manages tokens, refuses a wrong join or upgrade, and can set the cluster back") {
  const RunningCluster cluster({"--kubeadm", "--nodes", "1"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  const auto result = run_command({source_folder() + "/tests/e2e/use_kubeadm", program("kubeloop")},
                                  cluster.home.environment(), "", 300);
  CHECK_MESSAGE(result.code == 0, result.all());
  CHECK(result.out.ends_with("ok      and its plan\n"));
}

TEST_CASE("options that a manifest would decide are refused with --kubeadm, and leave nothing behind") {
  const Home home;
  for (const char* option : {"--insecure", "--store=memory", "--apiserver-flag=v=2", "--without=scheduler"}) {
    const auto result = home.kubeloop({"up", "--kubeadm", option});
    CHECK(result.code != 0);
    CHECK_MESSAGE(result.err.contains("cannot be used with --kubeadm"), result.err);
  }
  CHECK(home.kubeloop({"up", "--kubeadm", "--nodes", "101"}).err.contains("at most 100 workers"));
  CHECK(home.kubeloop({"list"}).err.contains("There is no cluster"));
}

}  // namespace
}  // namespace kubeloop::tests
