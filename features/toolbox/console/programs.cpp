// The small ones among a node's programs, and how they print tables.
#include "features/toolbox/console/programs.hpp"

#include <fmt/format.h>

#include <ctime>

#include "features/toolbox/console/config_containerd.hpp"
#include "features/toolbox/console/installed_packages.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

// `service kubelet restart`
int run_service(Machine& machine, Shell& shell, const Words& line) {
  if (CommandLine(shell, line).operands.size() != 2) return shell.fail("Usage: service NAME COMMAND");
  return run_systemctl(machine, shell, {"systemctl", line[2], line[1]});
}

int run_daemon_by_hand(Machine& machine, Shell& shell, const Words& line) {
  const auto name = base_name(line[0]);
  if (name == "containerd" && Words(line.begin() + 1, line.end()) == Words{"config", "default"}) {
    shell.print(kDefaultContainerdConfig);
    return 0;
  }
  if (!has_word(line, "--version")) {
    return shell.fail(fmt::format("kubeloop: {0} runs only as a service: systemctl start {0}", name));
  }
  const std::string package = kubeadm::installed_version(*machine.system->files, "kubelet");
  const std::string version =
      package.empty() ? machine.node.kubelet_version : "v" + package.substr(0, package.find('-'));
  shell.print(name == "kubelet" ? fmt::format("Kubernetes {}\n", version)
                                : fmt::format("containerd v{}\n", kContainerdVersion));
  return 0;
}

std::string service_name(std::string unit) {
  if (unit.ends_with(".service")) unit.resize(unit.rfind('.'));
  return unit == "falco-modern-bpf" ? "falco" : unit;  // Falco's packages give the unit both names
}

std::string created_ago(Duration age) {
  if (age < 1s) return "Less than a second ago";
  if (age < 1min) return fmt::format("{} second{} ago", age / 1s, age < 2s ? "" : "s");
  if (age < 1h) return age < 2min ? "About a minute ago" : fmt::format("{} minutes ago", age / 1min);
  if (age < 48h) return age < 2h ? "About an hour ago" : fmt::format("{} hours ago", age / 1h);
  return fmt::format("{} days ago", age / 24h);
}

std::string node_time_text(WallTime at, const char* format) {
  const std::time_t seconds = at.time_since_epoch() / 1s;
  std::tm parts{};
  char text[64];
  return {text, std::strftime(text, sizeof(text), format, gmtime_r(&seconds, &parts))};
}

}  // namespace kubeloop::kubelet_sim
