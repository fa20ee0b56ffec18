// Tests that clusters on one machine do not take each other's ports.
#include <doctest/doctest.h>

#include "tests/e2e/kubeadm_session.hpp"

namespace kubeloop::tests {
namespace {

TEST_CASE("a kubeadm cluster keeps its port while its API server is down") {
  const KubeadmSession session;
  const std::string port = session.cluster.home.record()["port"].dump();
  session.ok("mv /etc/kubernetes/manifests/kube-apiserver.yaml /root");
  session.wait_for("crictl ps -q --name kube-apiserver | wc -l", "^0");
  for (const char* kind : {"--store=sqlite", "--kubeadm"}) {
    const Home other;
    const auto up = other.kubeloop({"up", kind, "--port", port});
    CHECK_MESSAGE(up.code == 7, up.all());
    CHECK(up.err.contains(port + ": Address already in use"));
    other.kubeloop({"down"});
  }
  session.ok("mv /root/kube-apiserver.yaml /etc/kubernetes/manifests");
  session.wait_for("kubectl get nodes", "node-1 +Ready");
}

TEST_CASE("kubeadm clusters that start at the same time and prefer the same port all come up") {
  const Home home;
  const char* script = R"(set -e
    for name in a b; do "$0" up --kubeadm --nodes 1 --name $name --port $1; "$0" stop --name $name; done
    "$0" up --name a & "$0" up --name b
    wait $!)";
  const std::string port = std::to_string(find_free_port());
  const auto result = run_command({"bash", "-c", script, program("kubeloop"), port}, home.environment(), "", 200);
  CHECK_MESSAGE(result.code == 0, result.all());
  home.kubeloop({"down", "--all"});
}

}  // namespace
}  // namespace kubeloop::tests
