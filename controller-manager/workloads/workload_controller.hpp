// The acting half of the controllers of StatefulSets, DaemonSets and CronJobs: it queues a workload when it or one of
// its objects changes, asks the derived class for a SyncPlan, and carries the plan out. It never asks for a plan before
// the informers show all writes of the previous one.
#pragma once
#include <functional>
#include <map>

#include "controller-manager/controller.hpp"
#include "controller-manager/workloads/sync_plan.hpp"
#include "libs/client/event_recorder.hpp"

namespace kubeloop::controller_manager {

class WorkloadController : public Controller, private client::Reconciler {
 public:
  awaitable<void> run() override;
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const override { return {{name_, &queue_}}; }

 protected:
  // `name` is "statefulset", for example. It names the queue and the source of events.
  WorkloadController(ControllerContext context, std::string name, api::Resource kind, int workers);

  // Called only for a workload that the informer has.
  virtual SyncPlan plan(const std::string& key) = 0;

  // The constructor must pass every informer that the plan reads to one of these three functions.
  template <class T>
  void reads(client::Informer<T>& informer, const api::Resource& kind) {
    sources_[kind.plural] = {[&informer] { return informer.wait_until_synced(); },
                             [&informer] { return informer.revision(); }};
  }
  template <class T>
  void manages(client::Informer<T>& workloads) {
    reads(workloads, kind_);
    workloads.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      on_workload_change(client::key_of(after ? *after : *before), after ? &after->metadata : nullptr, revision);
    });
  }
  template <class T>
  void owns(client::Informer<T>& informer, const api::Resource& kind) {
    reads(informer, kind);
    informer.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      on_object_change(before ? &before->metadata : nullptr, after ? &after->metadata : nullptr, revision);
    });
  }
  void enqueue(const std::string& key, client::Cause cause);

  ControllerContext context_;

 private:
  struct Source {
    std::function<awaitable<void>()> wait_until_synced;
    std::function<std::uint64_t()> revision;
  };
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
  awaitable<Result<client::ReconcileResult>> reconcile(std::string key, client::Cause cause) override;
  awaitable<void> send(WriteSequence writes, Sync* sync);
  awaitable<Result<std::string>> request(WorkloadWrite& write, const Sync& sync);
  void note_success(const WorkloadWrite& write, const std::string& answer, const Sync& sync);
  void record(const WorkloadEvent& event, const Sync& sync, const std::string& ending = "");

  std::string name_;
  api::Resource kind_;
  int workers_;
  client::EventRecorder events_;
  client::WorkQueue queue_;
  std::map<std::string_view, Source> sources_;                  // by plural
  std::map<std::string, std::shared_ptr<Workload>> workloads_;  // by "namespace/name"
};

}  // namespace kubeloop::controller_manager
