// Adds and removes the nodes of pools as Cluster Autoscaler does, and stands in for their cloud. It runs in the
// scheduler, whose cache and filters it uses. After a restart it asks again for the nodes that had not booted.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "libs/base/task_group.hpp"
#include "libs/client/event_recorder.hpp"
#include "libs/client/informer.hpp"
#include "scheduler/autoscaling/scale_down.hpp"
#include "scheduler/autoscaling/scale_up.hpp"

namespace kubeloop::scheduler {

class Autoscaler {
 public:
  // The arguments must outlive it, and `pods` must not run yet.
  Autoscaler(const Env& env, const client::ApiClient& client, TaskGroup& tasks, const Cache& cache,
             const std::vector<Profile>& profiles, client::Informer<api::Pod>& pods, std::vector<ScalingPool> pools);

  // Looks at the cluster every 10 seconds, until it is cancelled.
  awaitable<void> run();

  [[nodiscard]] bool awaits_nodes() const { return !coming_.empty(); }
  // The pool that would add a node if this pod were Pending; null if none would.
  [[nodiscard]] const ScalingPool* pool_for(const PodInfoPtr& pod) const;
  // From now on, the zone delivers no node.
  void close_zone(const std::string& zone) { closed_zones_.insert(zone); }

 private:
  struct Coming {
    NodeGroup group;
    Instant asked_at;
  };

  [[nodiscard]] std::vector<NodeGroup> node_groups() const;
  [[nodiscard]] bool is_cluster_healthy() const;
  void scale_up();
  void begin_scale_up(const std::vector<ScaleUp>& options);
  awaitable<void> boot(std::string name, api::Reason reason);
  void scale_down();
  awaitable<void> untaint(std::string name);
  awaitable<void> remove(UnneededNode unneeded);
  awaitable<bool> evict(client::ApiClient client, PodInfoPtr pod);
  awaitable<Result<std::string>> set_taint(client::ApiClient client, std::string name, bool is_wanted);
  void record(const api::ObjectMeta& about, const char* reason, const std::string& message);

  Env env_;
  client::ApiClient client_;
  TaskGroup& tasks_;
  const Cache& cache_;
  const std::vector<Profile>& profiles_;
  std::vector<ScalingPool> pools_;
  client::Informer<api::DaemonSet> daemon_sets_;
  client::EventRecorder events_;
  std::map<std::string, std::shared_ptr<const api::Pod>> pending_;  // by key
  std::map<std::string, std::string> refusals_;                     // what each of them was last told
  std::map<std::string, Coming> coming_;                            // by name, until the node is Ready
  std::map<std::string, Instant> unneeded_since_;
  std::map<std::string, bool> leaving_;  // nodes, and whether they had pods
  std::set<std::string> closed_zones_;
  std::optional<Instant> scaled_up_at_;
};

}  // namespace kubeloop::scheduler
