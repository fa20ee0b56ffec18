// Runs several scenarios in virtual time at once, each in a process of its own.
#pragma once
#include <cstddef>
#include <functional>

#include "scenario-runner/sweep/worker_messages.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

// Calls `run` in a worker for each number below `count`, and gives `take` the reports in that order, until the user
// quits. The report of a worker that has died has only that error. Fails if no worker can be started.
Result<void> run_in_parallel(const WorkerSettings& settings, std::size_t count,
                             const std::function<RunReport(std::size_t)>& run,
                             const std::function<void(RunReport)>& take);

}  // namespace kubeloop::simulator
