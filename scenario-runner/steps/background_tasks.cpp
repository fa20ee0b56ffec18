// Runs create, delete, load and exec steps, and reports why a load in the background has failed.
#include "scenario-runner/steps/background_tasks.hpp"

namespace kubeloop::simulator {

BackgroundTasks::BackgroundTasks(const Env& env, Cluster& cluster, client::ClientIdentity identity,
                                 BulkProgress progress)
    : env_(env),
      cluster_(cluster),
      client_(cluster.admin(), std::move(identity)),
      progress_(std::move(progress)),
      program_runner_(env, cluster),
      tasks_(env) {}

awaitable<Result<void>> BackgroundTasks::create(const CreateStep& step, bool is_repeat) {
  return create_many(env_, tasks_, client_, step, is_repeat, progress_);
}

awaitable<Result<void>> BackgroundTasks::remove(const DeleteStep& step) {
  return delete_many(env_, tasks_, client_, step, progress_);
}

awaitable<Result<void>> BackgroundTasks::load(const LoadStep& step) {
  // The number gives two loads with the same name different arrival times.
  Rng random = env_.rng.fork("load/" + step.what.name + "/" + std::to_string(loads_.size()));
  loads_.push_back(std::make_unique<Load>(env_, tasks_, client_, step, random));
  Load& load = *loads_.back();
  load.start();
  if (step.is_in_background) co_return Result<void>();
  auto ended = co_await load.wait_for_end();
  co_return ended;
}

awaitable<Result<std::string>> BackgroundTasks::exec(const ExecStep& step) {
  return program_runner_.run(step);
}

awaitable<Result<std::string>> BackgroundTasks::perf(const PerfStep& step) {
  // Only a cluster in real time has a kubeconfig.
  if (!workload_) workload_.emplace(env_, client_, cluster_.kubeconfig().has_value());
  return workload_->run(*step.operation);
}

std::string BackgroundTasks::problem() const {
  for (const auto& load : loads_) {
    if (auto error = load->error()) return "a load in the background ended: " + error->message();
  }
  return "";
}

awaitable<void> BackgroundTasks::stop() {
  if (workload_) co_await workload_->stop();
  co_await tasks_.stop_and_join();
}

}  // namespace kubeloop::simulator
