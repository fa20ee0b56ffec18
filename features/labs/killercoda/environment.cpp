// The table of Killercoda's images, and the shell code around a scenario's scripts.
#include "features/labs/killercoda/environment.hpp"

#include <fmt/format.h>

#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::lab::killercoda {
namespace {

using kubelet_sim::in_single_quotes;

constexpr std::string_view kSetupHead = R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: setup}
spec:
  cluster: {nodes: 0}
  steps:
  - wait: {objects: storageclasses, count: 1, within: 1m}
  - delete: {objects: storageclasses}
  - apply:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: local-path, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
)";
constexpr std::string_view kSetupOfTwo = R"(  - node: {start: node01}
  - wait: {object: node/node01, condition: Ready, within: 2m}
)";
constexpr std::string_view kSetupOfOne = R"(  - patch: {object: node/controlplane, with: {spec: {taints: null}}}
)";

constexpr std::string_view kLogFunctions = R"(logs=/var/log/killercoda
mkdir -p $logs
text_of() { sed -e $'s/\e\\[[0-9;?]*[A-Za-z]//g' $logs/$1.log; }
last_line_of() { text_of $1 | grep . | tail -n 1; }
)";

// Output goes into files, because what a script leaves running would keep a pipe open.
constexpr std::string_view kEntryFunctions = R"sh(start() { # LOG SCRIPT
  { kubeloop-strict <<< "$2"; echo $? > $logs/$1.code; } > $logs/$1.log 2>&1 &
}
finish() { # LOG FILE
  while [ ! -s $logs/$1.code ] && ((SECONDS < limit)); do sleep 0.2; done
  case $(cat $logs/$1.code 2> /dev/null) in
    0) ;;
    '') echo "$2 is still running; its output is in $logs/$1.log" >&2 ;;
    125) last_line_of $1; exit 1 ;;
    *) echo "$2 has exited with code $(cat $logs/$1.code): $(last_line_of $1)" >&2 ;;
  esac
}
)sh";

constexpr std::string_view kVerifyEnd = R"(code=$?
((code == 0)) && exit 0
((code != 125)) && text_of verify | grep -m 1 -e FAIL -e ❌ -e ✗ || last_line_of verify
exit $code
)";

struct KillercodaImage {
  std::string_view pattern;  // of its name, without the tag
  int cluster_nodes;
};
// Killercoda itself runs kubeadm for the k3s images, and Ubuntu for Katacoda's images of languages.
constexpr KillercodaImage kKillercodaImages[] = {{"kubernetes-kubeadm*-2nodes*", 2},
                                                 {"kubernetes-kubeadm*-1node*", 1},
                                                 {"kubernetes-k3s*-2nodes*", 2},
                                                 {"kubernetes-k3s*-1node*", 1},
                                                 {"kubernetes-cluster", 2},
                                                 {"kubernetes-cluster-running", 2},
                                                 {"ubuntu*", 0},
                                                 {"bash*", 0},
                                                 {"git", 0},
                                                 {"python", 0},
                                                 {"go", 0},
                                                 {"golang", 0}};

}  // namespace

std::optional<Backend> find_backend(const std::string& image) {
  for (const auto& [pattern, cluster_nodes] : kKillercodaImages) {
    if (!kubelet_sim::matches_pattern(pattern, image.substr(0, image.find(':')))) continue;
    if (cluster_nodes > 0) return Backend{.has_second_node = cluster_nodes == 2};
    return Backend{.has_cluster = false,
                   .difference = "the scenario is made for a plain Ubuntu, and runs on a simulated Kubernetes node"};
  }
  return std::nullopt;
}

std::map<std::string, WorkFile> host_files(const std::string& node) {
  return {{"/etc/killercoda/", {}}, {"/etc/killercoda/host", {"http://" + node + ":PORT\n"}}};
}

std::string setup_for(const Backend& backend) {
  return fmt::format("{}{}", kSetupHead, backend.has_second_node ? kSetupOfTwo : kSetupOfOne);
}

std::map<std::string, WorkFile> ssh_key_files() {
  const WorkFile key{"A placeholder: in the simulation, root reaches every node without a key.\n"};
  return {{"/root/.ssh/", {}}, {"/root/.ssh/id_rsa", key}, {"/root/.ssh/id_rsa.pub", key}};
}

std::string manifest_adjustment() {
  return R"(sed -i 's/cpu: 250m/cpu: 50m/' /etc/kubernetes/manifests/kube-apiserver.yaml
until kubectl -n kube-system get pod kube-apiserver-controlplane -o yaml 2>&1 | grep -q 'cpu: 50m'; do sleep 0.5; done
)";
}

std::string entry_script(const Part& part, const std::string& name, const std::set<std::string>& dispensable) {
  std::string starts, ends;
  for (const auto& program : dispensable) starts += fmt::format("{0}() {{ return 127; }}; export -f {0}\n", program);
  for (const auto& [role, file] : {std::pair("background", &part.background), {"foreground", &part.foreground}}) {
    if (file->path.empty()) continue;
    starts += fmt::format("start {}-{} {}\n", name, role, in_single_quotes(file->text));
    ends += fmt::format("finish {}-{} {}\n", name, role, in_single_quotes(file->path));
  }
  if (!part.foreground.path.empty()) ends += fmt::format("text_of {}-foreground | tail -n 40\n", name);
  return fmt::format("{}{}limit={}\nrm -f $logs/{}-*.code\n{}{}", kLogFunctions, kEntryFunctions,
                     kEntryWait / std::chrono::seconds(1), name, starts, ends);
}

std::string verify_script(const NamedFile& verify) {
  return fmt::format("{}kubeloop-strict > $logs/verify.log 2>&1 <<< {}\n{}", kLogFunctions,
                     in_single_quotes(verify.text), kVerifyEnd);
}

}  // namespace kubeloop::lab::killercoda
