// Periodic work that mostly finds nothing to do. Such a tick resumes no coroutine, and in virtual time it is skipped
// while nothing else happens (docs/decisions/0018-skipped-heartbeats.md).
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop {

// The times at which a timer would have fired ("rung"), if the virtual clock had not skipped it.
struct SkippedRings {
  std::int64_t count = 0;
  Instant last{};
  Instant last_but_one = Instant::min();  // with `last`, it gives the timer its place among those of one instant
  Instant next{};
};

// A periodic timer whose rings can be skipped while only such timers run. See Clock::note_idle().
class IdleTimer {
 public:
  // Returns the time from which it may have work, even if nothing else happens until then.
  [[nodiscard]] virtual Instant idle_until() const = 0;
  // Applies the effects of all firings before `end`, of which there is at least one. It does not arm the next one.
  virtual SkippedRings skip_before(Instant end) = 0;

 protected:
  ~IdleTimer() = default;
};

// What the clock needs to skip idle ticks. `until` returns when time alone may bring work (default: never), and
// `catch_up` applies the effects of the skipped ticks (default: none).
struct Idleness {
  std::function<Instant()> until{};  // see IdleTimer::idle_until()
  std::function<void(const SkippedRings&)> catch_up{};
};

// Calls a function at `first` and then once per period, until that returns false or this is destroyed. Ticks that a
// frozen process has missed are not made up for. With `idleness`, a tick that returns true has found nothing to do.
class Ticks final : private IdleTimer {
 public:
  Ticks(Clock& clock, Instant first, Duration period, std::function<bool()> on_tick,
        std::optional<Idleness> idleness = std::nullopt);
  Ticks(const Ticks&) = delete;
  Ticks& operator=(const Ticks&) = delete;
  ~Ticks();

  // When the last tick was due, or when the next one is.
  [[nodiscard]] Instant due() const { return due_; }

 private:
  void arm();
  void tick();
  [[nodiscard]] Instant idle_until() const override;
  SkippedRings skip_before(Instant end) override;

  Clock& clock_;
  Instant due_;
  Duration period_;
  std::function<bool()> on_tick_;
  std::optional<Idleness> idleness_;
  TimerId timer_ = 0;
  // Null after the destruction. The clock of a frozen process may still call a timer that it has held back.
  std::shared_ptr<Ticks*> self_;
};

// Lets a periodic loop sleep through the ticks at which it has nothing to do.
class IdleTicks {
 public:
  // `is_idle` is called at each tick that is not skipped.
  IdleTicks(Clock& clock, Duration period, std::function<bool()> is_idle, Idleness idleness = {});

  // Returns at the first tick that is not idle, with the time at which it was due. The first tick is at `first`.
  awaitable<Instant> sleep_from(Instant first);
  // The same, with the first tick one period from now.
  awaitable<Instant> sleep() { return sleep_from(clock_.now() + period_); }

 private:
  Clock& clock_;
  Duration period_;
  std::function<bool()> is_idle_;
  Idleness idleness_;
  Signal has_work_;
};

}  // namespace kubeloop
