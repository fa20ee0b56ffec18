// Tests the form of the key that `kubeloop up` writes into the user's kubeconfig. fabric8 reads only those whose first
// line names their kind.
#include <doctest/doctest.h>

#include "libs/api/kubeconfig.hpp"
#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {

TEST_CASE("the key in the kubeconfig names its kind, also if the cluster has stored its keys as PKCS #8") {
  const RunningCluster cluster({"--nodes=0"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  const std::string config = cluster.home.file("config");
  const std::string key = api::load_kubeconfig(config).value().client_key_pem;
  CHECK(key.starts_with("-----BEGIN EC PRIVATE KEY-----\n"));

  for (const std::string name : {"ca", "apiserver", "admin", "scheduler", "controller-manager", "kubelet-sim"}) {
    const auto file = cluster.home.file("state/kubeloop/pki/" + name + ".key");
    const auto rewritten = run_command({"openssl", "pkey", "-in", file}, {}, "", 30).out;
    REQUIRE(rewritten.starts_with("-----BEGIN PRIVATE KEY-----\n"));
    write_text(file, rewritten);
  }
  cluster.home.kill_daemons({"apiserver", "scheduler", "controller-manager", "kubelet-sim"});
  write_text(config, "");
  const auto again = cluster.home.kubeloop({"up", "--kubeconfig", config});
  REQUIRE_MESSAGE(again.code == 0, again.all());
  CHECK(api::load_kubeconfig(config).value().client_key_pem == key);
}

}  // namespace kubeloop::tests
