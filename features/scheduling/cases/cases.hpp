// Makes clusters for scheduling tests: random ones that give every plugin work, and small ones from large ones.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

// generate.cpp. The same arguments give the same objects. Most pods wait at the start; others arrive and leave later.
std::vector<nlohmann::json> generate_cluster(std::uint64_t seed, int nodes, int pods);

// generate_jobs.cpp. A day of jobs in three queues, which keeps about three quarters of the GPUs of `nodes` busy, with
// a scenario and the configuration for `system`: "coscheduling", "volcano", "kueue" or "". Returns the files by name.
// The same arguments give the same files.
struct JobDay {
  std::string name;  // of the scenario
  std::string system;
  std::uint64_t seed = 1;
  int nodes = 1;
  int jobs = 1;
  std::optional<KubernetesRelease> release;
};
std::map<std::string, std::string> generate_job_day(const JobDay& day);

// shrink.cpp. Removes objects from a settled dump for as long as `still_differs`. Returns whether no single one more
// can go; false if the trials were used up.
inline constexpr int kMaxShrinkTrials = 1000;
Result<bool> shrink_dump(Dump& dump, const std::function<Result<bool>(const Dump&)>& still_differs);
// The same for the fields of its objects. The dump stays one that the API server accepts.
Result<bool> shrink_fields(Dump& dump, const std::function<Result<bool>(const Dump&)>& still_differs);

}  // namespace kubeloop::simulator
