// Records what an envtest suite does with its API server, and writes the HTML report of `envtest --report-dir`.
#pragma once
#include <memory>
#include <string>

#include "scenario-runner/checks/loop_watch.hpp"

namespace kubeloop::cli {

class EnvtestReport {
 public:
  explicit EnvtestReport(const Env& env) : env_(env), flow_(env), tasks_(env) {}

  // The API server need not be ready yet. finish() must follow.
  void start(std::unique_ptr<http::Transport> admin);
  // Writes envtest-PID.html into the directory, unless nothing was recorded. Prints its path or the error on stderr.
  awaitable<void> finish(std::string directory);

 private:
  const Env& env_;
  std::unique_ptr<http::Transport> admin_;
  simulator::FlowRecord flow_;
  std::unique_ptr<simulator::LoopWatch> watch_;
  TaskGroup tasks_;
};

}  // namespace kubeloop::cli
