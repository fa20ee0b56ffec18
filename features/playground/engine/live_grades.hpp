// Grades a lab while the learner works. A grading sends requests and runs programs, so it must be repeated when saved
// work is replayed, and it costs as much as a minute of the cluster. So it runs soon after a change, and else seldom.
#pragma once
#include "features/labs/virtual-time/virtual_lab.hpp"
#include "features/web/ui/feed.hpp"

namespace kubeloop::playground {

class LiveGrades {
 public:
  // `feed` tells of the cluster's writes. Both must outlive this.
  LiveGrades(lab::VirtualLab& lab, const simulator::Feed& feed) : lab_(lab), feed_(feed) {}

  // Goes on until it is cancelled.
  awaitable<void> run();
  // A command has ended, or an editor was closed.
  void note_activity();
  // Grades at once, and keeps the result.
  awaitable<void> grade_now();

  const Result<lab::TaskResult>& latest() const { return latest_; }
  // Grows with each result.
  int count() const { return count_; }

 private:
  // Whether an object, a file or the progress has changed since the last call.
  bool take_change();
  std::uint64_t hash_of_machines();

  lab::VirtualLab& lab_;
  const simulator::Feed& feed_;
  Result<lab::TaskResult> latest_ = failure(503, "ServiceUnavailable", "");
  int count_ = 0;
  Instant active_at_{};
  bool has_new_activity_ = false;
  std::uint64_t seen_step_ = 0;
  std::uint64_t seen_machines_ = 0;
};

}  // namespace kubeloop::playground
