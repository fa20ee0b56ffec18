// Periodic work that mostly finds nothing to do. Such a tick costs one timer, and resumes no coroutine
// (docs/decisions/0018-skipped-heartbeats.md).
#pragma once
#include <functional>
#include <memory>

#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop {

// Calls a function at `first` and then once per period, until that returns false or this is destroyed. Ticks that a
// frozen process has missed are not made up for.
class Ticks {
 public:
  Ticks(Clock& clock, Instant first, Duration period, std::function<bool()> on_tick);
  Ticks(const Ticks&) = delete;
  Ticks& operator=(const Ticks&) = delete;
  ~Ticks();

  // When the last tick was due, or when the next one is.
  [[nodiscard]] Instant due() const { return due_; }

 private:
  void arm();
  void tick();

  Clock& clock_;
  Instant due_;
  Duration period_;
  std::function<bool()> on_tick_;
  TimerId timer_ = 0;
  // Null after the destruction. The clock of a frozen process may still call a timer that it has held back.
  std::shared_ptr<Ticks*> self_;
};

// Lets a periodic loop sleep through the ticks at which it has nothing to do.
class IdleTicks {
 public:
  // `is_idle` is called at each tick.
  IdleTicks(Clock& clock, Duration period, std::function<bool()> is_idle);

  // Returns at the first tick that is not idle, with the time at which it was due. The first tick is at `first`.
  awaitable<Instant> sleep_from(Instant first);
  // The same, with the first tick one period from now.
  awaitable<Instant> sleep() { return sleep_from(clock_.now() + period_); }

 private:
  Clock& clock_;
  Duration period_;
  std::function<bool()> is_idle_;
  Signal has_work_;
};

}  // namespace kubeloop
