// Runs numbered jobs in forked processes, and collects their results.
#pragma once
#include <functional>
#include <string>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

struct WorkerJobs {
  std::size_t count = 0;
  int workers = 0;  // 0: one for each core
  // Each job gets a new process, and so starts from the caller's state, whatever other jobs have changed.
  bool forks_each = false;
  std::function<std::string(std::size_t job)> work;  // runs in a worker; returns text without newlines
  // In any order. If the process has died, the error's message says how.
  std::function<void(std::size_t job, const Result<std::string>&)> on_result;
  std::function<bool(std::size_t job)> skips;  // asked when the job is next; may be null
  std::function<bool()> has_quit;              // ends all workers; may be null
};

// What `workers` stands for: itself, or for 0 the number of cores that this process may use.
int worker_count(int workers);

// The caller must have only one thread. 500 if no process can be started.
Result<void> run_in_workers(const WorkerJobs& jobs);

}  // namespace kubeloop::simulator
