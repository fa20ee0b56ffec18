// Applies pod and node events to the scheduler's cache and queue, in revision order. It changes nothing but the cache
// and the queue. Owned by the Scheduler, which calls it from its informers.
#pragma once
#include <memory>
#include <string>

#include "scheduler/cache.hpp"
#include "scheduler/scheduling_queue.hpp"

namespace kubeloop::scheduler {

class ObjectChanges {
 public:
  // Only the pods of the queue's profiles are queued; pods of all schedulers use capacity.
  ObjectChanges(Cache& cache, SchedulingQueue& queue) : cache_(cache), queue_(queue) {}

  // `before` is null for an addition, `after` for a deletion. A pod that has ended is treated as deleted.
  void on_pod(const std::shared_ptr<const api::Pod>& before, const std::shared_ptr<const api::Pod>& after, Instant now,
              std::uint64_t revision);
  void on_node(const std::shared_ptr<const api::Node>& before, const std::shared_ptr<const api::Node>& after,
               Instant now, std::uint64_t revision);

 private:
  void on_assigned(const PodInfoPtr& before, const PodInfoPtr& after, Instant now, std::uint64_t revision);
  void on_pending(const PodInfoPtr& before, const PodInfoPtr& after, Instant now, std::uint64_t revision);
  void on_deleted(const PodInfoPtr& before, Instant now, std::uint64_t revision);

  Cache& cache_;
  SchedulingQueue& queue_;
};

}  // namespace kubeloop::scheduler
