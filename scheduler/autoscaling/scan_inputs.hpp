// Tells whether a scan of the autoscaler could find anything other than the last one did, so that a cluster at rest is
// not read every ten seconds. It may answer yes without need, but never no. Pure; owned by the Autoscaler.
#pragma once
#include <cstddef>
#include <set>

#include "libs/base/time.hpp"
#include "scheduler/cache.hpp"

namespace kubeloop::scheduler {

class ScanInputs {
 public:
  // These must get every event of their kind. `after` is null for a deletion, `before` for an addition.
  void note_pod(const api::Pod* after);
  void note_node(const api::Node* before, const api::Node* after);
  // Anything else that a scan reads has changed, or the scan has left something to do.
  void note_change() { has_changed_ = true; }
  // At the beginning of a scan.
  void note_scan(const Cache& cache, WallTime now);

  [[nodiscard]] bool have_changed(const Cache& cache, WallTime now) const;
  // When they change by the time alone; null if they never do.
  [[nodiscard]] const WallTime* next_deadline() const { return deadlines_.empty() ? nullptr : &*deadlines_.begin(); }

 private:
  bool has_changed_ = true;
  std::size_t pod_count_ = 0;     // in the cache, which assumes pods without an event
  std::set<WallTime> deadlines_;  // at which a pod may stop keeping its node
};

}  // namespace kubeloop::scheduler
