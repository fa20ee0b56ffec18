// The scheduler's metrics, with the names and buckets that kube-scheduler has. Owned by the scheduler.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/metrics.hpp"

namespace kubeloop::scheduler {

class SchedulerMetrics {
 public:
  // One run of the plugins for one pod.
  void count_algorithm(Duration took);
  // `result`: "scheduled", "unschedulable" or "error". `took` includes the binding.
  void count_attempt(std::string_view profile, std::string_view result, Duration took);
  // `took`: since the pod's first attempt.
  void count_scheduled_pod(int attempts, Duration took);
  void count_preemption(std::size_t victims);
  std::string text() const { return registry_.text(); }

 private:
  metrics::Registry registry_;
};

}  // namespace kubeloop::scheduler
