// Runs the steps that send many requests (create, delete by selector), that start programs (exec), or that can continue
// in the background while later steps run (load). Owns their tasks and files until the end of the run. Owned by
// run_steps in engine.cpp.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "clusters/cluster/cluster.hpp"
#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/workload.hpp"
#include "scenario-runner/steps/bulk.hpp"
#include "scenario-runner/steps/load.hpp"
#include "scenario-runner/steps/step_actions.hpp"

namespace kubeloop::simulator {

class BackgroundTasks {
 public:
  BackgroundTasks(const Env& env, Cluster& cluster, client::ClientIdentity identity, BulkProgress progress);

  // `is_repeat`: the step may have been tried before, so objects that already exist are not an error.
  awaitable<Result<void>> create(const CreateStep& step, bool is_repeat);
  awaitable<Result<void>> remove(const DeleteStep& step);
  // Returns at once when the load runs in the background, else when no more objects arrive.
  awaitable<Result<void>> load(const LoadStep& step);
  // See WorkloadRunner::run.
  awaitable<Result<std::string>> perf(const PerfStep& step);
  // See ProgramRunner::run.
  awaitable<Result<std::string>> exec(const ExecStep& step);

  // Why a background load has ended early; "" = none has.
  std::string problem() const;
  // Stops all tasks. Must be called before this is destroyed.
  awaitable<void> stop();

 private:
  const Env& env_;
  Cluster& cluster_;
  client::ApiClient client_;
  BulkProgress progress_;
  ProgramRunner program_runner_;
  std::vector<std::unique_ptr<Load>> loads_;
  std::optional<WorkloadRunner> workload_;
  TaskGroup tasks_;
};

}  // namespace kubeloop::simulator
