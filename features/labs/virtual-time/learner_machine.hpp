// The learner's own machine: a simulated Linux with bash, kubectl and the usual tools, on whose 127.0.0.1 the API
// server answers. It is no node, and outlives every component of the cluster. Nothing of it reaches the host.
#pragma once
#include <functional>
#include <memory>
#include <string>

#include "features/labs/lab_cluster.hpp"
#include "features/toolbox/console/machine.hpp"
#include "libs/base/task_group.hpp"
#include "libs/os/kernel/programs.hpp"

namespace kubeloop::lab {

inline constexpr int kVirtualApiPort = 6443;

class LearnerMachine {
 public:
  // Null when there is no such node, or kubelet-sim does not run.
  using FindNode = std::function<kubelet_sim::Machine*(const std::string& name)>;

  // The shell begins in `directory`/work, and KUBECONFIG names `directory`/kubeconfig. `env` must outlive this.
  LearnerMachine(const Env& env, const std::string& directory, FindNode find_node, std::string hostname = "learner");

  // Opens a port, which refuses connections unless `is_api_up`. `hub` gets requests as they are described in
  // libs/api/container_requests.hpp. It and `tasks` must outlive this.
  void serve_api(int port, http::Transport& hub, TaskGroup& tasks, std::function<bool()> is_api_up);
  void reach_pods_by(kubelet_sim::DistantPods pods) { machine_->distant_pods = std::move(pods); }

  // With it, callers start processes: see run_simulated().
  const std::shared_ptr<kubelet_sim::Container>& system() const { return machine_->system; }
  void add_program(const std::string& name, std::function<kubelet_sim::Command> run);

  // Paths are absolute. Writing creates the folders above; a path that ends with "/" is a folder itself.
  void write_file(const std::string& path, const WorkFile& file);
  // As read_user_file(): 404 when there is no such file.
  Result<std::string> read_file(const std::string& path) const;
  // Creates the file if it is missing. False when that is impossible, or the disk is full.
  bool append_to_file(const std::string& path, std::string_view text);

 private:
  const Env& env_;
  kubelet_sim::NodeProfile profile_;
  kubelet_sim::Runtime runtime_;
  kubelet_sim::FilePointer root_;
  std::shared_ptr<kubelet_sim::Machine> machine_;
};

// Runs a program on that machine or node, with the errors of LabCluster::run_on_node(). Unless it ends by itself, it
// is killed with all that it has started. `call` must outlive the call.
awaitable<Result<simulator::CommandEnd>> run_simulated(const Env& env, std::shared_ptr<kubelet_sim::Container> system,
                                                       const CommandCall& call);

}  // namespace kubeloop::lab
