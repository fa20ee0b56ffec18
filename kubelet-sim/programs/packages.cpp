// The package managers (apt-get, apk, yum, dnf). They need root, a writable system and the internet. Afterwards the
// container has the programs of the packages that are listed here; any other package may have brought anything.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/releases.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The names of a package in the usual systems, and its programs.
constexpr std::pair<std::string_view, std::string_view> kKnownPackages[] = {
    {"bash", "bash"},
    {"bc", "bc"},
    {"ca-certificates tzdata", ""},
    {"curl", "curl"},
    {"dnsutils bind-tools bind-utils bind9-dnsutils", "dig host nslookup"},
    {"gettext gettext-base", "envsubst"},
    {"iproute2 iproute", "ip ss tc"},
    {"iputils-ping iputils", "ping"},
    {"jq", "jq"},
    {"net-tools", "ifconfig netstat route"},
    {"netcat-openbsd netcat-traditional netcat nmap-ncat", "nc netcat"},
    {"procps procps-ng", "free pgrep pkill ps sysctl top uptime watch"},
    {"telnet busybox-extras", "telnet"},
    {"wget", "wget"}};

// A node cannot be assumed to get any program, as a container is.
bool is_available(Shell& shell, const std::string& package) {
  const auto has_it = [&](const auto& row) { return std::ranges::count(split(row.first, ' '), package) > 0; };
  if (!shell.container().is_machine || std::ranges::any_of(kKnownPackages, has_it)) return true;
  if (kAllPrograms.find_command(package)) return true;
  const auto provides = toolbox_programs().provides_package;
  return provides != nullptr && provides(shell, package);
}

void install_package(Shell& shell, const std::string& package) {
  shell.print(fmt::format("Setting up {} ...\n", package));
  for (const auto& [names, programs] : kKnownPackages) {
    if (std::ranges::count(split(names, ' '), package) == 0) continue;
    for (const auto program : split(programs, ' ')) {
      if (!program.empty()) shell.find_file("/")->add(fmt::format("usr/bin/{}", program), File::Kind::kProgram);
    }
    return;
  }
  if (shell.container().is_machine) {
    if (kAllPrograms.find_command(package) && !shell.has_program(package))
      shell.find_file("/")->add("usr/bin/" + package, File::Kind::kProgram);
    return;
  }
  shell.container().has_every_program = true;
  shell.container().guess(fmt::format("the package {} is assumed to exist, and to provide any program", package));
}

// `apk list` and `apk info`, for the few packages of the tables.
int list_packages(Shell& shell, const CommandLine& options, const ImageRelease& release) {
  const Words& words = options.operands;
  shell.fail("kubeloop: only some packages of the image are listed, with simulated versions");
  for (const auto& [name, version] : release.packages) {
    const auto is_named = [&own = name](const std::string& pattern) { return matches_pattern(pattern, own); };
    if (words.size() > 1 && std::none_of(words.begin() + 1, words.end(), is_named)) continue;
    const bool has_version = words[0] == "list" || words.size() > 1 || options.has('v');
    shell.print(name + (has_version ? "-" + version : "") + (words[0] == "list" ? " x86_64 [installed]\n" : "\n"));
  }
  return 0;
}

}  // namespace

int play_install(Shell& shell, const Words& line) {
  constexpr std::string_view kLists = "/var/lib/apt/lists/Packages";
  const CommandLine options(shell, line);
  const Words& words = options.operands;
  const bool is_apt = base_name(line[0]).starts_with("apt");
  const int failed = is_apt ? 100 : 1;
  if (base_name(line[0]) == "apk" && !words.empty() && (words[0] == "list" || words[0] == "info")) {
    if (const auto release = release_of_image(shell.container().image_name))
      return list_packages(shell, options, *release);
  }
  const bool installs = !words.empty() && (words[0] == "install" || words[0] == "add");
  if (!installs && (words.empty() || (words[0] != "update" && words[0] != "upgrade"))) return not_simulated(shell);
  const bool is_read_only = shell.process().files->mounts().at("/").is_read_only;
  if (is_read_only || shell.container().credentials.user != 0) {
    const auto why = is_read_only ? kReadOnly : kDenied;
    return shell.fail(is_apt ? fmt::format("E: Could not open lock file /var/lib/dpkg/lock-frontend - open ({})", why)
                             : fmt::format("ERROR: Unable to lock database: {}", why),
                      failed);
  }
  if (is_apt && installs && words.size() > 1 && !shell.find_file(kLists) && !shell.container().has_every_program)
    return shell.fail("E: Unable to locate package " + words[1], failed);
  if (cluster_network(shell)) {
    const std::string mirror = is_apt                ? "deb.debian.org"
                               : shell.has_busybox() ? "dl-cdn.alpinelinux.org"
                                                     : "mirrors.fedoraproject.org";
    const auto dialed = dial(shell, mirror, is_apt ? 80 : 443, 30s);
    if (!dialed.connection) return fail_by_rule(shell, "Failed to fetch from " + mirror, dialed.error.rule, failed);
  }
  for (std::size_t i = 1; installs && i < words.size(); ++i) {
    const std::string package = words[i].substr(0, words[i].find('='));
    if (!is_available(shell, package)) return shell.fail("E: Unable to locate package " + package, failed);
  }
  if (options.has('s')) return 0;
  shell.process().sleep(3s);
  if (is_apt) shell.find_file("/")->add(kLists, File::Kind::kRegular);
  for (std::size_t i = 1; installs && i < words.size(); ++i)
    install_package(shell, words[i].substr(0, words[i].find('=')));
  return 0;
}

}  // namespace kubeloop::kubelet_sim
