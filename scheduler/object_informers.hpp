// The informers for all kinds in ClusterObjects. They keep its tables up to date, and report each change as an event
// that may wake waiting pods. Owned by the Scheduler.
#pragma once
#include <functional>
#include <memory>
#include <vector>

#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "scheduler/framework/cluster_objects.hpp"

namespace kubeloop::scheduler {

class ObjectInformers {
 public:
  // Called after the table has changed.
  using Handler = std::function<void(const ClusterEvent&)>;

  // `objects` must outlive the informers' tasks.
  ObjectInformers(const Env& env, const client::ApiClient& client, ClusterObjects& objects, const Handler& handler);

  // Spawns one task for each kind.
  void start(TaskGroup& tasks);

  // Whether all tables have their first list. No pod may be scheduled before: its claims would seem to be missing.
  bool is_synced() const;
  awaitable<void> wait_until_synced();

 private:
  // An informer without the type of its objects.
  struct Kind {
    std::string plural;
    std::function<awaitable<void>()> run, wait_until_synced;
    std::function<bool()> is_synced;
  };

  std::vector<Kind> kinds_;
};

}  // namespace kubeloop::scheduler
