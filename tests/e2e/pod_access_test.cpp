// Tests the proxies to pods and Services, `kubeloop image load`, and the guesses that `kubeloop explain` lists.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

constexpr const char* kPodAccessScript = R"sh(set -eux
k=$1
until $k get serviceaccount default; do sleep 0.2; done
$k run page --image=registry.k8s.io/e2e-test-images/agnhost:2.59 --port=80 --expose \
  --env='SERVE_PORT_80=<a href="/a">' -- porter
$k run own --image=controller:latest
$k wait --for=condition=Ready pod/page pod/own --timeout=60s
p=/api/v1/namespaces/default
until $k get --raw $p/services/page:80/proxy/; do sleep 0.2; done
$k get --raw $p/pods/page/proxy
$k get --raw /api/v1/nodes/$($k get pod own -o jsonpath={.spec.nodeName})/proxy/pods | grep -q controller:latest
$k label service page service.kubernetes.io/service-proxy-name=other
until $k exec page -- curl -m 1 page.default 2>&1 | grep "kube-proxy leaves it alone"; do sleep 0.2; done
! $k get --raw $p/pods/page:81/proxy/ 2>&1
)sh";

TEST_CASE("a loaded image runs, its guesses are listed, and the API server passes requests on to pods") {
  const auto kubectls = find_kubectls();
  if (kubectls.empty()) return skip_test(kNoRecentKubectl);
  const RunningCluster cluster({"--store", "memory"});
  CHECK(cluster.home.kubeloop({"image", "load", "a,b"}).err.contains("is not a valid image name"));
  CHECK(cluster.home.kubeloop({"image", "load", "a", "--node", "none"}).err.contains("there is no node \"none\""));
  CHECK(cluster.home.kubeloop({"image", "load", "controller"}).out == "controller is on 3 nodes\n");
  auto environment = cluster.home.environment();
  environment["KUBECONFIG"] = cluster.home.file("config");
  const auto result =
      run_command({"/bin/bash", "-c", kPodAccessScript, "-", kubectls.back().path}, environment, "", 120);
  REQUIRE_MESSAGE(result.code == 0, result.all());
  CHECK(result.out.contains(R"(<a href="/api/v1/namespaces/default/services/page:80/proxy/a">)"));
  CHECK(result.out.contains(R"(<a href="/api/v1/namespaces/default/pods/page/proxy/a">)"));
  CHECK(result.out.contains(":81: connect: connection refused"));
  CHECK(cluster.home.kubeloop({"explain", "own"})
            .out.contains("  own: /server is not simulated; it is assumed to be a server"));
  CHECK(cluster.home.kubeloop({"explain", "own", "-o", "json"}).out.contains("\"guesses\": ["));
  CHECK_FALSE(cluster.home.kubeloop({"explain", "page"}).out.contains("Guessed"));
}

}  // namespace
}  // namespace kubeloop::tests
