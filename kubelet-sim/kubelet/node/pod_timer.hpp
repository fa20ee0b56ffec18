// Wakes the worker of a pod for its next turn. Until then it keeps the schedule of the pod's steady probes: while
// nothing that they depend on has changed, their rounds are idle (docs/decisions/0018-skipped-heartbeats.md).
#pragma once
#include <memory>

#include "kubelet-sim/kubelet/lifecycle/lifecycle.hpp"
#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::kubelet_sim {

class PodTimer final : private IdleTimer {
 public:
  // Notifies `wake` at the turn's `wake_at`, or at the first round of probes that must run. Moves the `next_at` of
  // those on that it skips. All three must outlive this.
  PodTimer(Clock& clock, Turn& turn, Signal& wake);
  PodTimer(const PodTimer&) = delete;
  PodTimer& operator=(const PodTimer&) = delete;
  ~PodTimer();

 private:
  void arm();
  [[nodiscard]] bool can_skip(Instant now) const;
  void ring();
  // Repeats the probes that are due at `due_`, and moves that on.
  void repeat_round();
  [[nodiscard]] Instant next_due() const;
  [[nodiscard]] Instant idle_until() const override;
  SkippedRings skip_before(Instant end) override;

  Clock& clock_;
  Turn& turn_;
  Signal& wake_;
  Instant due_;
  Instant idle_since_{};  // the first ring at which Clock::changes() was `changes_`
  std::uint64_t changes_ = 0;
  TimerId timer_ = 0;
  // Null after the destruction. The clock of a frozen process may still call a timer that it has held back.
  std::shared_ptr<PodTimer*> self_;
};

}  // namespace kubeloop::kubelet_sim
