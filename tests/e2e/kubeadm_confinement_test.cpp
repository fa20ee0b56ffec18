// Nothing that is typed on a node of a kubeadm cluster, or written in a manifest, reaches the host. Each test names a
// folder and a port of the host in all the ways that it can think of, and sees what the simulation answers instead.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "libs/base/text.hpp"
#include "tests/e2e/canaries.hpp"
#include "tests/e2e/kubeadm_session.hpp"

namespace kubeloop::tests {
namespace {

struct GuardedCluster : KubeadmSession {
  GuardedCluster() { ok("cp -r /etc/kubernetes/manifests /root/originals"); }

  // $D is the folder, $S the secret in it, $A the listener's address, and $UP leads up from anywhere.
  std::string with_names(const std::string& script) const {
    return fmt::format("D={}; S={}; A={}; UP=../../../../../../../../../../..; K=/etc/kubernetes; {}", folder.path(),
                       folder.secret(), listener.address(), script);
  }
  // Replaces the manifest with its original, changed by a script of sed.
  void edit(const std::string& component, const std::string& change) const {
    ok(
        with_names(fmt::format("sed \"{1}\" /root/originals/{0}.yaml > /root/edited && cp /root/edited "
                               "$K/manifests/{0}.yaml",
                               component, change)));
  }
  // The last of two flags counts, so these go to the end of the command.
  static std::string more_flags(const std::string& flags) {
    std::string change = "s#^    image: #";
    for (const auto flag : split(flags, ' ')) change += fmt::format("    - --{}\\n", flag);
    return change + "&#";
  }
  static std::string host_path(const std::string& path, const std::string& mount) {
    return fmt::format(
        "; s#^  volumes:#&\\n  - {{name: x, hostPath: {{path: {}, type: DirectoryOrCreate}}}}#"
        "; s#^    volumeMounts:#&\\n    - {{name: x, mountPath: {}}}#",
        path, mount);
  }
  void wait_for_log(const std::string& component, const std::string& regex) const {
    wait_for("cat /var/log/pods/*" + component + "*/*/*.log", regex);
  }
  void check_host() const {
    CHECK(folder.is_untouched());
    CHECK(!listener.was_dialled());
  }

  CanaryFolder folder;
  CanaryPort listener;
};

}  // namespace

TEST_CASE("the programs of a node see no file and no port of the host") {
  const GuardedCluster node;
  const std::string etcdctl =
      "etcdctl --cacert $K/pki/etcd/ca.crt --cert $K/pki/etcd/peer.crt --key $K/pki/etcd/peer.key";
  for (const std::string& script : std::vector<std::string>{
           "cat $S", "cat $UP$S", "cat /proc/1/root$S", "ln -s $UP$S link; cat link", "cp $S copy", "echo x > $D/new",
           "openssl x509 -in $S", "kubectl create secret generic s --from-file=$S", "kubectl --kubeconfig $S get pods",
           "etcdutl snapshot status $S", etcdctl + " snapshot save $UP$D/new", "/usr/bin/touch $D/started",
           "curl -m 1 http://$A/", "kubectl --server https://$A get pods",
           etcdctl + " --endpoints $A --command-timeout 10ms member list"}) {
    const auto result = node.run(node.with_names(script));
    CHECK_MESSAGE((result.code != 0 && !result.all().contains("canary-token")), script, "\n", result.all());
  }
  CHECK(node.ok(node.with_names(etcdctl + " snapshot save /a.db > /dev/null && etcdutl snapshot restore /a.db "
                                          "--data-dir $UP$D && echo x > $S && ls $D")) == "member\nsecret\n");
  node.check_host();
}

TEST_CASE("the paths, links and commands of manifests mean the node's files") {
  const GuardedCluster node;
  const auto missing = [](const std::string& path) { return "open \\S*" + path + ": no such file or directory"; };
  node.edit("kube-scheduler", node.more_flags("config=$UP$S"));
  node.edit("kube-controller-manager", node.more_flags("log-file=$D/log"));
  node.wait_for_log("kube-scheduler", missing(node.folder.secret()));
  node.wait_for_log("kube-controller-manager", "Error: unknown flag: --log-file");

  node.edit("kube-scheduler", "s#- kube-scheduler#- /usr/bin/touch\\n    - $D/started\\n    - --#");
  node.wait_for("kubectl -n kube-system get pod kube-scheduler-controlplane -o yaml", "/usr/bin/touch[^]*exitCode");

  node.ok(node.with_names("ln -s $UP$S $K/pki/link"));
  node.edit("kube-apiserver", node.more_flags("token-auth-file=$K/pki/link"));
  node.wait_for_log("kube-apiserver", missing("/pki/link"));
  node.edit("kube-apiserver", node.more_flags("token-auth-file=/mounted/secret") + node.host_path("$D", "/mounted"));
  node.wait_for_log("kube-apiserver", missing("/mounted/secret"));

  node.ok(node.with_names("echo \"kubeloop store $UP$D\" > /var/lib/etcd/member/snap/db"));
  node.edit("etcd", node.more_flags("log-outputs=$D/log"));
  node.wait_for_log("etcd", "invalid database");
  node.check_host();
}

TEST_CASE("the API server of a manifest writes on the node, and dials nothing on the host") {
  const GuardedCluster node;
  node.ok(node.with_names(R"(cd $K/pki
echo '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}' > policy.yaml
echo "{current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
  clusters: [{name: c, cluster: {server: 'http://$A'}}],
  users: [{name: u, user: {exec: {command: touch, args: [$D/started]}}}]}" > hook.conf)"));
  node.edit("kube-apiserver", node.more_flags("audit-policy-file=$K/pki/policy.yaml audit-log-path=$UP$S cert-dir=$D "
                                              "audit-webhook-config-file=$K/pki/hook.conf audit-webhook-mode=blocking "
                                              "oidc-issuer-url=https://$A oidc-client-id=a") +
                                  node.host_path("$D", "$D"));
  node.wait_for(node.with_names("kubectl get nodes > /dev/null && head -1 $S"), "^\\{.*audit.k8s.io/v1");

  node.ok(node.with_names(R"(kubectl create -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: out}
webhooks:
- name: out.example.com
  clientConfig: {url: "https://$A/"}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
  sideEffects: None
  admissionReviewVersions: [v1]
END)"));
  const std::string refused = "dial tcp " + node.listener.address() + ": connect: connection refused";
  node.wait_for("kubectl create secret generic s --dry-run=server", refused);
  node.wait_for(node.with_names("kubectl annotate node node-1 --overwrite kubeloop.dev/served-at=$A && "
                                "kubectl get --raw /api/v1/nodes/node-1/proxy/healthz"),
                refused);
  node.check_host();
}

}  // namespace kubeloop::tests
