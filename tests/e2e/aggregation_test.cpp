// Tests aggregation with kubectl. The other server is a second `apiserver`, which has a definition and trusts the
// cluster's front proxy.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

constexpr const char* kCartDefinition = R"({"metadata":{"name":"carts.shop.io"},"spec":{"group":"shop.io",
    "scope":"Namespaced","names":{"kind":"Cart","plural":"carts"},"versions":[{"name":"v1","served":true,
    "storage":true,"schema":{"openAPIV3Schema":{"type":"object","description":"What somebody wants to buy."}}}]}})";

// Its pod is simulated; the port of the one with the label app=shop is handed over.
std::string aggregated_manifests(const std::string& name) {
  return fmt::format(R"(---
{{apiVersion: v1, kind: Pod, metadata: {{name: {0}, labels: {{app: {0}}}}},
  spec: {{containers: [{{name: a, image: nginx}}]}}}}
---
{{apiVersion: v1, kind: Service, metadata: {{name: {0}}}, spec: {{selector: {{app: {0}}}, ports: [{{port: 443}}]}}}}
---
{{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {{name: v1.{0}.io}},
  spec: {{group: {0}.io, version: v1, groupPriorityMinimum: 1000, versionPriority: 1, insecureSkipTLSVerify: true,
          service: {{namespace: default, name: {0}}}}}}}
)",
                     name);
}

TEST_CASE("kubectl creates, watches and lists the objects of another server") {
  const auto port = std::to_string(simulator::find_free_port());
  RunningCluster cluster({"--nodes", "1", "--apiserver-flag", "pod-ports=default:app=shop:443:" + port});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  const auto kubectl = [&](std::vector<std::string> arguments, const std::string& input = "") {
    return cluster.kubectl("kubectl", std::move(arguments), input).all();
  };
  const auto trusted = cluster.home.file("trusted.crt"), pki = cluster.home.file("state/kubeloop/pki/");
  write_text(trusted, kubectl({"get", "cm", "-n", "kube-system", "extension-apiserver-authentication", "-o",
                               "jsonpath={.data.requestheader-client-ca-file}"}));
  RunningCommand other({program("apiserver"), "--store=memory", "--secure-port=" + port,
                        "--tls-cert-file=" + pki + "apiserver.crt", "--tls-private-key-file=" + pki + "apiserver.key",
                        "--client-ca-file=" + pki + "ca.crt", "--requestheader-client-ca-file=" + trusted,
                        "--requestheader-username-headers=X-Remote-User",
                        "--requestheader-group-headers=X-Remote-Group"});
  REQUIRE_MESSAGE(other.wait_for_output("ready port"), other.output());
  CHECK(contains(kubectl({"--server=https://127.0.0.1:" + port, "create", "--raw",
                          "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "-f", "-"},
                         kCartDefinition),
                 "\"uid\""));

  kubectl({"apply", "-f", "-"}, aggregated_manifests("shop") + aggregated_manifests("simulated"));
  REQUIRE(
      contains(kubectl({"wait", "--for=condition=Available", "apiservice/v1.shop.io", "apiservice/v1.simulated.io"}),
               "shop.io condition met\n.*simulated.io condition met"));
  kubectl({"api-resources"});  // renews kubectl's cache
  RunningCommand watch({"kubectl", "--kubeconfig", cluster.home.file("config"), "get", "carts", "-w"},
                       cluster.home.environment());
  for (const std::string name : {"first", "second"}) {
    CHECK(kubectl({"apply", "-f", "-"}, "apiVersion: shop.io/v1\nkind: Cart\nmetadata:\n  name: " + name) ==
          "cart.shop.io/" + name + " created\n");
    CHECK_MESSAGE(watch.wait_for_output(name), watch.output());
  }
  CHECK(contains(kubectl({"get", "--raw", "/openapi/v3/apis/shop.io/v1"}), "What somebody wants to buy"));
  kubectl({"create", "clusterrolebinding", "ann", "--clusterrole=cluster-admin", "--user=ann"});
  CHECK(contains(kubectl({"get", "carts", "--as=ann"}), "User \"ann\" cannot list"));  // by the other server

  kubectl({"create", "namespace", "brief"});
  CHECK(contains(kubectl({"delete", "namespace", "brief", "--timeout=40s"}), "deleted\n$"));
  kubectl({"delete", "pod", "shop", "--now"});
  kubectl({"wait", "--for=condition=Available=false", "apiservice/v1.shop.io"});
  CHECK(contains(kubectl({"get", "--raw", "/apis/shop.io/v1/carts"}), "ServiceUnavailable"));
}

}  // namespace
}  // namespace kubeloop::tests
