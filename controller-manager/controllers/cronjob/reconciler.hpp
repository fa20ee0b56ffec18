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
      : WorkloadController(context, "cronjob", api::kCronJobs, context.options.concurrent_cron_job_syncs) {
    auto& informers = context.informers;
    manages(informers.cron_jobs);
    owns(informers.jobs, api::kJobs);
    informers.jobs.add_handler(
        [this](const auto& before, const auto& after, std::uint64_t) { jobs_.apply(before, after); });
  }

 private:
  SyncPlan plan(const std::string& key) override {
    auto cron_job = context_.informers.cron_jobs.find(key);
    return plan_cron_job(*cron_job, jobs_.of(cron_job->metadata.uid), context_.env.clock.wall());
  }

  OwnedIndex<api::Job> jobs_;
};

}  // namespace kubeloop::controller_manager
