// Reads the values that the job controller needs from a Job and from each of its pods. Pure. Source: pkg/controller/job
// in Kubernetes.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "controller-manager/framework/owned_pods.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

inline constexpr const char* kTrackingFinalizer = "batch.kubernetes.io/job-tracking";
inline constexpr const char* kIndexKey = "batch.kubernetes.io/job-completion-index";  // annotation and label
inline constexpr const char* kIndexFailures = "batch.kubernetes.io/job-index-failure-count";
inline constexpr const char* kIndexIgnoredFailures = "batch.kubernetes.io/job-index-ignored-failure-count";

bool is_indexed(const api::Job& job);
bool is_suspended(const api::Job& job);
// Has the condition Complete=True or Failed=True.
bool is_finished(const api::Job& job);
// Whether spec.managedBy names another controller, so that this one must ignore the job.
bool is_managed_elsewhere(const api::Job& job);
// Whether a pod is replaced only after it has ended, rather than as soon as it is being deleted.
bool replaces_only_failed(const api::Job& job);
// The template's restartPolicy, or "" if it has none.
std::string restart_policy_of(const api::Job& job);

bool is_tracked(const api::Pod& pod);  // has the tracking finalizer: not counted in the status yet
bool is_failed(const api::Pod& pod, const api::Job& job);
// The pod's completion index; no value if it is missing or malformed.
std::optional<std::int64_t> completion_index(const api::Pod& pod);
// The value of kIndexFailures or kIndexIgnoredFailures; 0 if it is missing.
std::int64_t failure_count(const api::Pod& pod, const char* annotation);
// When the pod ended: the first known of its containers' end, Ready becoming False, its deletion, and its creation.
WallTime finish_time(const api::Pod& pod);

}  // namespace kubeloop::controller_manager
