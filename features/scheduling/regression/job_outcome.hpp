// Measures a replay of jobs: how long each job waits, and how the GPUs are used over time. outcome_of_jobs() in
// outcome.hpp makes the figures from these. Pure.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "features/scheduling/regression/outcome.hpp"

namespace kubeloop::simulator {

// The seconds from its arrival to its end in which the job did not have all its pods, also after a preemption. An
// unfinished job ends with the replay.
double job_wait(const JobHistory& job, const BatchHistory& history);
std::int64_t preemptions_of(const JobHistory& job);
std::int64_t gpus_of(const BatchHistory& history);
// Whether the nodes have too few GPUs for it even when they are empty.
bool is_too_large(const JobHistory& job, const BatchHistory& history);

using JobNames = std::set<std::string_view>;  // they point into a history
// `queue` is empty for all jobs.
JobNames unfinished_jobs_of(const BatchHistory& history, std::string_view queue = "");
JobNames unfinished_in_both(const BatchHistory& a, const BatchHistory& b);
// "a, b, c and 4 more"
std::string job_names_text(const JobNames& names);

// The state of the cluster from one instant to the next.
struct GpuUse {
  double from = 0;
  double until = 0;
  std::int64_t working = 0;     // GPUs of jobs that have all their pods
  std::int64_t held = 0;        // GPUs of jobs that are placed in part
  std::int64_t fragmented = 0;  // free GPUs on the nodes in use
  std::int64_t nodes = 0;       // in use
  std::map<std::string, std::int64_t> requested;  // GPUs, by node
  std::vector<const JobRun*> started;             // at `from`
};
// Calls `visit` for each instant at which a run starts or ends, in order.
void visit_gpu_use(const BatchHistory& history, const std::function<void(const GpuUse&)>& visit);

// "300 jobs, all done after 26h10m; median wait 4m, worst 3h; GPU use 71 %". The outcome must be one of jobs.
std::string batch_summary(const RunOutcome& outcome);
// Names the unfinished jobs, in a line for each cause.
std::vector<std::string> unfinished_job_lines(const BatchHistory& history);

}  // namespace kubeloop::simulator
