// One simulated computer of an exam's shell: the one of the first prompt, or the host of a task. Its home directory and
// the working directories of its tasks are mirrored on the learner's computer.
#pragma once
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "features/labs/attempt.hpp"
#include "features/labs/commands/exam-machine/folder_mirror.hpp"
#include "features/labs/virtual-time/learner_machine.hpp"

namespace kubeloop::cli {

class ExamHost {
 public:
  // `directory` is that of its first task, and `home` is where its home directory is kept. `env` must outlive this.
  ExamHost(const Env& env, const std::string& name, const std::string& directory, std::filesystem::path home);

  lab::LearnerMachine& machine() { return machine_; }
  // Of its present task.
  const std::string& cluster() const { return cluster_; }
  const std::string& work_folder() const { return work_; }

  // Makes it the task of kubectl. `api` leads to its API server; it and `tasks` must outlive this.
  Result<void> open_task(const lab::Attempt& attempt, http::Transport& api, TaskGroup& tasks);
  // Gives the shell the working directory and the kubeconfig of that task.
  void point_at_task(kubelet_sim::Shell& shell, const std::string& prompt) const;
  // Returns a line for each change that could not be copied.
  std::vector<std::string> synchronize(WallTime now);

 private:
  kubelet_sim::File& root() const { return *machine_.system()->files->find("/"); }
  Result<void> copy_kubeconfig(const lab::Attempt& attempt);

  lab::LearnerMachine machine_;
  std::filesystem::path home_;
  std::string cluster_, work_;
  std::map<std::string, FolderMirror> mirrors_;  // by cluster; "": the home directory
};

}  // namespace kubeloop::cli
