// Defines the scheduler's metrics, and reads its gauges at a scrape.
#include "scheduler/scheduler_metrics.hpp"

#include "libs/client/health_service.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::scheduler {
namespace {
namespace measured {

using metrics::Definition;
using enum metrics::Type;
constexpr double kAttemptBounds[] = {0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128,
                                     0.256, 0.512, 1.024, 2.048, 4.096, 8.192, 16.384};
constexpr double kPodBounds[] = {0.01,  0.02,  0.04,  0.08,  0.16,   0.32,   0.64,   1.28,    2.56,    5.12,
                                 10.24, 20.48, 40.96, 81.92, 163.84, 327.68, 655.36, 1310.72, 2621.44, 5242.88};
constexpr double kTriesBounds[] = {1, 2, 4, 8, 16};
constexpr double kVictimBounds[] = {1, 2, 4, 8, 16, 32, 64};
constexpr Definition kAttempts{kCounter, "scheduler_schedule_attempts_total", "profile,result",
                               "Attempts to schedule pods, by result."};
constexpr Definition kAttemptTime{kHistogram, "scheduler_scheduling_attempt_duration_seconds", "profile,result",
                                  "Time for an attempt, with its binding.", kAttemptBounds};
constexpr Definition kAlgorithmTime{kHistogram, "scheduler_scheduling_algorithm_duration_seconds", "",
                                    "Time for choosing a node.", kAttemptBounds};
constexpr Definition kPodTime{kHistogram, "scheduler_pod_scheduling_sli_duration_seconds", "attempts",
                              "Time from a pod's first attempt until it is bound.", kPodBounds};
constexpr Definition kPodTries{kHistogram, "scheduler_pod_scheduling_attempts", "", "Attempts until a pod is bound.",
                               kTriesBounds};
constexpr Definition kPreemptions{kCounter, "scheduler_preemption_attempts_total", "", "Preemptions that were begun."};
constexpr Definition kVictims{kHistogram, "scheduler_preemption_victims", "", "Victims of a preemption.",
                              kVictimBounds};
constexpr Definition kPendingPods{kGauge, "scheduler_pending_pods", "queue", "Pods that wait for a node, by queue."};
constexpr Definition kCacheSize{kGauge, "scheduler_cache_size", "type", "Objects in the scheduler's cache."};
constexpr Definition kInFlight{kGauge, "kubeloop_scheduler_requests_in_flight", "kind",
                               "Writes and notes on their way to the API server."};

}  // namespace measured
}  // namespace

void SchedulerMetrics::count_algorithm(Duration took) {
  registry_.series(measured::kAlgorithmTime).observe(took);
}

void SchedulerMetrics::count_attempt(std::string_view profile, std::string_view result, Duration took) {
  registry_.series(measured::kAttempts, {profile, result}).add();
  registry_.series(measured::kAttemptTime, {profile, result}).observe(took);
}

void SchedulerMetrics::count_scheduled_pod(int attempts, Duration took) {
  constexpr int kManyAttempts = 15;
  registry_.series(measured::kPodTime, {attempts >= kManyAttempts ? "15+" : std::to_string(attempts)}).observe(took);
  registry_.series(measured::kPodTries).observe(attempts);
}

void SchedulerMetrics::count_preemption(std::size_t victims) {
  registry_.series(measured::kPreemptions).add();
  registry_.series(measured::kVictims).observe(static_cast<double>(victims));
}

std::string Scheduler::metrics() const {
  metrics::Registry now;
  now.series(measured::kPendingPods, {"active"}).set(queue_.active_count());
  now.series(measured::kPendingPods, {"backoff"}).set(queue_.backoff_count());
  now.series(measured::kPendingPods, {"gated"}).set(queue_.gated_count());
  now.series(measured::kPendingPods, {"unschedulable"}).set(queue_.unschedulable_count());
  now.series(measured::kCacheSize, {"assumed_pods"}).set(cache_.assumed_count());
  now.series(measured::kCacheSize, {"nodes"}).set(cache_.nodes().size());
  now.series(measured::kCacheSize, {"pods"}).set(cache_.pod_count());
  now.series(measured::kInFlight, {"note"}).set(notes_);
  now.series(measured::kInFlight, {"write"}).set(writes_);
  return metrics_.text() + now.text() + client::task_failures_text(tasks_) + (elector_ ? elector_->metrics() : "");
}

}  // namespace kubeloop::scheduler
