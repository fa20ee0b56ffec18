// Lets a periodic loop sleep through the ticks at which it has nothing to do. Such a tick costs one timer, and does not
// resume the coroutine.
#pragma once
#include <functional>

#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

class IdleTicks {
 public:
  // `is_idle` is called at each tick.
  IdleTicks(Clock& clock, Duration period, std::function<bool()> is_idle)
      : clock_(clock), period_(period), is_idle_(std::move(is_idle)) {}
  IdleTicks(const IdleTicks&) = delete;
  ~IdleTicks() {
    if (timer_ != 0) clock_.disarm(timer_);
  }

  // Returns at the first tick that is not idle, with its time. The first tick is at `first`.
  awaitable<Instant> sleep_from(Instant first) {
    arm(first);
    co_await has_work_.wait();
    co_return at_;
  }

 private:
  void arm(Instant at) {
    at_ = at;
    timer_ = clock_.arm(at, [this] {
      timer_ = 0;
      is_idle_() ? arm(at_ + period_) : has_work_.notify();
    });
  }

  Clock& clock_;
  Duration period_;
  std::function<bool()> is_idle_;
  Instant at_{};
  TimerId timer_ = 0;
  Signal has_work_;
};

}  // namespace kubeloop::kubelet_sim
