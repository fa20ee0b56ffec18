// Adds a directory for each process whenever somebody looks into a node's /proc.
#include "features/toolbox/console/node_proc.hpp"

#include "features/toolbox/console/tools.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/proc_files.hpp"

namespace kubeloop::kubelet_sim {
namespace {

bool is_process_entry(const std::string& name) {
  return parse_number<int>(name).has_value();
}

void list_node_processes(File& proc, const Machine& machine) {
  std::map<std::string, NumberedProcess> shown;
  for (auto& one : node_processes(machine)) shown[std::to_string(one.id)] = std::move(one);
  std::erase_if(proc.entries(),
                [&](const auto& entry) { return is_process_entry(entry.first) && !shown.contains(entry.first); });
  for (const auto& [name, one] : shown) {
    if (proc.entries().contains(name)) continue;
    proc.add(name, File::Kind::kFolder)->fill = [weak = std::weak_ptr(one.process), id = one.id,
                                                 parent = one.parent](File& folder) {
      const auto process = weak.lock();
      if (process && !process->exit_code()) add_process_files_on_node(folder, process, id, parent);
    };
  }
}

}  // namespace

void show_processes_in_proc(File& root, Machine& machine) {
  root.add("/proc", File::Kind::kFolder)->refresh = [weak = machine.weak_from_this()](File& proc) {
    if (const auto alive = weak.lock()) list_node_processes(proc, *alive);
  };
}

ProcWithoutProcesses::ProcWithoutProcesses(File& root) {
  const auto found = root.entries().find("proc");
  if (found == root.entries().end()) return;
  proc_ = found->second;
  refresh_ = std::exchange(proc_->refresh, nullptr);
  if (refresh_) std::erase_if(proc_->entries(), [](const auto& entry) { return is_process_entry(entry.first); });
}

ProcWithoutProcesses::~ProcWithoutProcesses() {
  if (proc_) proc_->refresh = std::move(refresh_);
}

}  // namespace kubeloop::kubelet_sim
