// An administrator's work on a real cluster, with real kubectl: a new user from key to kubeconfig, the audit log of
// that, and the encryption of Secrets from the first key to none.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

struct AdministratorShell {
  // The output of the script must match the regular expression.
  void expect(const std::string& script, const std::string& pattern) const {
    auto environment = cluster.home.environment();
    environment["PATH"] = program_folder() + ":" + std::getenv("PATH");
    environment["KUBECONFIG"] = cluster.home.file("config");
    environment["KUBECTL"] = kubectl;
    const std::string start = R"(cd; exec 2>&1; kubectl() { "$KUBECTL" "$@"; }; )" + prelude + "\n";
    const std::string output = run_command({"bash", "-c", start + script}, environment, "", 200).all();
    CHECK_MESSAGE(contains(output, pattern), kubectl, ": ", script, "\n", output);
  }

  RunningCluster cluster;
  std::string kubectl{}, prelude{};
};

void onboard_user(const AdministratorShell& shell, int minor) {
  shell.expect(R"sh(
    openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $U.key -subj /CN=$U/O=dev -out $U.csr
    echo "kind: CertificateSigningRequest
apiVersion: certificates.k8s.io/v1
metadata: {name: $U}
spec: {request: $(base64 -w0 $U.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}" |
      kubectl create -f - && kubectl certificate approve $U || exit
    until [ -s $U.crt ]; do kubectl get csr $U -o jsonpath='{.status.certificate}' | base64 -d > $U.crt; done
    kubectl config set-credentials $U --client-key $U.key --client-certificate $U.crt --embed-certs)sh",
               "approved\nUser");
  if (minor >= 28) {  // older versions ask for a beta API that Kubernetes no longer serves
    shell.expect("kubectl --user $U auth whoami", R"(Username +jane\d+\nGroups +\[dev system:authenticated\])");
  }
  shell.expect(R"(echo "kind: List
apiVersion: v1
items:
- {apiVersion: $RBAC/v1, kind: Role, metadata: {name: $U, namespace: default},
   rules: [{apiGroups: [''], resources: [pods], verbs: [list]}]}
- {apiVersion: $RBAC/v1, kind: RoleBinding, metadata: {name: $U, namespace: default},
   subjects: [{kind: User, name: $U}], roleRef: {apiGroup: $RBAC, kind: Role, name: $U}}" > rights.yaml
    kubectl auth reconcile -f rights.yaml
    kubectl --user $U auth can-i --list)",
               R"(reconciled[^]*\npods +\[\] +\[\] +\[list\])");
  shell.expect("kubectl --user $U delete pod web", R"(Forbidden.*User "jane\d+" cannot delete resource "pods")");
  shell.expect("kubeloop why $U delete pods | tee why", "^no: [^]*lacks the verb delete");
  shell.expect(R"sh(eval "$(grep 'kubectl create' why)"; kubectl auth can-i delete pods --as $U
    kubectl --user $U delete pod web)sh",
               "\nyes\n.*NotFound");
  shell.expect("grep $U audit.log", R"("code":403.*decision":"forbid".*\n.*"code":404.*allowed by RoleBinding)");
}

TEST_CASE("with every kubectl: a user gets a certificate and rights, is refused, sees why, and is helped") {
  const TemporaryFolder folder;
  write_text(folder.path() + "/policy",
             "{apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [RequestReceived], "
             "rules: [{level: Metadata, verbs: [delete]}]}");
  AdministratorShell shell{
      RunningCluster({"--nodes=1", "--apiserver-flag", "audit-policy-file=" + folder.path() + "/policy",
                      "--apiserver-flag", "audit-log-path=" + folder.path() + "/audit.log"})};
  REQUIRE_MESSAGE(shell.cluster.up.code == 0, shell.cluster.up.all());
  int number = 0;
  auto kubectls = sample_kubectls();
  if (kubectls.empty()) skip_test(kNoRecentKubectl);
  // The oldest version sends JSON and the newest protobuf. They stand for all, except in a thorough run.
  for (const auto& kubectl : kubectls) {
    shell.kubectl = kubectl.path;
    shell.prelude = fmt::format("cd {}; U=jane{} RBAC=rbac.authorization.k8s.io", folder.path(), ++number);
    onboard_user(shell, kubectl.minor);
  }
  MESSAGE("tried with ", number, " versions of kubectl");
}

TEST_CASE("Secrets are encrypted, get a new key and are decrypted again; a missing key loses nothing") {
  const auto kubectls = find_kubectls();
  if (kubectls.empty()) {
    skip_test(kNoRecentKubectl);
    return;
  }
  const AdministratorShell shell{
      RunningCluster({"--nodes=0", "--without=scheduler", "--without=controller-manager", "--without=kubelet-sim"}),
      kubectls.back().path, R"sh(
    key() { echo "{$1: {keys: [{name: $2, secret: $(printf %032d $3 | base64)}]}}"; }
    OLD=$(key aescbc old 1) NEW=$(key aesgcm new 2) PLAIN='{identity: {}}' DATA=state/kubeloop/data
    use() {
      echo "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
             resources: [{resources: ['${2:-secrets}'], providers: [$1]}]}" > keys.yaml
      kubeloop up --apiserver-flag encryption-provider-config=keys.yaml > up.log 2>&1 || cat up.log
    }
    rewrite() { kubectl get secrets -A -o json | kubectl replace -f - > /dev/null; }
    on_disk() { cat $DATA/kubeloop.db* | grep -aoE 'c2VzYW1l|my-label|k8s:enc:aes...:v1:...:' | sort -u | xargs; }
    value() { kubectl get secrets -l my-label -o jsonpath='{..data.k}'; })sh"};
  REQUIRE_MESSAGE(shell.cluster.up.code == 0, shell.cluster.up.all());
  CHECK(shell.cluster.up.all().contains("Waiting for the control plane"));
  shell.expect("kubectl create secret generic a --from-literal k=sesame; kubectl label secret a my-label=1; on_disk",
               "\nc2VzYW1l my-label\n$");
  shell.expect("use '{aesgcm: {keys: [{name: a, secret: YQ==}]}}'", "keys.yaml:2: the secret must be 16, 24 or 32");
  shell.expect(R"(use "$OLD"; value)", "must list the provider identity[^]*previous flags.\nc2VzYW1l$");
  shell.expect(R"(use "$OLD, $PLAIN"; rewrite; use "$OLD"; on_disk; value)", "^k8s:enc:aescbc:v1:old:\nc2VzYW1l$");
  shell.expect(R"sh(use "$NEW, $(key aescbc old 3), $PLAIN")sh", R"(default/a is encrypted with the aescbc key "old")");
  shell.expect(R"(printf XXXX | dd of=$DATA/kubeloop.db conv=notrunc; kubeloop repair --data-dir $DATA; ls $DATA)",
               "damaged-1");
  shell.expect(R"(use "$NEW, $OLD"; rewrite; on_disk)", "^k8s:enc:aescbc:v1:old: k8s:enc:aesgcm:v1:new:\n$");
  shell.expect(R"(use "$NEW"; on_disk; kubeloop up --apiserver-flag encryption-provider-config=)",
               R"(^k8s:enc:aesgcm:v1:new:\n[^]*encrypted with the aesgcm key "new")");
  shell.expect(R"(use "$PLAIN, $NEW" '*.'; rewrite; kubeloop up --apiserver-flag encryption-provider-config=
    on_disk; value)",
               "Ready[^]*\nc2VzYW1l my-label\nc2VzYW1l$");
}

}  // namespace
}  // namespace kubeloop::tests
