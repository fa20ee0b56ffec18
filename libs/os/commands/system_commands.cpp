// Implements the commands that describe the user and the machine (id, hostname, uname, free, top and others), and
// sleep, true, false, clear and which. Refuses to run editors.
#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The runtime notes the kernel that gVisor pretends to be among the settings of such a pod.
bool is_in_gvisor(const Shell& shell) {
  return sysctl_value(*shell.container().network, "kernel.osrelease") == "4.4.0";
}

void expect_no_operands(Shell& shell, const Words& line) {
  for (const auto& word : CommandLine(shell, line).operands) refuse_unknown(shell, line[0], "the operand " + word);
}

}  // namespace

std::optional<Duration> sleep_length(std::string text) {
  int hours = text.ends_with('d') ? 24 : 1;
  if (hours > 1) text.back() = 'h';
  if (!text.empty() && is_digit(text.back())) text += "s";
  auto length = parse_go_duration(text.starts_with('.') ? '0' + text : text);
  return length ? std::optional(std::min(*length, kLongestRun / hours) * hours) : std::nullopt;
}

int play_true(Shell& /*shell*/, const Words& /*line*/) {
  return 0;
}

int play_false(Shell& /*shell*/, const Words& /*line*/) {
  return 1;
}

int play_sync(Shell& shell, const Words& line) {
  for (const auto& path : CommandLine(shell, line).operands) {
    if (!shell.has_file(path)) return report_missing(shell, line, path);
  }
  return 0;
}

int play_sleep(Shell& shell, const Words& line) {
  if (line.size() == 1 || (line[1].starts_with('-') && CommandLine(shell, line).operands.empty())) {
    return shell.fail(shell.has_busybox() ? "sleep: missing operand"
                                          : "sleep: missing operand\nTry 'sleep --help' for more information.");
  }
  Duration sum{};
  for (std::size_t i = 1; i < line.size(); ++i) {
    auto length = sleep_length(line[i]);
    if (!length && line[i] != "infinity" && line[i] != "inf") {
      return shell.has_busybox()
                 ? shell.fail(fmt::format("sleep: invalid number '{}'", line[i]))
                 : shell.fail(fmt::format("sleep: invalid time interval '{}'\nTry 'sleep --help' for more information.",
                                          line[i]));
    }
    sum = std::min(sum + length.value_or(kLongestRun), kLongestRun);
  }
  shell.process().exit_after(sum, 0);
  shell.process().linger();
  return 0;
}

int play_hostname(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  auto& network = *shell.container().network;
  if (!options.operands.empty()) {
    if (!shell.container().credentials.can(Capability::kSysAdmin))
      return shell.fail("hostname: sethostname: Operation not permitted");
    network.hostname = options.operands[0].substr(0, kMaxPathBytes);
    return 0;
  }
  std::string name = options.has('i') || options.has('I') ? network.address : network.hostname;
  if (options.has('f') || options.has('d')) {
    for_each_line(shell, line, {"/etc/hosts"}, [&](std::string&& row, bool /*has_end*/) {
      if (const auto cells = split(row, '\t'); cells.size() > 1 && cells[0] == network.address) name = cells[1];
    });
  }
  if (options.has('d')) name.erase(0, std::min(name.find('.'), name.size()) + 1);
  shell.print(name.substr(0, options.has('s') ? name.find('.') : name.npos) + "\n");
  return 0;
}

int play_id(Shell& shell, const Words& line) {
  return print_ids(shell, line, shell.container().credentials);
}

int print_ids(Shell& shell, const Words& line, const Credentials& who) {
  const CommandLine options(shell, line);
  auto shown = [&](std::string_view table, std::int64_t id) {
    const std::string number = std::to_string(id), name = account_name(shell, table, id);
    return options.has('n') ? name : name == number || !options.options.empty() ? number : number + "(" + name + ")";
  };
  const std::string user = shown("/etc/passwd", who.user), group = shown("/etc/group", who.group);
  std::set<std::int64_t> ids(who.other_groups.begin(), who.other_groups.end());
  ids.insert(who.group);
  // The kernel sorts them, and only busybox without -G leaves the main group in its place.
  const bool is_sorted = shell.has_busybox() && !options.has('G');
  std::string groups = is_sorted ? "" : group;
  for (auto one : ids) {
    if (is_sorted || one != who.group)
      groups += (groups.empty() ? "" : options.has('G') ? " " : ",") + shown("/etc/group", one);
  }
  shell.print((options.has('u')   ? user
               : options.has('g') ? group
               : options.has('G') ? groups
                                  : fmt::format("uid={} gid={} groups={}", user, group, groups)) +
              "\n");
  return 0;
}

int play_whoami(Shell& shell, const Words& line) {
  expect_no_operands(shell, line);
  std::int64_t user = shell.container().credentials.user;
  if (const auto name = account_name(shell, "/etc/passwd", user); name != std::to_string(user))
    return shell.print(name + "\n"), 0;
  return shell.fail(shell.has_busybox() ? fmt::format("whoami: unknown uid {}", user)
                                        : fmt::format("whoami: cannot find name for user ID {}", user));
}

int play_nproc(Shell& shell, const Words& line) {
  expect_no_operands(shell, line);
  shell.print("1\n");
  return 0;
}

int play_uname(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  const std::string release = is_in_gvisor(shell) ? "4.4.0" : "6.8.0";
  if (options.has('a'))
    return shell.print(fmt::format("Linux {} {} #1 SMP x86_64 Linux\n", shell.variable("HOSTNAME"), release)), 0;
  const std::pair<char, std::string> parts[] = {{'s', "Linux"},   {'n', shell.variable("HOSTNAME")},
                                                {'r', release},   {'v', "#1 SMP"},
                                                {'m', "x86_64"},  {'p', "unknown"},
                                                {'i', "unknown"}, {'o', "GNU/Linux"}};
  std::string text;
  for (const auto& [letter, part] : parts) text += options.has(letter) ? " " + part : "";
  shell.print(text.empty() ? "Linux\n" : text.substr(1) + "\n");
  return 0;
}

int play_dmesg(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool is_sandbox = is_in_gvisor(shell);
  if (!is_sandbox && (!shell.container().is_privileged || shell.container().credentials.user != 0))
    return shell.fail("dmesg: read kernel buffer failed: Operation not permitted");
  using Messages = std::vector<std::pair<double, std::string_view>>;
  const WallTime boot = shell.process().wall() - shell.process().now().time_since_epoch();
  for (const auto& [time, text] :
       is_sandbox ? Messages{{0, "Starting gVisor..."}, {0.412093, "Setting up VFS..."}, {0.858211, "Ready!"}}
                  : Messages{{0, "Linux version 6.8.0 #1 SMP"}, {0, "Command line: root=/dev/vda1 ro"}}) {
    const auto shown = options.has('T') ? format_date(boot, "%a %b %e %T %Y") : fmt::format("{:12.6f}", time);
    shell.print(fmt::format("[{}] {}\n", shown, text));
  }
  return 0;
}

// Shows a node of the usual size on which only this container runs.
int play_free(Shell& shell, const Words& line) {
  constexpr std::int64_t kTotal = std::int64_t{8} << 30, kSystem = 512 << 20;
  const CommandLine options(shell, line);
  auto shown = [&](std::int64_t bytes) {
    if (options.has('h')) return fmt::format("{:11.1f}G", static_cast<double>(bytes) / (1 << 30));
    return fmt::format("{:12}", bytes >> (options.has('g') ? 30 : options.has('m') ? 20 : options.has('b') ? 0 : 10));
  };
  const auto used = std::min(kSystem + shell.container().memory_bytes(), kTotal);
  shell.print("              total        used        free      shared  buff/cache   available\n");
  shell.print(fmt::format("Mem:   {0}{1}{2}{3}{3}{2}\nSwap:  {3}{3}{3}\n", shown(kTotal), shown(used),
                          shown(kTotal - used), shown(0)));
  return 0;
}

int play_uptime(Shell& shell, const Words& line) {
  expect_no_operands(shell, line);
  shell.print(fmt::format(" {0} up {1} min,  0 users,  load average: {2:.2f}, {2:.2f}, {2:.2f}\n",
                          format_date(shell.process().wall(), "%T"), shell.process().now().time_since_epoch() / 1min,
                          static_cast<double>(shell.container().millicores()) / 1000));
  return 0;
}

int play_top(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  for (std::int64_t round = 1; shell.take_step(); ++round) {
    for (auto part : {play_uptime, play_free, play_ps}) part(shell, {line[0]});
    if (round == whole_number(options.value('n'))) break;
    shell.process().sleep(sleep_length(options.value('d')).value_or(5s));
  }
  return 0;
}

int play_sysctl(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.operands.empty() || options.has('p')) return not_simulated(shell);
  int status = 0;
  for (const auto& operand : options.operands) {
    const std::string name = replace_all(operand.substr(0, operand.find('=')), "/", ".");
    const bool sets = operand.contains('=');
    if (sets && (!shell.container().is_privileged || shell.container().credentials.user != 0)) {
      status = shell.fail(fmt::format("sysctl: error setting key '{}': {}", name, kReadOnly));
    } else if (sets) {
      auto& values = shell.container().network->sysctls;
      if (values.size() < kMaxProcesses) values[name] = operand.substr(name.size() + 1, kMaxPathBytes);
      if (!options.has('q')) shell.print(fmt::format("{} = {}\n", name, operand.substr(name.size() + 1)));
    } else if (const auto value = sysctl_value(*shell.container().network, name)) {
      shell.print(options.has('n') ? *value + "\n" : fmt::format("{} = {}\n", name, *value));
    } else if (!options.has('e')) {
      status = shell.fail(fmt::format("sysctl: kubeloop does not know the value of '{}'", name));
    }
  }
  return status;
}

int play_clear(Shell& shell, const Words& line) {
  expect_no_operands(shell, line);
  shell.print("\x1b[H\x1b[J");
  return 0;
}

int play_editor(Shell& shell, const Words& line) {
  return shell.fail(
      fmt::format("kubeloop: {} is not simulated; use `cat > FILE <<EOF`, `sed -i` or `kubectl cp`", line[0]));
}

int play_which(Shell& shell, const Words& line) {
  int status = 0;
  const CommandLine options(shell, line);
  for (const auto& name : options.operands) {
    const std::string first = shell.program_path(name), search = options.has('a') ? shell.variable("PATH") : "";
    if (first.empty()) {
      status = 1;
      continue;
    }
    shell.print(first + "\n");
    for (const auto folder : split(search, ':')) {
      const std::string path = path_below(std::string(folder), name);
      if (!folder.empty() && path != first && shell.find_file(path)) shell.print(path + "\n");
    }
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
