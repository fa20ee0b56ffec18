// The CronJob controller: creates a Job at every scheduled time, and deletes old ones. Of several missed times it makes
// up only for the last. No time gets two Jobs, because a Job is named after its time, and is not deleted before the
// CronJob's status has that time. Source: Kubernetes' cronjob_controllerv2.
#pragma once
#include "controller-manager/workloads/workload_controller.hpp"

namespace kubeloop::controller_manager {

// `jobs` are those that the CronJob controls. Pure (plan.cpp).
SyncPlan plan_cron_job(const api::CronJob& cron_job, const OwnedIndex<api::Job>::Objects& jobs, WallTime now);

class CronJobs final : public WorkloadController {
 public:
  explicit CronJobs(const ControllerContext& context)
      : WorkloadController(context, {"cronjob", "cronjob-controller", context.options.concurrent_cron_job_syncs},
                           api::kCronJobs) {
    manages(informers_.cron_jobs);
    owns(informers_.jobs, api::kJobs);
    informers_.jobs.add_handler(
        [this](const auto& before, const auto& after, std::uint64_t) { jobs_.apply(before, after); });
  }

 private:
  SyncPlan plan_sync(const std::string& key) override {
    auto cron_job = informers_.cron_jobs.find(key);
    return plan_cron_job(*cron_job, jobs_.of(cron_job->metadata.uid), wall());
  }

  OwnedIndex<api::Job> jobs_;
};

}  // namespace kubeloop::controller_manager
