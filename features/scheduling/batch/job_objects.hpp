// The Kubernetes objects of a batch job: its Job, PodGroup and priority class, with the labels and annotations that
// the coscheduling plugin, Volcano and Kueue expect. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <string>

#include "scenario-runner/language/job_trace.hpp"

namespace kubeloop::simulator {

inline constexpr const char* kJobsNamespace = "default";

struct JobObjects {
  GroupKind groups = GroupKind::kNone;
  bool is_for_kueue = false;
  std::string scheduler_name;
  std::string gpu_resource;
  std::string kueue_version;  // the apiVersion of its kinds

  nlohmann::json job(const BatchJob& job) const;
  // Only if there are `groups`.
  nlohmann::json group(const BatchJob& job) const;
  // With Kueue, a WorkloadPriorityClass, so that only Kueue preempts.
  nlohmann::json priority_class(std::int64_t priority) const;
};

// `job` is as the API server has it now: a queueing controller may have changed its template.
nlohmann::json pod_of_job(const nlohmann::json& job, const std::string& name);

}  // namespace kubeloop::simulator
