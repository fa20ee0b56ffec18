// Grades a lab while the learner works. Each grading is repeated when saved work is replayed, so it grades soon after
// the learner has done something, and then less and less often.
#pragma once
#include "lab-runner/lab_cluster.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::playground {

class LiveGrades {
 public:
  // `cluster` must outlive this.
  explicit LiveGrades(lab::LabCluster& cluster) : cluster_(cluster) {}

  // Goes on until it is cancelled.
  awaitable<void> run();
  void note_activity();
  // Grades at once, and keeps the result.
  awaitable<void> grade_now();

  const Result<lab::TaskResult>& latest() const { return latest_; }
  // Grows with each result.
  int count() const { return count_; }

 private:
  lab::LabCluster& cluster_;
  Result<lab::TaskResult> latest_ = failure(503, "ServiceUnavailable", "");
  int count_ = 0;
  Instant due_{};
  Duration pause_{};
  Signal changed_;
};

}  // namespace kubeloop::playground
