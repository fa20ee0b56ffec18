// help and man. They ask the machine which programs it has, and the programs what they can do, so they need no list.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/console/tools.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kManualColumns = 80;
constexpr int kNoManualCode = 16;  // as man has it

// The manuals that Debian does not have.
constexpr std::pair<std::string_view, std::string_view> kManualLinks[] = {
    {"k kubectl", "https://kubernetes.io/docs/reference/kubectl/"},
    {"kubeadm", "https://kubernetes.io/docs/reference/setup-tools/kubeadm/"},
    {"kubelet", "https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/"},
    {"crictl", "https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/"},
    {"etcdctl etcdutl", "https://etcd.io/docs/"},
    {"helm", "https://helm.sh/docs/"},
    {"bom", "https://kubernetes-sigs.github.io/bom/"},
    {"falco", "https://falco.org/docs/"},
    {"kube-bench", "https://github.com/aquasecurity/kube-bench"},
    {"trivy", "https://trivy.dev/"},
    {"yq", "https://mikefarah.gitbook.io/yq"},
    {"help kubeloop", ""}};

std::string manual_link(const std::string& name) {
  for (const auto& [names, link] : kManualLinks) {
    if (std::ranges::count(split(names, ' '), name) > 0) return std::string(link);
  }
  return "https://manpages.debian.org/" + name;
}

// Whether the machine has code of its own for it, unlike the commands that containers have too.
bool is_machine_program(const Shell& shell, const std::string& name) {
  const auto file = shell.find_file("/usr/bin/" + name);
  return file && file->run;
}

bool works_on_machine(const Shell& shell, const std::string& name) {
  const auto file = shell.find_file(shell.program_path(name));
  return shell.has_program(name) && (is_machine_program(shell, name) || kAllPrograms.find_command(name) ||
                                     (file && file->kind == File::Kind::kRegular));
}

}  // namespace

int run_man(Machine&, Shell& shell, const Words& line) {
  Words command = CommandLine(shell, line).operands;
  if (command.size() > 1 && parse_number<int>(command[0])) command.erase(command.begin());  // the section
  if (command.empty()) return shell.fail("What manual page do you want?\nFor example, try 'man kubectl', or 'help'.");
  if (command[0].starts_with("kubectl-")) command = {"kubectl", command[0].substr(command[0].find('-') + 1)};
  const std::string name = command[0];
  const bool is_builtin = find_builtin(name, ShellKind::kBash) || find_special_builtin(name, ShellKind::kBash);
  const std::string link = manual_link(is_builtin && !shell.has_program(name) ? "bash-builtins" : name);
  if (!is_builtin && !works_on_machine(shell, name))
    return shell.fail(fmt::format("No manual entry for {} here. In your browser, try {}", name, link), kNoManualCode);
  command.emplace_back(name == "openssl" ? "help" : "--help");
  if (is_machine_program(shell, name) || name == "find") {
    shell.run(command);
  } else {
    check_builtin_options(shell, {name, "--help"});  // prints nothing if the table of options lacks the program
  }
  if (!link.empty()) shell.print(fmt::format("\nThe manual of the real {}, for your browser: {}\n", name, link));
  return 0;
}

int run_help(Machine& machine, Shell& shell, const Words& line) {
  if (!CommandLine(shell, line).operands.empty()) return run_man(machine, shell, line);
  Words own;
  Words basic;
  for (const auto& name : shell.names_in("/usr/bin")) {
    if (name.starts_with("kubeloop-") || !works_on_machine(shell, name)) continue;
    (find_known_image("debian")->has_program(name) ? basic : own).push_back(name);
  }
  const auto listed = [](const Words& names) {
    return wrap_words("  ", fmt::to_string(fmt::join(names, " ")), 2, kManualColumns);
  };
  shell.print(fmt::format(
      "This is a simulated bash, with pipes, loops, aliases, history and Tab.\n\nTools:\n{}\nBasic commands:\n{}\n"
      "`man PROGRAM` shows what a program can do here, and links to its real manual.\n"
      "`kubectl explain pod.spec` describes fields. See also https://kubernetes.io/docs/\n",
      listed(own), listed(basic)));
  return 0;
}

}  // namespace kubeloop::kubelet_sim
