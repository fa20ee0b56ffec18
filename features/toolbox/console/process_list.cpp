// `ps` and `pgrep` on a node: its own processes, and those of its containers.
#include <algorithm>
#include <set>

#include "features/toolbox/console/tools.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// It follows from the container's id, so it stays the same as long as the process lives, unless an older container
// has taken the same range.
int first_id_on_node(const NodeContainer& container, std::set<int>& taken) {
  constexpr int kFirstId = 100'000, kContainers = 30'000, kIdsInContainer = 100;
  int number = 0;
  for (char c : container.id()) number = (number * 31 + c) % kContainers;
  while (!taken.insert(number).second) ++number;
  return kFirstId + number * kIdsInContainer;
}

}  // namespace

std::vector<NumberedProcess> node_processes(const Machine& machine) {
  std::vector<NumberedProcess> all;
  for (const auto& [id, process] : machine.system->processes->by_id) {
    if (!process->line.empty()) all.push_back({id, id == 1 ? 0 : std::max(process->parent, 1), process});
  }
  auto oldest_first = containers_on(machine.runtime, machine.node.name);
  std::ranges::reverse(oldest_first);
  std::set<int> taken;
  for (const auto& container : oldest_first) {
    const int first = first_id_on_node(container, taken);
    const Container& inside = *container.record.inside;
    for (const auto& [id, process] : inside.processes->by_id) {
      if (process->line.empty() || &process->container() != &inside) continue;
      all.push_back({first + id, process->parent == 0 ? 1 : first + process->parent, process});
    }
  }
  std::ranges::stable_sort(all, {}, &NumberedProcess::id);
  return all;
}

int run_pgrep(Machine& machine, Shell& shell, const Words& line) {
  return find_processes(shell, line, node_processes(machine));
}

int run_ps(Machine& machine, Shell& shell, const Words& line) {
  std::vector<ShownProcess> all;
  for (const auto& [id, parent, process] : node_processes(machine))
    all.push_back({id, parent, process->container().credentials.user, process->line});
  return print_processes(shell, line, all);
}

}  // namespace kubeloop::kubelet_sim
