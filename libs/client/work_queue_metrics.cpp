// The metrics of work queues, with the names and buckets that they have in Kubernetes.
#include "libs/base/metrics.hpp"
#include "libs/client/work_queue.hpp"

namespace kubeloop::client {
namespace {

namespace of_queues {

using metrics::Definition;
using enum metrics::Type;
constexpr double kBounds[] = {1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 0.001, 0.01, 0.1, 1, 10};
constexpr Definition kDepth{kGauge, "workqueue_depth", "name", "Keys that are ready to be worked on."};
constexpr Definition kAdds{kCounter, "workqueue_adds_total", "name", "Keys added."};
constexpr Definition kRetries{kCounter, "workqueue_retries_total", "name", "Keys added again after a failure."};
constexpr Definition kUnfinished{kGauge, "workqueue_unfinished_work_seconds", "name",
                                 "Time spent so far on the keys in progress."};
constexpr Definition kLongest{kGauge, "workqueue_longest_running_processor_seconds", "name",
                              "Time spent so far on the oldest key in progress."};
constexpr Definition kWaits{kHistogram, "workqueue_queue_duration_seconds", "name", "Time that a key waits.", kBounds};
constexpr Definition kWork{kHistogram, "workqueue_work_duration_seconds", "name", "Time for the work on a key.",
                           kBounds};

}  // namespace of_queues
}  // namespace

void WorkQueue::Durations::add(Duration duration) {
  std::size_t bucket = 0;
  for (Duration bound = 10ns; duration > bound && bucket + 1 < buckets.size(); bound *= 10) ++bucket;
  ++buckets[bucket];
  sum += duration;
}

std::string queue_metrics(const std::vector<std::pair<std::string, const WorkQueue*>>& queues) {
  metrics::Registry out;
  for (const auto& [name, queue] : queues) {
    const auto counts = queue->counts();
    out.series(of_queues::kDepth, {name}).set(queue->depth());
    out.series(of_queues::kAdds, {name}).set(counts.adds);
    out.series(of_queues::kRetries, {name}).set(counts.retries);
    out.series(of_queues::kUnfinished, {name}).set(metrics::seconds(counts.unfinished));
    out.series(of_queues::kLongest, {name}).set(metrics::seconds(counts.longest_unfinished));
    out.series(of_queues::kWaits, {name}).set_buckets(counts.waiting.buckets, metrics::seconds(counts.waiting.sum));
    out.series(of_queues::kWork, {name}).set_buckets(counts.working.buckets, metrics::seconds(counts.working.sum));
  }
  return out.text();
}

}  // namespace kubeloop::client
