// Tests `kubeloop up --serve` with the host's curl, and `kubeloop reach`.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

constexpr const char* kServedShop = R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: shop}
spec:
  steps:
  - wait: {object: serviceaccount/default/default, within: 30s}
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}},
         spec: {containers: [{name: c, image: "nginx:1.27"}]}}
      - {apiVersion: networking.k8s.io/v1, kind: Ingress,
         metadata: {name: web, annotations: {nginx.ingress.kubernetes.io/force-ssl-redirect: "true"}},
         spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}
      - {apiVersion: v1, kind: Service, metadata: {name: web},
         spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 31987}]}}
  - wait: {exec-in: {pod: web, command: [curl, -sf, web.default]}, within: 60s}
)";
constexpr int kCurlRefused = 7;

void open_shop(const RunningCluster& cluster) {
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  write_text(cluster.home.file("shop.yaml"), kServedShop);
  const auto made = cluster.home.kubeloop({"run", cluster.home.file("shop.yaml"), "--name", "kubeloop"});
  REQUIRE_MESSAGE(made.code == 0, made.all());
}

CommandResult curl_from_host(const std::string& url) {
  return run_command({"/usr/bin/env", "curl", "-sS", "--noproxy", "*", url});
}

TEST_CASE("with --serve, node ports and Ingresses answer on 127.0.0.1 and nowhere else") {
  const auto port = std::to_string(simulator::find_free_port());
  RunningCluster cluster({"--serve", "--ingress-port", port});
  open_shop(cluster);
  CHECK(cluster.up.err.contains("http://127.0.0.1:" + port));
  CHECK(RunningCluster({"--ingress-port", port}).up.err.contains(port + ": Address already in use"));
  for (const auto& one : {port, std::string("31987")}) {
    CHECK(curl_from_host("127.0.0.1:" + one).out.contains("Welcome to nginx!"));
    CHECK(curl_from_host("127.0.0.2:" + one).code == kCurlRefused);
  }
}

TEST_CASE("without --serve, only pods reach a node port") {
  RunningCluster cluster;
  open_shop(cluster);
  CHECK(curl_from_host("127.0.0.1:31987").code == kCurlRefused);
  CHECK(cluster.home.kubeloop({"reach", "web", "node-1:31987"}).code == 0);
  const auto refused = cluster.home.kubeloop({"reach", "-", "web:81"});
  CHECK(refused.code == 4);
  CHECK(refused.out.starts_with("refused: Service default/web has no port 81, only 80\n"));
  CHECK(cluster.home.kubeloop({"up", "--serve"}).err.contains("was created without --serve"));
}

}  // namespace
}  // namespace kubeloop::tests
