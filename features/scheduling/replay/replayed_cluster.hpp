// The objects of a direct replay. It keeps the scheduler's cache and queue up to date, as informers would, and does to
// them what the API server and the controllers would do after a decision.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "features/scheduling/replay/arriving_objects.hpp"
#include "features/scheduling/replay/direct_replay.hpp"
#include "scheduler/object_changes.hpp"

namespace kubeloop::simulator {

class ReplayedCluster {
 public:
  // The profiles and the hooks must outlive it.
  ReplayedCluster(std::span<const scheduler::Profile> profiles, scheduler::QueueOptions options,
                  const ReplayHooks& hooks);

  // Until begin(), neither the queue nor the hooks hear of anything. `key` is that of the store.
  void put(const api::KindInfo& kind, std::string key, nlohmann::json object);
  void begin();
  void apply(const apiserver::Change& change, Instant now);

  // Before an attempt: shows the observer the custom objects that arrive with this pod.
  void let_arrive(const api::Pod& pod);
  // The pod is in flight. Binds it, or puts it back into the queue. Returns whether it is bound.
  bool carry_out(const scheduler::SchedulingQueue::PodPtr& queued, scheduler::Verdict& verdict);

  scheduler::Cache& cache() { return cache_; }
  scheduler::SchedulingQueue& queue() { return queue_; }
  Instant now() const { return now_; }

 private:
  using PodPtr = std::shared_ptr<api::Pod>;
  struct Document {
    const api::KindInfo* kind = nullptr;
    std::string key;
    nlohmann::json object;
  };

  // The verdict has a node. False if a plugin does not let the pod go there.
  bool bind(const scheduler::QueuedPod& queued, scheduler::Verdict& verdict);
  // Nominates the pod, or ends its nomination, and ends its victims.
  void refuse(const scheduler::QueuedPod& queued, const scheduler::Verdict& verdict);
  void add_pod(PodPtr pod);
  void remove_pod(const std::string& key);
  void set_other(std::string_view plural, const std::string& key, const nlohmann::json* object);
  void create_device_claim(nlohmann::json claim);
  void erase_device_claim(const std::string& names);
  void write(const scheduler::ApiWrite& write);
  void release_devices(const api::Pod& pod);
  void report(apiserver::Change change);
  void report_pod(const api::Pod& pod, apiserver::Change::Kind kind);

  const ReplayHooks& hooks_;
  scheduler::Cache cache_;
  scheduler::SchedulingQueue queue_;
  scheduler::ObjectChanges changes_{cache_, queue_};
  std::unordered_map<std::string, PodPtr> pods_;  // by "namespace/name"
  std::map<std::string, std::shared_ptr<const api::Node>> nodes_;
  std::map<std::string, Document> writable_;  // volumes and claims, by "plural/namespace/name"
  std::vector<PodPtr> first_pods_;
  std::vector<apiserver::Change> first_changes_;
  std::map<std::string, apiserver::Change> reported_pods_;  // by key of the store; only for an observer
  ArrivingObjects arriving_;
  bool has_begun_ = false;
  Instant now_{};
  std::int64_t starts_ = 0;
};

}  // namespace kubeloop::simulator
