// Completes the arguments of programs: their verbs, units and nodes. kubectl is asked itself.
#include <algorithm>

#include "features/toolbox/kubectl/completion.hpp"
#include "features/toolbox/programs/programs.hpp"
#include "kubelet-sim/programs/clients/clients.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/prompt.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kDockerVerbs =
    "build container create exec export history image images inspect kill load login logs ps pull push rm rmi run "
    "save start stop tag";

// What may follow these words.
constexpr std::pair<std::string_view, std::string_view> kNextWords[] = {
    {"systemctl",
     "cat daemon-reload disable enable is-active is-enabled is-failed list-unit-files list-units mask restart show "
     "start status stop unmask"},
    {"crictl", "exec images info inspect inspecti inspectp logs pods ps pull rm stats stop version"},
    {"kubeadm", "certs config init join reset token upgrade version"},
    {"kubeadm certs", "check-expiration renew"},
    {"kubeadm certs renew",
     "admin.conf all apiserver apiserver-etcd-client apiserver-kubelet-client controller-manager.conf "
     "etcd-healthcheck-client etcd-peer etcd-server front-proxy-client scheduler.conf super-admin.conf"},
    {"kubeadm token", "create delete generate list"},
    {"kubeadm upgrade", "apply node plan"},
    {"etcdctl", "endpoint get member snapshot version"},
    {"etcdctl snapshot", "restore save status"},
    {"etcdutl", "snapshot version"},
    {"etcdutl snapshot", "restore status"},
    {"helm",
     "create dependency get history install lint list package pull repo rollback search show status template "
     "uninstall upgrade version"},
    {"helm get", "all hooks manifest metadata notes values"},
    {"helm repo", "add index list remove update"},
    {"helm search", "repo"},
    {"helm show", "all chart crds readme values"},
    {"docker", kDockerVerbs},
    {"podman", kDockerVerbs},
    {"bom", "document generate"},
    {"bom document", "outline query"},
    {"kube-bench", "run"},
    {"trivy", "image sbom"},
    {"apt", "install list remove update"},
    {"apt-get", "install remove update"},
    {"apt-cache", "madison policy"},
    {"apt-mark", "hold showhold unhold"},
    {"ip", "address link route"}};

Words unit_names(Shell& shell) {
  Words names;
  for (const char* folder : {"/etc/systemd/system", "/usr/lib/systemd/system"}) {
    for (const auto& name : shell.names_in(folder)) {
      if (name.ends_with(".service")) names.push_back(name.substr(0, name.rfind('.')));
    }
  }
  return names;
}

Words node_names(Shell& shell) {
  Words names;
  if (const auto* network = cluster_network(shell)) {
    for (const auto& node : network->cluster().nodes.all()) names.push_back(node.second->metadata.name);
  }
  return names;
}

Words ask_kubectl_for_words(Shell& shell, Words words) {
  for (auto& word : words) {
    if (word.starts_with('$') && &word != &words.back()) word = shell.variable(trim(word, "${}"));  // -n $NAMESPACE
  }
  words[0] = "__complete";
  words.insert(words.begin(), "kubectl");
  const auto child = shell.fork([words](Shell& own) { return own.exec(words); });
  Pipe pipe;
  child->streams = {std::make_shared<Stream>(), std::move(pipe.writer), std::make_shared<Stream>()};
  Words found;
  add_words(found, shell.read_all(*pipe.reader), '\n');
  if (found.empty()) return {};
  const auto directive = static_cast<kubectl::CompletionDirective>(whole_number(found.back().substr(1)));
  found.back().clear();
  if (directive == kubectl::CompletionDirective::kNoPaths) return found;
  Words paths = path_names(shell, words.back().substr(words.back().rfind('=') + 1));
  if (directive == kubectl::CompletionDirective::kAlsoPaths) {
    paths.insert(paths.end(), found.begin(), found.end());
    return paths;
  }
  std::erase_if(paths, [&](const std::string& path) {
    return !path.ends_with('/') && std::ranges::count(found, path.substr(path.rfind('.') + 1)) == 0;
  });
  return paths;
}

}  // namespace

Words words_of_program(Shell& shell, const Words& words) {
  const std::string program(base_name(words[0]));
  if (program == "kubectl" || program == "k") return ask_kubectl_for_words(shell, words);
  if (program == "man" || program == "help") return shell.names_in("/usr/bin");
  if (program == "ssh" && words.size() == 2) return node_names(shell);
  if (program == "journalctl" && words[words.size() - 2].ends_with('u')) return unit_names(shell);
  std::string verbs = program;
  for (std::size_t i = 1; i + 1 < words.size(); ++i) verbs += words[i].starts_with('-') ? "" : " " + words[i];
  Words found;
  for (const auto& [before, next] : kNextWords) {
    if (before == verbs) add_words(found, next, ' ');
  }
  return found.empty() && (program == "systemctl" || program == "service") ? unit_names(shell) : found;
}

}  // namespace kubeloop::kubelet_sim
