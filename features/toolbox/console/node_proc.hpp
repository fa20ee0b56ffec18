// /proc/PID on a node, for the processes that `ps` shows there.
#pragma once
#include "features/toolbox/console/machine.hpp"

namespace kubeloop::kubelet_sim {

// From then on, mark_original() needs a ProcWithoutProcesses too.
void show_processes_in_proc(File& root, Machine& machine);

// A node's /proc also holds state that is saved, such as its modules and swap files. While this exists, it has nothing
// else, and saved_files.hpp treats it as an ordinary directory. Nothing may wait in that time.
class ProcWithoutProcesses {
 public:
  explicit ProcWithoutProcesses(File& root);
  ProcWithoutProcesses(const ProcWithoutProcesses&) = delete;
  ~ProcWithoutProcesses();

 private:
  FilePointer proc_;  // null if somebody has removed it
  std::function<void(File&)> refresh_;
};

}  // namespace kubeloop::kubelet_sim
