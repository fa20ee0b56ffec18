// The PlanController of StatefulSets, DaemonSets and CronJobs. It queues a workload when it or one of its objects
// changes. Their plans create and delete many pods at once, which no revision in a request can guard against late
// informers. So it never asks for a plan before the informers show all writes of the previous one.
#pragma once
#include <functional>
#include <map>

#include "controller-manager/plan_controller.hpp"
#include "controller-manager/workloads/sync_plan.hpp"

namespace kubeloop::controller_manager {

class WorkloadController : public PlanController {
 protected:
  WorkloadController(const ControllerContext& context, Setup setup, api::Resource kind)
      : PlanController(context, setup), kind_(kind) {}

  // Called only for a workload that the informer has.
  virtual SyncPlan plan_sync(const std::string& key) = 0;

  // The constructor must pass the informer of every kind that the plan writes to one of these three functions.
  template <class T>
  void writes(client::Informer<T>& informer, const api::Resource& kind) {
    read(informer);
    seen_revisions_[kind.plural] = [&informer] { return informer.revision(); };
  }
  template <class T>
  void manages(client::Informer<T>& workloads) {
    writes(workloads, kind_);
    workloads.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      on_workload_change(client::key_of(after ? *after : *before), after ? &after->metadata : nullptr, revision);
    });
  }
  template <class T>
  void owns(client::Informer<T>& informer, const api::Resource& kind) {
    writes(informer, kind);
    informer.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      on_object_change(before ? &before->metadata : nullptr, after ? &after->metadata : nullptr, revision);
    });
  }
  void enqueue(const std::string& key, client::Cause cause);

 private:
  struct Workload {
    api::ObjectMeta metadata;
    std::map<std::string_view, std::uint64_t> written;  // the revision of the last write, by plural
  };
  struct Sync {
    std::shared_ptr<Workload> workload;
    client::Cause cause;
    std::optional<Status> error;
  };

  void on_workload_change(const std::string& key, const api::ObjectMeta* workload, client::Cause cause);
  void on_object_change(const api::ObjectMeta* before, const api::ObjectMeta* after, client::Cause cause);
  awaitable<Result<Effects>> ask_and_plan(std::string key, client::Cause cause) override;
  awaitable<void> send(WriteSequence sequence, Sync* sync);
  awaitable<Result<std::string>> request(WorkloadWrite& write, const Sync& sync);
  void note_success(const WorkloadWrite& write, const std::string& answer, const Sync& sync);
  void record(const WorkloadEvent& event, const Sync& sync, const std::string& ending = "");

  api::Resource kind_;
  std::map<std::string_view, std::function<std::uint64_t()>> seen_revisions_;  // by plural
  std::map<std::string, std::shared_ptr<Workload>> workloads_;                 // by "namespace/name"
};

}  // namespace kubeloop::controller_manager
