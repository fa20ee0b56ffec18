// `ps` on a node: its own processes, and those of its containers.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "kubelet-sim/programs/console/tools.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxShownCommandBytes = 4096;

// It follows from the container's id, so it stays the same as long as the process lives.
int id_on_node(const NodeContainer& container, int id) {
  constexpr int kFirstId = 100'000, kContainers = 30'000, kIdsInContainer = 100;
  int number = 0;
  for (char c : container.id()) number = (number * 31 + c) % kContainers;
  return kFirstId + number * kIdsInContainer + id;
}

std::string process_cell(Shell& shell, const NodeProcess& one, const Words& line, std::int64_t user,
                         const std::string& column) {
  if (column == "PID") return std::to_string(one.id);
  if (column == "PPID") return std::to_string(one.parent);
  if (column == "USER" || column == "UID") return account_name(shell, "/etc/passwd", user);
  if (column == "COMM") return std::string(base_name(line[0]));
  if (column == "TTY") return "?";
  if (column == "STAT") return "S";
  if (column == "START" || column == "STIME") return "00:00";
  if (column == "TIME") return "0:00";
  if (column != "CMD" && column != "COMMAND" && column != "ARGS") return column.starts_with('%') ? "0.0" : "0";
  std::string command = fmt::format("{}", fmt::join(line, " ")).substr(0, kMaxShownCommandBytes);
  std::ranges::replace(command, '\n', ' ');
  return command;
}

Words process_columns(const CommandLine& options) {
  std::string names = "pid,tty,time,cmd";
  if (options.has('f')) names = "uid,pid,ppid,c,stime,tty,time,cmd";
  if (!options.operands.empty() && options.operands[0].contains('u'))
    names = "user,pid,%cpu,%mem,vsz,rss,tty,stat,start,time,command";
  names = options.value('o', names).substr(0, kMaxPathBytes);
  Words columns;
  for (auto name : split(names, ',')) {
    auto& column = columns.emplace_back(name.substr(0, name.find('=')));
    for (char& c : column) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return columns;
}

}  // namespace

std::vector<NodeProcess> node_processes(const Machine& machine) {
  std::vector<NodeProcess> all;
  for (const auto& [id, process] : machine.system->processes->by_id) {
    if (!process->line.empty()) all.push_back({id, id == 1 ? 0 : std::max(process->parent, 1), process});
  }
  for (const auto& container : containers_on(machine.runtime, machine.node.name)) {
    const Container& inside = *container.record.inside;
    for (const auto& [id, process] : inside.processes->by_id) {
      if (process->line.empty() || &process->container() != &inside) continue;
      all.push_back(
          {id_on_node(container, id), process->parent == 0 ? 1 : id_on_node(container, process->parent), process});
    }
  }
  std::ranges::stable_sort(all, {}, &NodeProcess::id);
  return all;
}

int run_ps(Machine& machine, Shell& shell, const Words& line) {
  Words words = line;
  for (auto& word : words) {
    if (word.starts_with("-aux") || word == "-faux") word = "aux";
  }
  const CommandLine options(shell, words);
  const Words columns = process_columns(options);
  const std::string ids = options.value('p');
  std::vector<Words> rows;
  if (!options.has('h') && !options.value('o').ends_with('=')) rows.push_back(columns);
  bool is_found = false;
  for (const auto& one : node_processes(machine)) {
    if (one.process->exit_code()) continue;  // while this one has worked
    const Words command = one.process->line;
    const auto user = one.process->container().credentials.user;
    const auto cell = [&](const std::string& column) { return process_cell(shell, one, command, user, column); };
    if (options.has('p') && std::ranges::count(split(ids, ','), cell("PID")) == 0) continue;
    if (options.has('C') && options.value('C') != cell("COMM")) continue;
    if (!options.value('u').empty() && options.value('u') != cell("USER")) continue;
    is_found = true;
    Words row;
    for (const auto& column : columns) row.push_back(cell(column));
    shell.use_memory(columns.size() * (sizeof(std::string) + row.back().size()));
    rows.push_back(std::move(row));
  }
  shell.print(aligned_rows(rows));
  return is_found ? 0 : 1;
}

}  // namespace kubeloop::kubelet_sim
