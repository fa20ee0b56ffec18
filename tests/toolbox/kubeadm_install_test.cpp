// The files with which a node of a kubeadm cluster begins, and what their certificates say.
#include <doctest/doctest.h>

#include "features/toolbox/console/installed_packages.hpp"
#include "features/toolbox/kubeadm/pki.hpp"
#include "features/toolbox/kubeadm/static_pods.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/issuing.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

const WallTime kInstalledAt = std::chrono::sys_days(std::chrono::year(2026) / 1 / 1);

ClusterPlan plan_with_keys() {
  ClusterPlan plan;
  plan.ca = *crypto::make_ca("kubernetes", crypto::Validity(kInstalledAt - 1h, std::chrono::years(10)));
  plan.token_key = *crypto::make_private_key("P-256");
  return plan;
}

struct InstalledNode {
  explicit InstalledNode(const ClusterPlan& plan, NodeProfile::Role role = NodeProfile::Role::kControlPlane) {
    NodeProfile node{kControlPlaneName, plan.address};
    node.role = role;
    const auto done = install_node(files, node, plan, kInstalledAt);
    if (!done) FAIL(done.error().message());
  }
  std::string pki(const std::string& name) const { return disk.read("/etc/kubernetes/pki/" + name); }

  FileSystem files{std::make_shared<File>(File::Kind::kFolder, nullptr, kInstalledAt)};
  NodeDisk disk{files, kInstalledAt};
};

TEST_CASE("each certificate of a control-plane node has its key, and is signed by its own authority") {
  const ClusterPlan plan = plan_with_keys();
  InstalledNode node(plan);
  const Configuration configuration(kControlPlaneName, plan.address);
  const Pki pki(node.disk, configuration, plan);
  for (const auto& kind : certificate_kinds()) {
    CAPTURE(kind.name);
    const std::string pem = pki.certificate(kind).value_or("");
    const auto issuer = pki.authority(kind.is_authority() ? kind.name : kind.authority);
    CHECK(crypto::verification_error(pem, issuer.certificate_pem, kInstalledAt) == "");
    CHECK(crypto::read_certificate(pem)->is_ca == kind.is_authority());
    if (!kind.is_kubeconfig()) CHECK(crypto::is_key_of(pem, node.pki(std::string(kind.file) + ".key")));
  }
  CHECK(node.pki("ca.crt") == plan.ca.certificate_pem);
  CHECK(node.pki("sa.pub") == *crypto::public_key_pem(plan.token_key));
  CHECK_FALSE(crypto::is_key_of(node.pki("ca.crt"), node.pki("apiserver.key")));
  CHECK(crypto::read_certificate(node.disk.read(kKubeletClientFile))->subject ==
        "O = system:nodes, CN = system:node:controlplane");
}

TEST_CASE("a certificate that does not hold is refused in the words of Go") {
  const InstalledNode node(plan_with_keys());
  const auto error = [&](const std::string& name, Duration later, std::string_view host) {
    return crypto::verification_error(node.pki(name), node.pki("ca.crt"), kInstalledAt + later, host);
  };
  for (const char* host : {"172.18.0.1", "127.0.0.1", "10.96.0.1", "localhost", "kubernetes.default.svc"})
    CHECK(error("apiserver.crt", 0s, host) == "");
  CHECK(error("apiserver.crt", 0s, "10.0.0.1") ==
        "x509: certificate is valid for 10.96.0.1, 172.18.0.1, 127.0.0.1, not 10.0.0.1");
  CHECK(error("apiserver.crt", 366 * 24h, "") ==
        "x509: certificate has expired or is not yet valid: current time 2027-01-02T00:00:00Z is after "
        "2027-01-01T00:00:00Z");
  CHECK(error("etcd/server.crt", 0s, "") == "x509: certificate signed by unknown authority");
  CHECK(error("sa.pub", 0s, "") == "x509: malformed certificate");
}

TEST_CASE("the manifests have kubeadm's layout, with or without keys, and a worker has none") {
  const InstalledNode with_keys(plan_with_keys()), without{ClusterPlan()};
  for (const char* component : kComponents)
    CHECK(with_keys.disk.read(manifest_path(component)) == without.disk.read(manifest_path(component)));
  const std::string text = without.disk.read(manifest_path("kube-apiserver"));
  CHECK(text.contains("  - command:\n    - kube-apiserver\n    - --advertise-address=172.18.0.1\n"));
  CHECK(text.contains("    image: registry.k8s.io/kube-apiserver:v1.35.0\n"));
  CHECK(without.disk.read(manifest_path("etcd"))
            .ends_with("  - hostPath:\n      path: /var/lib/etcd\n      type: DirectoryOrCreate\n"
                       "    name: etcd-data\nstatus: {}\n"));
  InstalledNode worker(plan_with_keys(), NodeProfile::Role::kWorker);
  CHECK(worker.disk.names_in("/etc/kubernetes/pki") == Words{"ca.crt"});
  CHECK_FALSE(worker.disk.has(kManifestFolder));
  CHECK(installed_version(worker.files, "kubelet") == "1.35.0-1.1");
  CHECK(installed_version(worker.files, "cri-dockerd") == "");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::kubeadm
