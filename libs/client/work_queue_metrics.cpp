// The metrics of work queues, with the names and buckets that they have in Kubernetes.
#include <fmt/format.h>

#include "libs/client/work_queue.hpp"

namespace kubeloop::client {
namespace {

constexpr const char* kQueueBuckets[] = {"1e-08", "1e-07", "1e-06", "1e-05", "0.0001", "0.001",
                                         "0.01",  "0.1",   "1",     "10",    "+Inf"};

}  // namespace

void WorkQueue::Durations::add(Duration duration) {
  std::size_t bucket = 0;
  for (Duration bound = 10ns; duration > bound && bucket + 1 < buckets.size(); bound *= 10) ++bucket;
  ++buckets[bucket];
  sum += duration;
}

std::string queue_metrics(const std::vector<std::pair<std::string, const WorkQueue*>>& queues) {
  std::string text;
  const auto plain = [&](const char* metric, const char* type, auto value_of) {
    text += fmt::format("# TYPE workqueue_{} {}\n", metric, type);
    for (const auto& [name, queue] : queues)
      text += fmt::format("workqueue_{}{{name=\"{}\"}} {}\n", metric, name, value_of(*queue));
  };
  const auto histogram = [&](const char* metric, WorkQueue::Durations WorkQueue::Counts::* member) {
    text += fmt::format("# TYPE workqueue_{} histogram\n", metric);
    for (const auto& [name, queue] : queues) {
      const auto durations = queue->counts().*member;
      std::uint64_t count = 0;
      for (std::size_t i = 0; i < durations.buckets.size(); ++i) {
        count += durations.buckets[i];
        text += fmt::format("workqueue_{}_bucket{{name=\"{}\",le=\"{}\"}} {}\n", metric, name, kQueueBuckets[i], count);
      }
      text += fmt::format("workqueue_{}_sum{{name=\"{}\"}} {}\n", metric, name, durations.sum / 1.0s);
      text += fmt::format("workqueue_{}_count{{name=\"{}\"}} {}\n", metric, name, count);
    }
  };
  plain("depth", "gauge", [](const auto& queue) { return queue.depth(); });
  plain("adds_total", "counter", [](const auto& queue) { return queue.counts().adds; });
  plain("retries_total", "counter", [](const auto& queue) { return queue.counts().retries; });
  plain("unfinished_work_seconds", "gauge", [](const auto& queue) { return queue.counts().unfinished / 1.0s; });
  plain("longest_running_processor_seconds", "gauge",
        [](const auto& queue) { return queue.counts().longest_unfinished / 1.0s; });
  histogram("queue_duration_seconds", &WorkQueue::Counts::waiting);
  histogram("work_duration_seconds", &WorkQueue::Counts::working);
  return text;
}

}  // namespace kubeloop::client
