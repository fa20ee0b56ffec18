// Finds the words that may follow what was typed: programs, paths, the verbs of some programs, units and nodes. kubectl
// is asked itself.
#include <algorithm>

#include "kubelet-sim/programs/clients/clients.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/prompt.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// What may follow these words.
constexpr std::pair<std::string_view, std::string_view> kNextWords[] = {
    {"systemctl",
     "cat daemon-reload disable enable is-active is-enabled is-failed list-unit-files list-units mask restart show "
     "start status stop unmask"},
    {"crictl", "exec images info inspect logs pods ps rm stop version"},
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
    {"apt", "install list remove update"},
    {"apt-get", "install remove update"},
    {"apt-cache", "madison policy"},
    {"apt-mark", "hold showhold unhold"},
    {"ip", "address link route"}};

constexpr std::string_view kCompletedBuiltins = "alias cd exit export history source type unalias unset";

void add_words(Words& words, std::string_view text, char separator) {
  for (auto word : split(text, separator)) {
    if (!word.empty()) words.emplace_back(word);
  }
}

// The words of the last command, without wrappers such as sudo. The last one is being typed, and may be empty.
Words words_being_typed(const std::string& text) {
  Words words(1);
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\\' && at + 1 < text.size()) {
      words.back() += text[++at];
    } else if (std::string_view(";|&(`").contains(c)) {
      words.assign(1, "");
    } else if (c == '<' || c == '>') {
      words = {"cat", ""};  // a path follows
    } else if (c != ' ' && c != '\'' && c != '"') {
      words.back() += c;
    } else if (c == ' ' && !words.back().empty()) {
      words.emplace_back();
    }
  }
  const auto is_wrapper = [](const std::string& word) {
    return word == "sudo" || word == "watch" || word == "time" || word == "which" || word == "whereis" ||
           word.starts_with('-') || word.contains('=');
  };
  words.erase(words.begin(), std::find_if_not(words.begin(), words.end() - 1, is_wrapper));
  return words;
}

Words program_names(Shell& shell) {
  Words names;
  add_words(names, kCompletedBuiltins, ' ');
  const std::string search = shell.variable("PATH").substr(0, kMaxPathBytes);
  for (auto folder : split(search, ':')) {
    for (auto& name : shell.names_in(folder)) names.push_back(std::move(name));
  }
  for (const auto& function : shell.scope().functions) names.push_back(function.first);
  return names;
}

Words path_names(Shell& shell, const std::string& word, bool has_only_folders) {
  const std::string typed = word.substr(0, word.rfind('/') + 1);
  const std::string folder = typed.starts_with("~/") ? shell.variable("HOME") + typed.substr(1) : typed;
  Words paths;
  for (const auto& name : shell.names_in(folder.empty() ? "." : folder)) {
    shell.take_step();
    if (name.starts_with('.') && !word.substr(typed.size()).starts_with('.')) continue;
    const auto file = shell.find_file(folder + name);
    const bool is_folder = file && file->is_folder();
    if (is_folder || !has_only_folders) paths.push_back(typed + name + (is_folder ? "/" : ""));
  }
  return paths;
}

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
  words[0] = "__complete";
  words.insert(words.begin(), "kubectl");
  const auto child = shell.fork([words](Shell& own) { return own.exec(words); });
  Pipe pipe;
  child->streams = {std::make_shared<Stream>(), std::move(pipe.writer), std::make_shared<Stream>()};
  Words found;
  add_words(found, shell.read_all(*pipe.reader), '\n');
  return found;
}

// Empty if only a path can follow.
Words words_of_program(Shell& shell, const Words& words) {
  const std::string program(base_name(words[0]));
  if (program == "kubectl" || program == "k") return ask_kubectl_for_words(shell, words);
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

}  // namespace

Completion complete(Shell& shell, const std::string& before_cursor) {
  const Words words = words_being_typed(before_cursor);
  Completion completion{words.back(), {}};
  auto& [word, candidates] = completion;
  const bool is_path = word.starts_with('/') || word.starts_with('.') || word.starts_with('~') || word.contains('=');
  if (words.size() == 1 && !word.contains('/') && !is_path) {
    candidates = program_names(shell);
  } else if (words.size() > 1 && !is_path) {
    candidates = words_of_program(shell, words);
  }
  if (candidates.empty()) {
    word.erase(0, word.rfind('=') + 1);  // as in --cacert=/etc
    candidates = path_names(shell, word, words[0] == "cd");
  }
  std::erase_if(candidates, [&](const auto& one) { return !one.starts_with(completion.word); });
  std::ranges::sort(candidates);
  candidates.erase(std::unique(candidates.begin(), candidates.end()), candidates.end());
  return completion;
}

}  // namespace kubeloop::kubelet_sim
