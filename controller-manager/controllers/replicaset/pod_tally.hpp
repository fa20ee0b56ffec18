// Counts the pods of one ReplicaSet incrementally, one pod event at a time, so that a reconciliation costs the same
// with ten pods and with ten thousand. Must be rebuilt when the set's selector, template or minReadySeconds change.
// Owned by the ReplicaSet controller.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "controller-manager/framework/owned_pods.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

// Counts of the pods that the set controls and selects. Source: calculateStatus in Kubernetes' replica_set_utils.
struct ReplicaCounts {
  std::int64_t active = 0;                                   // neither ended nor being deleted
  std::int64_t fully_labeled = 0, ready = 0, available = 0;  // of the active ones
  std::int64_t terminating = 0;
};

class PodTally {
 public:
  using Ptr = OwnedPods::Ptr;

  // Counts `owned`, the set's pods, and `orphans`, the pods of its namespace without a controller. Fails with 400 if
  // the selector is empty or malformed.
  static Result<PodTally> make(const api::ReplicaSet& set, const OwnedPods::Pods& owned,
                               const OwnedPods::Pods& orphans);

  // Applies an event of an owned pod; null means that the pod was not, or is no longer, owned by the set. Returns
  // whether anything changed that a sync depends on.
  bool apply(const Ptr& before, const Ptr& after);
  // The same for a pod without a controller.
  bool apply_orphan(const Ptr& before, const Ptr& after);

  // `now` must not decrease between calls.
  ReplicaCounts counts(WallTime now);
  // How long until the next ready pod becomes available; no value if none is waiting.
  std::optional<Duration> next_available(WallTime now) const;

  // Whether an owned pod is active and selected.
  bool is_counted(const api::Pod& pod) const;
  // Keys of active pods to adopt (selected, without a controller) and to release (owned, no longer selected).
  const std::set<std::string>& to_adopt() const { return to_adopt_; }
  const std::set<std::string>& to_release() const { return to_release_; }

  // Whether the tally is still valid for this version of the set.
  bool fits(const api::ReplicaSet& set) const;

 private:
  struct PodState;
  PodState state_of(const api::Pod& pod) const;
  void count(const PodState& state, const std::string& key, int sign);

  api::LabelSelector selector_;
  std::string selector_text_, template_text_;
  api::StringMap template_labels_;
  Duration min_ready_{};
  ReplicaCounts counts_;  // `available` excludes the pods in `waiting_`
  // Ready pods that are not available yet: the time they became ready -> their number.
  std::map<WallTime, std::int64_t> waiting_;
  WallTime available_if_ready_by_ = WallTime::min();
  std::set<std::string> to_adopt_, to_release_;
};

}  // namespace kubeloop::controller_manager
