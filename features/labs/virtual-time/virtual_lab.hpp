// Implements LabCluster with everything in this process, in virtual time: a VirtualCluster that goes on from the end
// of the setup, and a simulated machine for the learner. It uses no file and no socket of the host, and the same seed
// gives the same bytes.
#pragma once
#include <memory>
#include <set>
#include <string>

#include "clusters/cluster/virtual_cluster.hpp"
#include "features/labs/daemons/handover.hpp"
#include "features/labs/virtual-time/learner_machine.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"

namespace kubeloop::apiserver {
struct AuthenticationOptions;
}

namespace kubeloop::lab {

// A lab at the end of its setup, from which any number of VirtualLabs can start.
struct LabStart {
  Lab lab;
  std::uint64_t seed = 0;
  WallTime time;  // at which the setup has ended
  Situation situation;
  std::shared_ptr<const simulator::ClusterView> objects;
  bool is_in_exam = false;
};
// Runs the setup, which ends at a fixed date. Errors: those of run_setup().
Result<LabStart> prepare_lab(Lab lab, std::uint64_t seed);

class VirtualLab final : public LabCluster {
 public:
  // The wall time of `loop`, on which `env` runs, must be that of `start`. Both must outlive this, and stop() must have
  // returned before it is destroyed. Until then, this thread has a crypto::SeededRandomness.
  VirtualLab(simulator::SimLoop& loop, Env env, const LabStart& start);

  // Starts the cluster, and prepares the work folder and the nodes.
  awaitable<Result<void>> begin();
  awaitable<void> stop();

  const Env& env() const override { return env_; }
  const Lab& lab() const override { return start_.lab; }
  bool is_in_exam() const override { return start_.is_in_exam; }
  GradingPauses grading_pauses() const override { return {1s, 3s}; }
  Progress progress() override { return progress_; }
  Result<std::shared_ptr<const simulator::ClusterView>> start_objects() override { return start_.objects; }
  Result<void> save_steps(StepProgress steps) override;
  Result<std::unique_ptr<http::Transport>> connect_as_admin() override;
  Result<std::unique_ptr<http::Transport>> sign_in(const std::string& kubeconfig) override;
  std::string work_folder() const override { return directory() + "/work"; }
  Result<std::string> read_work_file(const std::string& name) override;
  awaitable<Result<simulator::CommandEnd>> run_on_node(std::string node, const CommandCall& call) override;
  awaitable<Result<simulator::CommandEnd>> run_as_learner(std::string script, Duration within) override;
  awaitable<Result<void>> reboot() override;

  // ---- For the program `kubeloop` on the learner's machine.
  std::string name() const { return kLabPrefix + lab().id; }  // of the cluster
  simulator::VirtualCluster& cluster() { return cluster_; }
  LearnerMachine& machine() { return machine_; }
  Progress& own_progress() { return progress_; }
  // That of solution_run.hpp. The first call takes as long as the solution runs.
  const std::string& solution_text();
  TaskGroup& tasks() { return tasks_; }
  // The errors of run_on_node().
  Result<std::shared_ptr<kubelet_sim::Container>> find_node(const std::string& node);
  // `kubeloop up`: starts the components that do not run. With `flags`, whose paths begin in `folder`, the API server
  // restarts.
  awaitable<Result<void>> start_components(std::vector<std::string> flags, std::string folder);
  // `kubeloop stop`.
  awaitable<void> stop_components();
  awaitable<Result<void>> start_all_but(std::set<std::string> left_out);

  bool is_entering_step = false;  // the scripts of the next step run, and Ctrl-C does not end them

 private:
  std::string directory() const { return "/root/.kubeloop/" + name(); }
  simulator::VirtualClusterOptions cluster_options();
  Result<void> change_server_flags(std::vector<std::string> flags, std::string folder);
  awaitable<Result<void>> wait_for_kubelets();

  Env env_;
  const LabStart& start_;
  crypto::SeededRandomness randomness_;
  Progress progress_;
  std::vector<std::string> server_flags_;  // "--NAME=VALUE"
  std::shared_ptr<const apiserver::AuthenticationOptions> authentication_;
  std::set<std::string> dead_from_start_;  // the setup has killed them, and the learner has not started them yet
  std::string solution_text_;
  TaskGroup tasks_;
  simulator::VirtualCluster cluster_;
  std::unique_ptr<http::Transport> link_;
  LearnerMachine machine_;
};

// Sets the clock of a new loop to the start of the lab, and returns the Env of its VirtualLab.
Env begin_lab_time(simulator::SimLoop& loop, const LabStart& start, Faults& faults);

// Starts the lab on a loop of its own, lets `use` work with it, and stops it. Errors: those of begin() and of `use`,
// and 500 when a component has failed.
Result<void> run_virtual_lab(const LabStart& start, const std::function<awaitable<Result<void>>(VirtualLab&)>& use);

}  // namespace kubeloop::lab
