// The list of a node's programs, the small ones among them, and how they read options and print tables.
#include "kubelet-sim/programs/console/programs.hpp"

#include <fmt/format.h>

#include <ctime>

#include "kubelet-sim/programs/console/tools.hpp"
#include "kubelet-sim/programs/kubeadm/install.hpp"
#include "kubelet-sim/programs/kubeadm/node_programs.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// `service kubelet restart`
int run_service(Machine& machine, Shell& shell, const Words& line) {
  if (line.size() != 3) return shell.fail("Usage: service NAME COMMAND");
  return run_systemctl(machine, shell, {"systemctl", line[2], line[1]});
}

int run_daemon_by_hand(Machine& machine, Shell& shell, const Words& line) {
  const auto name = base_name(line[0]);
  if (!has_word(line, "--version")) {
    return shell.fail(fmt::format("kubeloop: {0} runs only as a service: systemctl start {0}", name));
  }
  const std::string package = kubeadm::installed_version(*machine.system->files, "kubelet");
  const std::string version = package.empty() ? kKubeletVersion : "v" + package.substr(0, package.find('-'));
  shell.print(name == "kubelet" ? fmt::format("Kubernetes {}\n", version)
                                : fmt::format("containerd v{}\n", kContainerdVersion));
  return 0;
}

constexpr std::pair<NodeProgram*, std::string_view> kNodePrograms[] = {
    {run_systemctl, "systemctl"},
    {run_journalctl, "journalctl"},
    {run_crictl, "crictl"},
    {run_apparmor_parser, "apparmor_parser"},
    {run_apparmor_status, "aa-status apparmor_status"},
    {run_service, "service"},
    {run_daemon_by_hand, "kubelet containerd"},
    {nullptr, "pgrep pkill top watch curl wget nc nslookup ping"},  // as in containers
};

}  // namespace

void add_node_programs(File& root, Machine& machine) {
  add_kernel_files(root, machine);
  File& folder = *root.add("/usr/bin", File::Kind::kFolder);
  folder.fill = [&machine, add_usual = std::move(folder.fill)](File& programs) {
    if (add_usual) add_usual(programs);
    add_node_tools(programs, machine);
    for (const auto& [run, names] : kNodePrograms) {
      for (auto name : split(names, ' ')) {
        const auto file = programs.add(name, File::Kind::kProgram);
        if (run) file->run = std::bind_front(run, std::ref(machine));
      }
    }
    kubeadm::add_setup_programs(programs, machine);
  };
}

CommandLine read_node_options(const Words& line, std::string_view with_value, LongOptions long_options) {
  Words words;
  for (const auto& word : line) {
    const auto equals = word.find('=');
    if (!word.starts_with("--")) words.push_back(word);
    for (const auto& [name, letter] : long_options) {
      if (word.substr(0, equals) != name) continue;
      words.push_back({'-', letter});
      if (equals != std::string::npos && with_value.contains(letter)) words.push_back(word.substr(equals + 1));
    }
  }
  return CommandLine(words, with_value);
}

std::string aligned_rows(const std::vector<Words>& rows) {
  std::map<std::size_t, std::size_t> widths;
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string text;
  for (const auto& row : rows) {
    for (std::size_t i = 0; i + 1 < row.size(); ++i) text += fmt::format("{:{}}   ", row[i], widths[i]);
    text += row.back() + "\n";
  }
  return text;
}

std::string service_name(std::string unit) {
  if (unit.ends_with(".service")) unit.resize(unit.rfind('.'));
  return unit;
}

std::string node_time_text(WallTime at, const char* format) {
  const std::time_t seconds = at.time_since_epoch() / 1s;
  std::tm parts{};
  char text[64];
  return {text, std::strftime(text, sizeof(text), format, gmtime_r(&seconds, &parts))};
}

}  // namespace kubeloop::kubelet_sim
