// Compares two replays of the same jobs, job by job. The pods of a job are interchangeable, and so are nodes that are
// equal and equally full, because batch schedulers break such ties at random. Pure.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/regression/job_history.hpp"

namespace kubeloop::simulator {

struct JobChange {
  std::string job;
  std::string effect;  // of a few kinds, which the headline counts: "later", "earlier", ...
  std::string why;
};

struct JobChanges {
  std::size_t count = 0;           // of all jobs
  std::size_t ties = 0;            // jobs that are only on other nodes that are interchangeable
  std::vector<JobChange> changed;  // in order of arrival
  std::set<std::string> queues;
  std::string mismatch;  // not empty if the sides have replayed different jobs; then no job is compared
};

JobChanges compare_jobs(const BatchHistory& a, const BatchHistory& b);

}  // namespace kubeloop::simulator
