// Tests that the static pods of a kubeadm cluster drive its daemons, and fail as real ones do.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

void break_control_plane(const char* part, const char* last_line) {
  const auto kubectls = find_kubectls();
  if (kubectls.empty()) return skip_test(kNoRecentKubectl);
  const RunningCluster cluster({"--kubeadm", "--nodes", "1"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  auto environment = cluster.home.environment();
  environment["KUBECONFIG"] = cluster.home.file("config");
  const auto result =
      run_command({source_folder() + "/tests/e2e/break_control_plane", program("kubeloop"), kubectls.back().path, part},
                  environment, "", 300);
  CHECK_MESSAGE(result.code == 0, result.all());
  CHECK(result.out.ends_with(last_line));
}

TEST_CASE("each mistake in the manifest of the API server shows on the node while the API is down") {
  break_control_plane("manifests", "ok      it is back\n");
}

TEST_CASE("without their static pods the scheduler and the controller manager do nothing") {
  break_control_plane("components", "ok      unless its name begins with a dot\n");
}

TEST_CASE("the files of nodes and claims have their effect, and survive a restart") {
  break_control_plane("files", "ok      a node needs a network plugin\n");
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
