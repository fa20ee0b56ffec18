// The writes of one sync of a Job, in the order that tracking.hpp explains: it deletes and creates pods, writes the
// status, removes the finalizers of ended pods, and writes the status again. Pure, apart from the JobMemory.
#pragma once
#include "controller-manager/controllers/job/tracking.hpp"
#include "controller-manager/framework/effects.hpp"

namespace kubeloop::controller_manager {

// What the controller remembers about a Job.
struct JobMemory {
  PodBackoff backoff;
  bool may_adopt = true;        // pods without a controller may match
  bool is_unconfirmed = false;  // a pod may have been created in spite of an error
};

// Changes of pods and of the status are collected for this long.
inline constexpr Duration kJobBatchPeriod = std::chrono::seconds(1);

// Adopts a pod together with the tracking finalizer, so that every pod that is counted has been tracked, or releases
// it.
void plan_job_ownership(const api::Job& job, const api::Pod& pod, Effects& effects);

// Removes the tracking finalizer.
Write untrack(const api::Pod& pod);

Effects plan_job(Assessment assessment, const std::shared_ptr<JobMemory>& memory, WallTime now);

}  // namespace kubeloop::controller_manager
