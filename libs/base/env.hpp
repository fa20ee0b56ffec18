// Env is everything that a component may know about the outside world, apart from its Transport: executor, clock,
// random numbers, log, fault points, and its release of Kubernetes. Programs pass the real ones, the simulator passes
// virtual ones. Coroutines sleep and yield through it. Clock and Faults must outlive every Env. Everything is
// single-threaded: all calls run on the component's executor.
#pragma once
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>

#include <cstdint>
#include <functional>
#include <string_view>
#include <utility>

#include "libs/base/kubernetes_release.hpp"
#include "libs/base/log.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/time.hpp"

namespace kubeloop {

using Task = std::move_only_function<void()>;
using TimerId = std::uint64_t;

class IdleTimer;  // ticks.hpp

// The current time, and timers. Implemented by RealClock and by the simulator's virtual clock.
class Clock {
 public:
  virtual ~Clock() = default;
  virtual Instant now() const = 0;
  virtual WallTime wall() const = 0;
  // Runs `task` on the executor at time `at`, or as soon as possible when `at` has passed. Timers for the same instant
  // run in the order in which they were armed.
  virtual TimerId arm(Instant at, Task task) = 0;
  // Returns false when the timer has already run.
  virtual bool disarm(TimerId id) = 0;
  // Called by a timer that has rung, has found nothing to do, and has armed `next`. The virtual clock may skip that.
  virtual void note_idle(TimerId /*next*/, IdleTimer& /*timer*/) {}
  // In virtual time, a counter that grows with each task or timer that runs, except idle timers. In real time, 0.
  [[nodiscard]] virtual std::uint64_t changes() const { return 0; }
  // The wall time at an instant, if nobody sets the clock until then.
  [[nodiscard]] WallTime wall_at(Instant at) const { return wall() + (at - now()); }
};

// Named fault points in the code, at which a test or a scenario can make the component fail: `co_await
// env.faults.reach("before-bind")`.
class Faults {
 public:
  virtual ~Faults() = default;
  // Returns when the component may continue. If a fault is armed at `place`, the component fails there instead.
  virtual boost::asio::awaitable<void> reach(std::string_view place) = 0;
};

// The normal case: every fault point is passed immediately.
class NoFaults final : public Faults {
 public:
  boost::asio::awaitable<void> reach(std::string_view) override { co_return; }
};

namespace asio = boost::asio;
template <class T>
using awaitable = boost::asio::awaitable<T>;

// Move-only. `child` gives a part of the component its own name in the log and its own random numbers.
struct Env {
  asio::any_io_executor executor;
  Clock& clock;
  Rng rng;
  Log log;
  Faults& faults;
  KubernetesRelease release;  // as which the component behaves

  Env(asio::any_io_executor e, Clock& c, Rng r, Log l, Faults& f, KubernetesRelease k = {})
      : executor(std::move(e)), clock(c), rng(r), log(std::move(l)), faults(f), release(k) {}
  Env(Env&&) = default;
  Env(const Env&) = delete;

  Env child(std::string_view name) const { return {executor, clock, rng.fork(name), log.child(name), faults, release}; }
};

// Both throw boost::system::system_error(operation_aborted) when the coroutine is cancelled.
awaitable<void> sleep_until(const Env& env, Instant at);
awaitable<void> sleep_for(const Env& env, Duration duration);
// Lets every other task that is ready run first.
awaitable<void> yield(const Env& env);

}  // namespace kubeloop
