// What grading and trials need of a running lab: its cluster, its nodes, and the learner's machine. There are two
// implementations: DaemonLab (real processes and files, as learners have them) and VirtualLab (everything in this
// process, in virtual time).
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/attempt.hpp"
#include "libs/http/transport.hpp"
#include "scenario-runner/checks/ask_containers.hpp"
#include "scenario-runner/checks/daemon_nodes.hpp"

namespace kubeloop::lab {

using simulator::CommandCall;
using simulator::kMaxNodeOutput;

// Between two gradings. After a change of an object the shortest applies; files and logs change without a write.
struct GradingPauses {
  Duration shortest, longest;
};

class LabCluster {
 public:
  virtual ~LabCluster() = default;

  virtual const Env& env() const = 0;
  virtual const Lab& lab() const = 0;
  virtual bool is_in_exam() const = 0;
  virtual GradingPauses grading_pauses() const = 0;
  // As it is now: the learner may have answered since the last call.
  virtual Progress progress() = 0;
  virtual Result<void> save_steps(StepProgress steps) = 0;
  // The objects at the end of the setup. Fails when the lab has lost state, and cannot be graded.
  virtual Result<std::shared_ptr<const simulator::ClusterView>> start_objects() = 0;

  // Transports connect with their first request, and must not outlive this.
  virtual Result<std::unique_ptr<http::Transport>> connect_as_admin() = 0;
  // With the credentials of that file in the work folder. Fails if it names another server than the lab's.
  virtual Result<std::unique_ptr<http::Transport>> sign_in(const std::string& kubeconfig) = 0;

  virtual std::string work_folder() const = 0;
  // 404 when there is no such file.
  virtual Result<std::string> read_work_file(const std::string& name) = 0;

  // Runs a program on the node as root, without the API server. Errors: 503 when kubelet-sim does not answer, 404 when
  // it has no such node, 413 beyond kMaxNodeOutput, 504 when it does not end in time. `call` must outlive the call.
  virtual awaitable<Result<simulator::CommandEnd>> run_on_node(std::string node, const CommandCall& call) = 0;
  // Runs a script in bash, in the work folder, with the lab's KUBECONFIG. Its $0 names a file outside that folder, in
  // which it may leave something for the next script. 504 when it does not end in time.
  virtual awaitable<Result<simulator::CommandEnd>> run_as_learner(std::string script, Duration within) = 0;
  // Kills all components at once, and continues as `kubeloop lab task` does after a restart of the machine.
  virtual awaitable<Result<void>> reboot() = 0;
};

// Judges the checks (grader.cpp). With `goes_on`, it judges again after each of the cluster's grading_pauses(), until
// that returns false. 503 when the API server does not answer, unless the lab is_kubeadm.
awaitable<Result<TaskResult>> grade(LabCluster& cluster, GoesOn goes_on = nullptr);

}  // namespace kubeloop::lab
