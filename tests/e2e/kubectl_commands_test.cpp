// Tries the commands of kubectl, each with every installed version and with both of its ways to watch, and prints
// which work: a row for each command, a column for each version.
#include <doctest/doctest.h>

#include <cstdio>
#include <filesystem>
#include <set>
#include <string_view>
#include <thread>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

struct Row {
  const char* name;
  const char* script;    // for bash; must succeed. Rows run in this order, on one cluster.
  const char* expected;  // a regular expression that the output must match
  int since = 0;         // the first minor version of kubectl that can do this
};

// Defines `seen TEXT COMMAND...`, which lets a command run until it has printed the text, and `request_certificate
// NAME`. Writes some files.
constexpr const char* kPrelude = R"(cd "$HOME"
seen() {
  local text=$1 file=$(mktemp); shift
  "$@" >"$file" 2>&1 & local pid=$!
  for i in $(seq 400); do grep -q -- "$text" "$file" && break; sleep 0.1; done
  kill $pid; cat "$file"; rm "$file"
}
request_certificate() {
  openssl req -new -newkey ed25519 -nodes -keyout key -subj "/CN=$1" -out request 2>log
  printf '%s\n' 'apiVersion: certificates.k8s.io/v1' 'kind: CertificateSigningRequest' "metadata: {name: $1}" \
    "spec: {signerName: ${2:-a.b/c}, usages: [client auth], request: $(base64 -w0 request)}" | kubectl create -f -
}
[[ -f pod.yaml ]] || {
  printf '%s\n' 'apiVersion: v1' 'kind: Pod' 'metadata: {name: one, labels: {app: one}}' \
    'spec: {containers: [{name: main, image: "nginx:1.27"}]}' >pod.yaml
  printf '%s\n' 'apiVersion: v1' 'kind: ConfigMap' 'metadata: {name: paint, labels: {set: a}}' \
    'data: {colour: teal}' >map.yaml
  sed 's/teal/red/' map.yaml >red.yaml
}
)";

const std::vector<Row> kRows = {
    {"version", "kubectl version", "Server Version: .*v1\\.35"},
    {"cluster-info", "kubectl cluster-info", "control plane.* is running at"},
    {"cluster-info dump", "kubectl cluster-info dump", "\"kind\": \"NodeList\""},
    {"api-versions", "kubectl api-versions", "apps/v1\n"},
    {"api-resources", "kubectl api-resources --namespaced=false --verbs=list -o wide", "nodes +no +v1 +false +Node"},
    {"create -f", "kubectl create -f pod.yaml -f map.yaml", "pod/one created\nconfigmap/paint created"},
    {"wait --for=condition, jsonpath",
     "kubectl wait --for=condition=Ready pod/one --timeout=60s && "
     "kubectl wait --for=jsonpath='{.status.phase}'=Running pod/one --timeout=60s",
     "pod/one condition met\npod/one condition met"},
    {"get X", "kubectl get pods", "NAME +READY +STATUS +RESTARTS +AGE\none +1/1 +Running"},
    {"get X name", "kubectl get pod one && ! kubectl get pod two && kubectl get pod two --ignore-not-found",
     "NotFound"},
    {"get -o wide", "kubectl get pods -o wide", "NODE +NOMINATED NODE +READINESS GATES"},
    {"get -o yaml, json, name, jsonpath, custom-columns",
     "kubectl get pod one -o yaml && kubectl get pods -o json && kubectl get pods -o name && "
     "kubectl get pods -o jsonpath='{.items[*].kind}' && kubectl get pods -o custom-columns=N:.metadata.name",
     "pod/one\nPodN\none\n"},
    {"get --server-print=false", "kubectl get pods --server-print=false", "NAME +AGE\none "},
    {"get -A", "kubectl get sa -A", "NAMESPACE +NAME +.*\ndefault +default "},
    {"get -l, --field-selector",
     "kubectl get pods -l 'app in (one,two)' --field-selector=status.phase!=Pending -o name", "^pod/one\n$"},
    {"get --chunk-size", "kubectl get nodes --chunk-size=1 -o name", "node/node-1\nnode/node-2\nnode/node-3\n"},
    {"get --sort-by", "kubectl get nodes --sort-by='{.metadata.uid}'", "node-"},
    {"get --show-labels, -L", "kubectl get pods --show-labels -L app", "APP +LABELS\none .*one +app=one"},
    {"get a,b and all", "kubectl get pods,cm && kubectl get all", "configmap/paint[^]*pod/one[^]*service/kubernetes"},
    {"get -w, --output-watch-events", "seen ADDED kubectl get pods -w --output-watch-events",
     "EVENT +NAME.*\nADDED +one"},
    {"get NAME -w", "seen Running kubectl get pod one -w", "one +1/1 +Running"},
    {"get --watch-only",
     "until [[ -e watched ]]; do kubectl label pod one --overwrite t=$((++n)); sleep 1; done >/dev/null & "
     "seen one kubectl get pods --watch-only; touch watched; wait",
     "one +1/1"},
    {"get --raw", "kubectl get --raw /api/v1/namespaces/default/pods/one", "\"kind\":\"Pod\""},
    {"get --subresource", "kubectl get pod one --subresource=status -o name", "pod/one"},
    {"get componentstatuses", "kubectl get componentstatuses", "NAME +STATUS"},
    {"get events", "kubectl get events", "Scheduled +pod/one"},
    {"events, -w, --for", "kubectl events && seen Scheduled kubectl events -w && kubectl events --for pod/one",
     "Scheduled +Pod/one"},
    {"describe", "kubectl describe pod/one node/node-1 svc/kubernetes ns/default",
     "Scheduled[^]*Allocated resources[^]*10\\.96"},
    {"create deployment, service, ingress, pdb",
     "kubectl create deployment web --image=nginx:1.26 --replicas=2 && kubectl create service clusterip web --tcp=80 "
     "&& "
     "kubectl create ingress web --rule='a.b/=web:80' && kubectl create pdb web --selector=app=web --min-available=1",
     "deployment.apps/web created\nservice/web created\ningress[^]*created\npoddisruptionbudget[^]*created"},
    {"create ns, sa, cm, secret, quota, priorityclass",
     "kubectl create ns team && kubectl create sa robot && kubectl create cm new --from-literal=a=b && "
     "kubectl create secret generic key --from-literal=a=b && kubectl create quota few -n team --hard=pods=3 && "
     "kubectl create priorityclass high --value=9",
     "namespace/team[^]*robot created[^]*new created[^]*key created[^]*few created[^]*high created"},
    {"create role, rolebinding, clusterrole(binding)",
     "kubectl create role r --verb=get --resource=pods && kubectl create rolebinding r --role=r --user=jane && "
     "kubectl create clusterrole r --verb=get --resource=pods && kubectl create clusterrolebinding r --clusterrole=r "
     "--user=j",
     "role[^]*created[^]*created[^]*created[^]*created"},
    {"create job, cronjob, job --from",
     "kubectl create job once --image=busybox && kubectl create cronjob often --image=busybox --schedule='@hourly' && "
     "kubectl create job now --from=cronjob/often && kubectl wait --for=condition=Complete job/once job/now "
     "--timeout=60s",
     "job.batch/now condition met"},
    {"create token", "kubectl create token default", "^ey"},
    {"create --dry-run=server", "kubectl create cm dry --dry-run=server && ! kubectl get cm dry",
     "created \\(server dry run\\)"},
    {"run, run --expose", "kubectl run two --image=nginx:1.27 --port=80 --expose",
     "service/two created\npod/two created"},
    {"run -i --rm", "kubectl run shell -i --rm --restart=Never --image=busybox -- echo hello", "hello"},
    {"expose", "kubectl expose deployment web --name=again --port=80", "service/again exposed"},
    {"apply",
     "kubectl delete -f map.yaml && kubectl apply -f map.yaml && kubectl apply -f map.yaml && kubectl apply -f "
     "red.yaml",
     "created\nconfigmap/paint unchanged\nconfigmap/paint configured"},
    {"diff", "kubectl diff -f red.yaml && ! kubectl diff -f map.yaml", "\\+ +colour: teal"},
    {"apply view-last-applied, set-last-applied",
     "kubectl apply set-last-applied -f map.yaml && kubectl apply view-last-applied cm/paint", "colour: teal"},
    {"apply --server-side, diff --server-side",
     "kubectl delete -f map.yaml && kubectl apply --server-side -f map.yaml && "
     "! kubectl apply --server-side --field-manager=other -f red.yaml && "
     "kubectl apply --server-side --field-manager=other --force-conflicts -f red.yaml && "
     "kubectl diff --server-side --field-manager=other -f red.yaml",
     "serverside-applied\n[^]*conflict with \"kubectl\""},
    {"apply --prune -l",
     "sed 's/paint/old/' map.yaml | kubectl apply -l set=a --prune -f - && kubectl apply -l set=a --prune -f map.yaml",
     "configmap/old pruned"},
    {"apply --prune --applyset",
     "export KUBECTL_APPLYSET=true; kubectl create ns set && "
     "sed 's/paint/old/' map.yaml | kubectl apply -n set --prune --applyset=set -f - && "
     "kubectl apply -n set --prune --applyset=set -f map.yaml",
     "configmap/old pruned"},
    {"replace, replace --force", "kubectl replace -f red.yaml && kubectl replace --force -f map.yaml",
     "replaced\n[^]*deleted[^]*\nconfigmap/paint replaced"},
    {"patch (3 types), patch --subresource",
     "kubectl patch cm paint -p '{\"data\":{\"a\":\"1\"}}' && kubectl patch cm paint --type=merge -p "
     "'{\"data\":{\"b\":\"1\"}}' && "
     "kubectl patch cm paint --type=json -p '[{\"op\":\"remove\",\"path\":\"/data/a\"}]' && "
     "kubectl patch deploy web --subresource=scale --type=merge -p '{\"spec\":{\"replicas\":3}}'",
     "patched\n[^]*patched\n[^]*patched\n[^]*patched\n"},
    {"edit", "KUBE_EDITOR='sed -i s/teal/blue/' kubectl edit cm paint", "configmap/paint edited"},
    {"label, annotate", "kubectl label pod one x=y && kubectl label pod one x- && kubectl annotate pod one x=y",
     "labeled\n[^]*unlabeled\n[^]*annotate"},
    {"taint", "kubectl taint node node-3 a=b:NoSchedule && kubectl taint node node-3 a-",
     "tainted\nnode/node-3 untainted"},
    {"rollout status, history", "kubectl rollout status deploy/web --timeout=60s && kubectl rollout history deploy/web",
     "rolled out\n[^]*REVISION"},
    {"set image, env, resources, sa, selector",
     "kubectl set image deploy/web nginx=nginx:1.27 && kubectl set env deploy/web A=b && "
     "kubectl set resources deploy/web --requests=cpu=10m && kubectl set sa deploy/web robot && "
     "kubectl set selector svc/again app=other",
     "image updated\n[^]*env updated\n[^]*requirements updated\n[^]*account updated\n[^]*selector updated"},
    {"rollout pause, resume, restart, undo",
     "kubectl rollout pause deploy/web && kubectl rollout resume deploy/web && kubectl rollout restart deploy/web && "
     "kubectl rollout undo deploy/web && kubectl rollout status deploy/web --timeout=60s",
     "paused\n[^]*resumed\n[^]*restarted\n[^]*rolled back\n[^]*successfully rolled out"},
    {"rollout of StatefulSets and DaemonSets",
     R"(for kind in StatefulSet DaemonSet; do
          printf '#\n%s' "{apiVersion: apps/v1, kind: $kind, metadata: {name: set},
            spec: {selector: {matchLabels: {a: $kind}},
            template: {metadata: {labels: {a: $kind}}, spec: {containers: [{name: c, image: nginx}]}}}}" |
            kubectl create -f - || exit
          for verb in status restart status undo status history; do kubectl rollout $verb $kind/set || exit; done
        done; kubectl get all -o name && kubectl delete sts,ds set)",
     "(restarted\n[^]*rolled back\n[^]*CAUSE\n2 .*\n3 [^]*){2}daemonset.apps/set\n[^]*statefulset.apps/set\n"},
    {"scale, scale --current-replicas",
     "kubectl scale deploy/web --replicas=2 && kubectl scale deploy/web --current-replicas=2 --replicas=1 && "
     "! kubectl scale deploy/web --current-replicas=5 --replicas=1",
     "scaled\n[^]*scaled\n[^]*Expected replicas to be 5"},
    {"autoscale", "kubectl autoscale deploy web --max=5 --cpu-percent=80 && kubectl get hpa && kubectl delete hpa web",
     "autoscaled[^]*Deployment/web +cpu: \\S+/80% +1 +5"},
    {"cordon, uncordon", "kubectl cordon node-1 && kubectl uncordon node-1", "cordoned\nnode/node-1 uncordoned"},
    {"drain",
     "kubectl delete pdb web && kubectl drain node-2 --ignore-daemonsets --force --timeout=60s && kubectl uncordon "
     "node-2",
     "node/node-2 drained"},
    {"logs, logs deploy/x, logs -l, logs -f",
     // The drain may have replaced the pod of web. `says` runs until its first line has been followed.
     "set -o pipefail; kubectl run says --image=busybox:1.36 --restart=Never -- "
     "sh -c 'echo hello; until [ -e /tmp/go ]; do sleep 1; done; echo bye' && "
     "kubectl rollout status deploy/web --timeout=60s >/dev/null && "
     "kubectl logs deploy/web >/dev/null && kubectl logs -l app=web >/dev/null && "
     "kubectl wait --for=jsonpath='{.status.phase}'=Running pod/says --timeout=30s >/dev/null && "
     "kubectl logs -f says | { read -r line; echo $line; kubectl exec says -- touch /tmp/go; cat; }",
     "hello\nbye\n"},
    {"exec (containers_test.cpp has more)", "kubectl exec deploy/web -- echo hello", "hello"},
    {"port-forward", "seen Forwarding kubectl port-forward deploy/web :80", "Forwarding from 127"},
    {"debug POD", "kubectl run sick --image=nginx && kubectl debug sick --image=busybox", "debugger-"},
    {"debug --copy-to, debug node/",
     "kubectl run copied --image=nginx && kubectl debug copied --copy-to=copy --image=busybox && "
     "kubectl debug node/node-1 --image=busybox && kubectl get pods -o name",
     "pod/copy\n[^]*pod/node-debugger-node-1-"},
    {"top",
     "kubectl run busy --image=nginx --annotations=kubeloop.dev/cpu=250m --annotations=kubeloop.dev/memory=64Mi && "
     "kubectl wait --for=condition=Ready pod/busy --timeout=60s && kubectl top nodes && "
     "kubectl top pods -A --sort-by=cpu && kubectl top pods -l run=busy --containers",
     "node-1 +\\d+m +\\d+% +\\d+Mi[^]*\\(bytes\\) *\n\\S+ +busy +250m[^]*\nbusy +busy +250m +64Mi"},
    {"auth can-i, --list", "kubectl auth can-i create pods && kubectl auth can-i --list", "^yes\n[^]*Verbs"},
    {"auth whoami", "kubectl auth whoami", "Username", 28},
    {"auth reconcile", "kubectl get clusterrole r -o yaml | kubectl auth reconcile -f -", "reconciled"},
    {"certificate approve, deny",
     "request_certificate jane && request_certificate joe && "
     "kubectl certificate approve jane && kubectl certificate deny joe && kubectl get csr",
     "jane .* Approved\njoe .* Denied\n"},
    {"an issued certificate and a token Secret",
     "request_certificate ann kubernetes.io/kube-apiserver-client && kubectl certificate approve ann && "
     "field() { until kubectl get $1 -o jsonpath={$2} | base64 -d | grep .; do sleep 0.1; done; } && "
     "field csr/ann .status.certificate >crt && "
     "printf -- '---\\n{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {name: t, "
     "annotations: {kubernetes.io/service-account.name: default}}}' | kubectl create -f - && "
     "kubectl config set-credentials ann --client-certificate=crt --client-key=key && "
     "kubectl config set-credentials t --token=$(field secret/t .data.token) && "
     "for user in ann t; do echo '{}' | "
     "kubectl --user=$user create --raw /apis/authentication.k8s.io/v1/selfsubjectreviews -f -; done",
     "\"username\":\"ann\"[^]*system:serviceaccount:default:default"},
    {"explain", "kubectl explain deployment.spec.strategy && kubectl explain pod --recursive", "rollingUpdate\t<"},
    {"proxy", "seen Starting kubectl proxy --port=0", "Starting to serve on 127.0.0.1"},
    {"config, kustomize, create --dry-run=client",
     "kubectl config view && kubectl create cm c --dry-run=client -o yaml && "
     "mkdir -p k && cp map.yaml k && echo 'resources: [map.yaml]' >k/kustomization.yaml && kubectl kustomize k",
     "kind: ConfigMap\n"},
    {"--as, --as-group", "kubectl auth can-i get pods --as=jane --as-group=readers", "(yes|no)\n"},
    {"wait --for=create", "kubectl wait --for=create cm/paint --timeout=10s", "condition met", 31},
    {"delete, --wait=false, --now, --force",
     "kubectl run three --image=nginx && kubectl delete svc two && kubectl delete pod three --wait=false && "
     "kubectl delete pod copied --now && kubectl delete pod copy --force --grace-period=0",
     "service \"two\" deleted[^]*pod \"three\" deleted[^]*pod \"copied\" deleted[^]*pod \"copy\" force deleted"},
    {"wait --for=delete", "kubectl wait --for=delete pod/copy pod/three --timeout=60s", ""},
    {"delete --cascade",
     "kubectl delete job now --cascade=foreground && kubectl delete deploy web --cascade=orphan && kubectl get rs -o "
     "name",
     "replicaset.apps/web-"},
    {"delete -l, --all, --ignore-not-found, --raw",
     "kubectl delete rs -l app=web && kubectl delete jobs --all && kubectl delete pod nobody --ignore-not-found && "
     "kubectl delete --raw /api/v1/namespaces/default/configmaps/new",
     "replicaset[^]*deleted"},
    {"delete ns", "kubectl delete ns team && ! kubectl get ns team", "namespace \"team\" deleted"},
    {"an application: apply, upgrade, undo, delete", "\"$SHOP\"/life", "nothing is left"},
};

// With the newest kubectl, other suites try the same, and no later row needs these. Only a thorough run has them.
const std::set<std::string_view> kRowsOfOtherSuites = {
    // kubectl_test.cpp
    "version", "get X", "get X name", "get -o wide", "get -A", "get --show-labels, -L", "get events", "label, annotate",
    "taint", "cordon, uncordon",
    // containers_test.cpp
    "run -i --rm", "exec (containers_test.cpp has more)", "port-forward", "debug POD",
    // kubectl_writing_test.py
    "apply view-last-applied, set-last-applied", "edit", "rollout pause, resume, restart, undo",
    "rollout of StatefulSets and DaemonSets", "config, kustomize, create --dry-run=client"};

// One column of the matrix: a version of kubectl, with a cluster of its own.
struct Column {
  Kubectl kubectl;
  bool is_watch_list = false;
  std::vector<std::string> cells;
  std::string failures;
};

void fill(Column& column) {
  const RunningCluster cluster({"--store", "memory"});
  const std::string folder = cluster.home.file("bin");
  std::filesystem::create_directories(folder);
  std::filesystem::create_symlink(column.kubectl.path, folder + "/kubectl");
  auto environment = cluster.home.environment();
  environment["KUBECONFIG"] = cluster.home.file("config");
  environment["SHOP"] = source_folder() + "/tests/e2e/shop";
  environment["PATH"] = folder + ":" + std::getenv("PATH");
  if (column.is_watch_list) environment["KUBE_FEATURE_WatchListClient"] = "true";
  for (const Row& row : kRows) {
    if (row.since > column.kubectl.minor || (!is_thorough() && kRowsOfOtherSuites.contains(row.name))) {
      column.cells.emplace_back("-");
      continue;
    }
    const auto result = run_command({"bash", "-c", std::string(kPrelude) + row.script}, environment, "", 150);
    const bool is_right = result.code == 0 && contains(result.all(), row.expected);
    column.cells.emplace_back(is_right ? "ok" : "FAILED");
    if (is_right) continue;
    column.failures += column.kubectl.version + (column.is_watch_list ? " with watch-list" : "") + ": " + row.name +
                       " (exit code " + std::to_string(result.code) + ")\n" + result.all() + "\n";
  }
}

TEST_CASE("the commands of kubectl work in every installed version") {
  std::vector<Column> columns;
  for (const auto& kubectl : find_kubectls()) {
    for (const bool is_watch_list : {false, true}) columns.push_back({kubectl, is_watch_list, {}, ""});
  }
  if (columns.empty()) {
    skip_test(kNoRecentKubectl);
    return;
  }
  // The newest version, which watches in the new way, stands for all, except in a thorough run.
  if (!is_thorough()) columns.erase(columns.begin(), columns.end() - 1);
  for (std::size_t i = 0; i < columns.size(); i += 2) {
    std::thread other;
    if (i + 1 < columns.size()) other = std::thread([&, i] { fill(columns[i + 1]); });
    fill(columns[i]);
    if (other.joinable()) other.join();
  }
  std::printf("%-52s", "(w: with watch-list)");
  for (const auto& column : columns) std::printf(" 1.%d%s", column.kubectl.minor, column.is_watch_list ? "w" : " ");
  for (std::size_t i = 0; i < kRows.size(); ++i) {
    std::printf("\n%-52s", kRows[i].name);
    for (const auto& column : columns) std::printf(" %-5s", column.cells[i].c_str());
  }
  std::printf("\n");
  for (const auto& column : columns) CHECK_MESSAGE(column.failures.empty(), column.failures);
}

}  // namespace
}  // namespace kubeloop::tests
