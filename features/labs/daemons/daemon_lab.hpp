// Implements LabCluster for an attempt: its daemons, and the files in its directory. Its run_as_learner() runs a real
// bash on the host.
#pragma once
#include "features/labs/lab_cluster.hpp"

namespace kubeloop::lab {

class DaemonLab final : public LabCluster {
 public:
  // `attempt` must outlive this.
  DaemonLab(Host host, Attempt& attempt) : host_(std::move(host)), attempt_(attempt) {}

  const Env& env() const override { return host_.env; }
  const Lab& lab() const override { return attempt_.lab; }
  bool is_in_exam() const override { return attempt_.is_in_exam(); }
  GradingPauses grading_pauses() const override { return {500ms, 1s}; }
  Progress progress() override;
  Result<std::shared_ptr<const simulator::ClusterView>> start_objects() override;
  Result<void> save_steps(StepProgress steps) override;
  Result<std::unique_ptr<http::Transport>> connect_as_admin() override;
  Result<std::unique_ptr<http::Transport>> sign_in(const std::string& kubeconfig) override;
  std::string work_folder() const override { return attempt_.work_folder(); }
  Result<std::string> read_work_file(const std::string& name) override;
  awaitable<Result<simulator::CommandEnd>> run_on_node(std::string node, const CommandCall& call) override;
  awaitable<Result<simulator::CommandEnd>> run_as_learner(std::string script, Duration within) override;
  awaitable<Result<void>> reboot() override;

 private:
  Host host_;
  Attempt& attempt_;
};

}  // namespace kubeloop::lab
