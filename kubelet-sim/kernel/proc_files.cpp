// The files below /proc and /sys in which a simulated container sees its processes, mounts and memory.
#include <fmt/format.h>

#include "kubelet-sim/kernel/container.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using Describe = std::string (*)(const Process&);

std::string command_line_file(const Process& process) {
  std::string text;
  for (const auto& word : process.line) text += word + '\0';
  return text;
}

std::string environment_file(const Process& process) {
  std::string text;
  for (const auto& [name, value] : process.container().variables) text += name + "=" + value + '\0';
  return text;
}

std::string name_file(const Process& process) {
  return fmt::format("{}\n", process.line.empty() ? "" : base_name(process.line[0]));
}

std::string mounts_file(const Process& process) {
  std::string text;
  for (const auto& [path, mount] : process.files->mounts()) {
    text += fmt::format("{} {},relatime 0 0\n", path == "/" ? "overlay / overlay" : "/dev/vda1 " + path + " ext4",
                        mount.is_read_only ? "ro" : "rw");
  }
  return text;
}

std::string memory_limit_file(const Process& process) {
  const auto limit = process.container().memory_limit;
  return limit > 0 ? fmt::format("{}\n", limit) : "max\n";
}

std::string uuid_file(const Process& process) {
  return process.container().rng.uuid() + "\n";
}

// `id`: the process that the file describes; 0: the one that reads it.
void add_description(File& folder, std::string_view path, Describe describe, int id = 0) {
  const auto file = folder.add(path, File::Kind::kRegular);
  file->mode = 0444;
  file->load = [describe, id](File& self, Process& reader) {
    const auto& all = reader.container().processes->by_id;
    const auto found = all.find(id == 0 ? reader.id() : id);
    self.set_text(found == all.end() ? "" : describe(*found->second), reader.wall());
  };
}

void add_process_files(File& folder, int id) {
  add_description(folder, "cmdline", command_line_file, id);
  add_description(folder, "environ", environment_file, id);
  add_description(folder, "comm", name_file, id);
  add_description(folder, "mounts", mounts_file, id);
}

void list_processes(File& proc, const ProcessNamespace& processes) {
  std::erase_if(proc.entries(), [&](const auto& entry) {
    return is_digit(entry.first[0]) && entry.first != "1" && !processes.by_id.contains(std::atoi(entry.first.c_str()));
  });
  for (const auto& [id, process] : processes.by_id) {
    const auto folder = proc.add(std::to_string(id), File::Kind::kFolder);
    if (folder->entries().contains("root")) continue;
    folder->add("root", File::Kind::kLink, "/")->other_root = process->files;
    add_process_files(*folder, id);
  }
}

}  // namespace

void add_proc_files(File& root, std::weak_ptr<ProcessNamespace> processes) {
  add_description(root, "sys/fs/cgroup/memory.max", memory_limit_file);
  add_description(root, "proc/sys/kernel/random/uuid", uuid_file);
  add_description(root, "proc/mounts", mounts_file);
  add_process_files(*root.add("proc/self", File::Kind::kFolder), 0);
  root.add("proc", File::Kind::kFolder)->refresh = [processes,
                                                    listed = std::pair<int, std::size_t>()](File& proc) mutable {
    const auto all = processes.lock();
    if (!all) return;
    const std::pair present(all->next_id, all->by_id.size());
    if (std::exchange(listed, present) != present) list_processes(proc, *all);
  };
}

}  // namespace kubeloop::kubelet_sim
