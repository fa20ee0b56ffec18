// Tries changes on a copy of the scheduler's cache: adds nodes, places pods by the real filters, and drains nodes. It
// knows no extender. Pure.
#pragma once
#include <map>
#include <span>
#include <string>
#include <vector>

#include "scheduler/cache.hpp"
#include "scheduler/devices/allocator.hpp"
#include "scheduler/schedule_pod.hpp"

namespace kubeloop::scheduler {

// Whether the pod comes and goes with its node: that of a DaemonSet, a static pod, or an imported one of these.
bool is_tied_to_node(const api::Pod& pod);

// Adds a node like `model` under another name, with a copy of each of `daemons`.
void add_trial_node(Cache& cache, const api::Node& model, const std::string& name, std::span<const PodInfoPtr> daemons);
// With its pods. Does nothing if the cache has no such node.
void remove_trial_node(Cache& cache, const std::string& name);

class TrialCluster {
 public:
  // `cache` must outlive it. No pod is preempted.
  TrialCluster(Cache& cache, std::vector<Profile> profiles);

  Cache& cache() { return cache_; }
  // Why the filters reject the pod there; "" if it fits.
  std::string rejection(const PodInfo& pod, const std::string& node);
  // Puts the pod on the first of `nodes` that takes it. Each search begins where the last one has ended.
  bool place_on_any(const PodInfo& pod, std::span<const std::string> nodes);
  void place(const PodInfo& pod, const std::string& node);
  // If all its pods find other nodes, they move there, and the node is gone.
  bool drain(const std::string& name);

 private:
  [[nodiscard]] const Profile& profile_for(const PodInfo& pod) const;
  bool reschedule(const PodInfo& old);
  void release_claims(const std::vector<PodInfoPtr>& pods);
  void set_allocation(const ClaimPtr& claim, std::optional<api::DeviceAllocation> allocation);

  Cache& cache_;
  std::vector<Profile> profiles_;
  std::map<std::string, ClaimPtr> claims_before_;  // this drain
  Rng rng_{1};
  std::size_t next_start_ = 0;
};

}  // namespace kubeloop::scheduler
