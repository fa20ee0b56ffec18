// Commands about time, processes, the user and the machine.
#include <fmt/format.h>

#include <algorithm>
#include <ctime>

#include "kubelet-sim/shell/commands/commands.hpp"
#include "kubelet-sim/shell/commands/text_format.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

std::optional<Duration> sleep_length(std::string text) {
  int hours = text.ends_with('d') ? 24 : 1;
  if (hours > 1) text.back() = 'h';
  if (!text.empty() && is_digit(text.back())) text += "s";
  auto length = parse_go_duration(text);
  return length ? std::optional(std::min(*length, kLongestRun / hours) * hours) : std::nullopt;
}

int play_true(Shell& /*shell*/, const Words& /*line*/) {
  return 0;
}

int play_false(Shell& /*shell*/, const Words& /*line*/) {
  return 1;
}

int play_sleep(Shell& shell, const Words& line) {
  if (line.size() == 1) {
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

int play_date(Shell& shell, const Words& line) {
  CommandLine options(line, "dr");
  WallTime now = shell.process().wall();
  if (std::string given = options.value('d'); given.starts_with('@')) {
    now = WallTime(std::chrono::seconds(std::clamp<std::int64_t>(whole_number(given.substr(1)), 0, 1LL << 33)));
  }
  std::time_t seconds = std::chrono::floor<std::chrono::seconds>(now).time_since_epoch().count();
  std::string format = options.has('I')   ? "%Y-%m-%d"
                       : options.has('R') ? "%a, %d %b %Y %T +0000"
                                          : "%a %b %e %H:%M:%S UTC %Y";
  for (const auto& word : options.operands) {
    if (word.starts_with('+')) format = word.substr(1);
  }
  auto replace = [&](std::string_view name, const std::string& value) { format = replace_all(format, name, value); };
  replace("%s", std::to_string(seconds));  // strftime would use the local time zone
  replace("%N", fmt::format("{:09}", (now.time_since_epoch() % 1s).count()));
  replace("%3N", fmt::format("{:03}", (now.time_since_epoch() % 1s).count() / 1'000'000));
  replace("%Z", "UTC");
  shell.print(format_date(now, format) + "\n");
  return 0;
}

int play_hostname(Shell& shell, const Words& line) {
  const auto& network = *shell.container().network;
  bool is_address = line.size() > 1 && (line[1] == "-i" || line[1] == "-I");
  shell.print((is_address ? network.address : network.hostname) + "\n");
  return 0;
}

int play_id(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  const auto& [user, group, other_groups] = shell.container().credentials;
  std::string user_name = user == 0 ? "root" : "", group_name = group == 0 ? "root" : "";
  if (options.has('u') || options.has('g')) {
    bool is_user = options.has('u');
    std::string name = is_user ? user_name : group_name, number = std::to_string(is_user ? user : group);
    shell.print((options.has('n') && !name.empty() ? name : number) + "\n");
    return 0;
  }
  auto shown = [](std::int64_t number, const std::string& name) {
    return std::to_string(number) + (name.empty() ? "" : "(" + name + ")");
  };
  std::string groups = shown(group, group_name);
  for (auto one : other_groups) groups += one == group ? "" : "," + std::to_string(one);
  shell.print(fmt::format("uid={} gid={} groups={}\n", shown(user, user_name), shown(group, group_name), groups));
  return 0;
}

int play_whoami(Shell& shell, const Words& /*line*/) {
  std::int64_t user = shell.container().credentials.user;
  if (user == 0) return shell.print("root\n"), 0;
  return shell.fail(shell.has_busybox() ? fmt::format("whoami: unknown uid {}", user)
                                        : fmt::format("whoami: cannot find name for user ID {}", user));
}

int play_nproc(Shell& shell, const Words& /*line*/) {
  shell.print("1\n");
  return 0;
}

int play_uname(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  if (options.has('a')) return shell.print("Linux " + shell.variable("HOSTNAME") + " 6.8.0 #1 SMP x86_64 Linux\n"), 0;
  shell.print(options.has('m')   ? "x86_64\n"
              : options.has('r') ? "6.8.0\n"
              : options.has('n') ? shell.variable("HOSTNAME") + "\n"
                                 : "Linux\n");
  return 0;
}

// apt-get install, apk add and the like: afterwards the container contains what it needs.
int play_install(Shell& shell, const Words& line) {
  shell.process().sleep(3s);
  for (const auto& word : line) {
    if (word == "install" || word == "add" || word == "-i") shell.container().has_every_program = true;
  }
  return 0;
}

// top and watch.
int play_top(Shell& shell, const Words& line) {
  bool is_once = base_name(line[0]) == "top" && CommandLine(line, "").has('n');
  if (!is_once) shell.process().linger();
  return 0;
}

int play_which(Shell& shell, const Words& line) {
  int status = 0;
  for (const auto& name : CommandLine(line, "").operands) {
    if (shell.has_program(name)) {
      shell.print(shell.program_path(name) + "\n");
    } else {
      status = 1;
    }
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
