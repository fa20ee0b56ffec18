// Commands that list the processes of a simulated container and send them signals: ps, kill, pgrep and its relatives.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::vector<ProcessPointer> visible_processes(const Shell& shell) {
  shell.process().work(kCommandCost * std::ssize(shell.container().processes->by_id));
  std::vector<ProcessPointer> all;
  for (const auto& [id, process] : shell.container().processes->by_id) {
    if (!process->line.empty()) all.push_back(process);
  }
  return all;
}

// Removes "-9", "-HUP" or "-s HUP" from the line.
int take_signal_option(Words& line) {
  if (line.size() < 2 || !line[1].starts_with('-')) return SIGTERM;
  const bool is_next = line.size() > 2 && (line[1] == "-s" || line[1] == "-n");
  const auto number = signal_number(is_next ? line[2] : line[1].substr(1));
  if (number) line.erase(line.begin() + 1, line.begin() + (is_next ? 3 : 2));
  return number.value_or(SIGTERM);
}

// From within its container, not even SIGKILL reaches process 1.
void send_from_inside(Process& target, int number) {
  if (target.id() != 1 || number != SIGKILL) target.signal(number);
}

}  // namespace

int play_ps(Shell& shell, const Words& /*line*/) {
  constexpr std::size_t kWidth = 1000;
  std::string text = "PID   USER     TIME  COMMAND\n";
  // Where the containers of a pod share their processes, the first is that of the sandbox, which is not simulated.
  const bool is_shared = !shell.container().network->pod.empty() && !shell.container().processes->by_id.contains(1);
  if (is_shared) text += "    1 65535     0:00 /pause\n";
  for (const auto& process : visible_processes(shell)) {
    const auto user = process->container().credentials.user;
    std::string command = fmt::format("{}", fmt::join(process->line, " ")).substr(0, kWidth);
    std::ranges::replace(command, '\n', ' ');
    text += fmt::format("{:5} {:8}  0:00 {}\n", process->id(), user == 0 ? "root" : std::to_string(user), command);
  }
  shell.print(text);
  return 0;
}

int play_kill(Shell& shell, const Words& given) {
  if (given.size() > 1 && given[1] == "-l") return shell.print("HUP INT QUIT KILL USR1 USR2 TERM\n"), 0;
  Words line = given;
  const int number = take_signal_option(line);
  int status = 0;
  for (const auto& id : CommandLine(line, "").operands) {
    const auto& all = shell.container().processes->by_id;
    if (auto found = all.find(static_cast<int>(whole_number(id))); found != all.end()) {
      send_from_inside(*found->second, number);
    } else {
      status = shell.fail(fmt::format("{}can't kill pid {}: No such process", shell.error_prefix(), id));
    }
  }
  shell.take_step();
  return status;
}

// pgrep, pidof, pkill and killall.
int play_find_process(Shell& shell, const Words& given) {
  Words line = given;
  const int number = take_signal_option(line);
  const std::string_view tool = base_name(given[0]);
  const CommandLine options(line, "uP");
  if (options.operands.empty()) return shell.fail(line[0] + ": no process was named", 2);
  const std::string& wanted = options.operands[0];
  const bool is_exact = tool == "pidof" || tool == "killall" || options.has('x');
  const auto pattern =
      RegularExpression::parse(is_exact ? "^(" + wanted + ")$" : wanted, true, false, &shell.process());
  std::vector<int> ids;
  for (const auto& process : visible_processes(shell)) {
    const auto name = base_name(process->line[0]);
    const auto text = options.has('f') ? fmt::format("{}", fmt::join(process->line, " "))
                                       : std::string(name.substr(0, name.find(':')));
    // An unknown program may have any name.
    const bool is_assumed = shell.container().runs_unknown_program && process == shell.container().main();
    if (process.get() == &shell.process() || !(is_assumed || (pattern && pattern->matches(text)))) continue;
    ids.push_back(process->id());
    if (tool.contains("kill")) send_from_inside(*process, number);
  }
  if (!ids.empty() && !tool.contains("kill"))
    shell.print(fmt::format("{}\n", fmt::join(ids, tool == "pidof" ? " " : "\n")));
  return ids.empty() ? 1 : 0;
}

}  // namespace kubeloop::kubelet_sim
