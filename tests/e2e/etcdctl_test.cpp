// Uses etcdctl and etcdutl in a kubeadm cluster as the tasks of the exams do.
#include <doctest/doctest.h>

#include "libs/base/crypto/encoding.hpp"
#include "tests/e2e/kubeadm_session.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

const std::string kEtcdctl =
    "etcdctl --endpoints=https://127.0.0.1:2379 --cacert /etc/kubernetes/pki/etcd/ca.crt "
    "--cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key ";

}  // namespace

TEST_CASE("etcdctl shows the members and the keys, and says what is wrong with a call") {
  const KubeadmSession node;
  CHECK(contains(node.ok(kEtcdctl + "endpoint health"), "^https://127.0.0.1:2379 is healthy"));
  CHECK(contains(node.ok(kEtcdctl + "member list -w table"), R"(started \| controlplane \| https://172.18.0.1:2380)"));
  const auto status = nlohmann::json::parse(node.ok(kEtcdctl + "endpoint status --cluster -w json"));
  CHECK(status.at(0).at("Endpoint") == "https://172.18.0.1:2379");
  CHECK(contains(node.ok("P=/etc/kubernetes/pki/etcd; ETCDCTL_API=3 ETCDCTL_CACERT=$P/ca.crt "
                         "ETCDCTL_CERT=$P/peer.crt ETCDCTL_KEY=$P/peer.key etcdctl member list"),
                 "^[0-9a-f]+, started, controlplane, "));

  node.ok("kubectl create secret generic s --from-literal=password=readable");
  CHECK(
      contains(node.ok(kEtcdctl + "get /registry/secrets/default/s"), "^/registry/secrets/default/s\nk8s[^]*readable"));
  CHECK(node.ok(kEtcdctl + "get /registry/minions/ --prefix --keys-only") ==
        "/registry/minions/controlplane\n\n/registry/minions/node-1\n\n");
  const auto last =
      nlohmann::json::parse(node.ok(kEtcdctl + "get /registry/minions --prefix --limit 1 --order=DESCEND -w json"));
  CHECK(last.at("count") == 2);
  CHECK(last.at("more") == true);
  CHECK(last.at("kvs").at(0).at("key") == crypto::base64_encode("/registry/minions/node-1"));
  CHECK(node.ok(kEtcdctl + "get /registry/nothing").empty());

  for (const auto& [script, error] : std::vector<std::pair<std::string, std::string>>{
           {"etcdctl member list --command-timeout=10ms", "Error: context deadline exceeded"},
           {kEtcdctl + "--cacert=/etc/kubernetes/pki/ca.crt get a --command-timeout=10ms", "unknown authority"},
           {kEtcdctl + "--cacert=/no get a", "Error: open /no: no such file or directory"},
           {kEtcdctl + "put a b", "`etcdctl put` is not simulated"},
           {kEtcdctl + "get a --prefx=1", "unknown flag: --prefx"},
           {kEtcdctl + "snapshot save /no/folder", "no such file or directory"},
           {"etcdutl snapshot save a", "unknown command"},
           {"etcdutl snapshot status /etc/passwd", "invalid database"}}) {
    const auto result = node.run(script);
    CHECK_MESSAGE((result.code != 0 && result.err.contains(error)), script, "\n", result.all());
  }
}

TEST_CASE("a snapshot that is saved in the pod of etcd brings deleted objects back") {
  const auto kubectls = find_kubectls();
  if (kubectls.empty()) return skip_test(kNoRecentKubectl);
  const KubeadmSession node;
  node.ok("kubectl create configmap before");
  node.wait_for("kubectl -n kube-system get pod etcd-controlplane", "Running");
  const auto saved =
      node.cluster.kubectl(kubectls.back().path, {"-n", "kube-system", "exec", "etcd-controlplane", "--", "sh", "-c",
                                                  kEtcdctl + "snapshot save /var/lib/etcd/backup.db"});
  REQUIRE_MESSAGE(saved.out == "Snapshot saved at /var/lib/etcd/backup.db\n", saved.all());
  node.ok("kubectl delete configmap before && kubectl create configmap after");
  CHECK(contains(node.ok("etcdutl snapshot status /var/lib/etcd/backup.db -w table"),
                 R"(HASH +\| REVISION \| TOTAL KEYS \| TOTAL SIZE[^]* [kM]B \|)"));
  CHECK(
      node.run("etcdutl snapshot restore /var/lib/etcd/backup.db --data-dir /var/lib/etcd").err.contains("not empty"));
  CHECK(node.ok("cd /root; etcdctl snapshot restore /var/lib/etcd/backup.db; ls default.etcd/member") == "snap\nwal\n");
  node.ok("sed -i 's#path: /var/lib/etcd$#path: /root/default.etcd#' /etc/kubernetes/manifests/etcd.yaml");
  node.wait_for("kubectl get configmaps -o name", "^configmap/before\n");
}

}  // namespace kubeloop::tests
