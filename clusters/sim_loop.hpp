// The event loop and clock of virtual time: an Asio execution context with a queue of ready tasks and timers ordered by
// (instant, id). When no task is ready, the clock jumps to the next timer, over the rings of idle ones.
// The same seed gives the same history; a shuffle seed runs the ready tasks in another order, reproducibly.
// Single-threaded, and nothing on this context may start a thread: no Asio timers, TLS or Beast WebSocket streams.
#pragma once
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/execution/context.hpp>
#include <boost/asio/execution_context.hpp>

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::simulator {

class SimLoop final : public boost::asio::execution_context, public Clock {
 public:
  // With `shuffle_seed`, the next ready task is drawn at random from it; without, tasks run first in, first out.
  explicit SimLoop(std::optional<std::uint64_t> shuffle_seed = std::nullopt);
  ~SimLoop() override;

  struct Executor {
    SimLoop* loop;
    template <class F>
    void execute(F f) const {
      loop->post([f = std::move(f)]() mutable { f(); });
    }
    SimLoop& query(boost::asio::execution::context_t) const noexcept { return *loop; }
    static constexpr boost::asio::execution::blocking_t query(boost::asio::execution::blocking_t) noexcept {
      return boost::asio::execution::blocking.never;
    }
    Executor require(boost::asio::execution::blocking_t::never_t) const noexcept { return *this; }
    bool operator==(const Executor&) const noexcept = default;
  };
  boost::asio::any_io_executor executor() { return Executor{this}; }

  // For tasks that only observe. They run before all others and in an order of their own, so that observing a run does
  // not change it, not even under a shuffle.
  struct ObserverExecutor {
    SimLoop* loop;
    template <class F>
    void execute(F f) const {
      loop->observing_.push_back([f = std::move(f)]() mutable { f(); });
    }
    SimLoop& query(boost::asio::execution::context_t) const noexcept { return *loop; }
    static constexpr boost::asio::execution::blocking_t query(boost::asio::execution::blocking_t) noexcept {
      return boost::asio::execution::blocking.never;
    }
    ObserverExecutor require(boost::asio::execution::blocking_t::never_t) const noexcept { return *this; }
    bool operator==(const ObserverExecutor&) const noexcept = default;
  };
  boost::asio::any_io_executor observer_executor() { return ObserverExecutor{this}; }

  void post(Task task);

  // Clock. Wall time starts at 2026-01-01T00:00:00Z, unless begin_at() says otherwise.
  Instant now() const override { return now_; }
  WallTime wall() const override { return first_wall_ + now_.time_since_epoch(); }
  void begin_at(WallTime wall) { first_wall_ = wall; }
  TimerId arm(Instant at, Task task) override;
  bool disarm(TimerId id) override;
  void note_idle(TimerId next, IdleTimer& timer) override;
  [[nodiscard]] std::uint64_t changes() const override { return changes_; }
  // Makes the loop run every firing of an idle timer. That changes neither the history nor steps().
  void skip_no_rings() { skips_rings_ = false; }

  // Called before the clock moves, with the length of the jump, so that a viewer can slow the run down.
  void on_jump(std::function<void(Duration)> listener) { on_jump_ = std::move(listener); }

  // Runs until nothing is ready and no timer is due by `horizon`, then sets the clock to `horizon`.
  void run_until(Instant horizon);
  // Runs until `done()` is true or nothing is left to run by `horizon`. Returns done(); if it is true, the clock is not
  // moved on to `horizon`.
  bool run_until(Instant horizon, const std::function<bool()>& done);
  // Runs the ready tasks without letting time pass.
  void run_ready() { run_until(now_); }

  std::uint64_t steps() const { return steps_; }
  // How many of steps() were firings of idle timers that the loop has counted, but not run.
  [[nodiscard]] std::uint64_t skipped_steps() const { return skipped_steps_; }

 private:
  // A slot holds a timer's task and its position in the heap. The low bits of a TimerId are the slot's index, the
  // others count the timers armed so far, so that an old id never finds a newer timer.
  struct Slot {
    Task task;
    TimerId id = 0;  // 0: the slot is free
    std::uint32_t position = 0;
    IdleTimer* idle = nullptr;  // it is known to be idle while changes() is `idle_at`
    std::uint64_t idle_at = 0;
  };
  struct Due {
    Instant at;
    TimerId id;  // a timer whose rings were skipped gets a new count here, as if it had been armed again
    bool operator<(const Due& other) const { return at != other.at ? at < other.at : id < other.id; }
  };
  static constexpr int kSlotBits = 24;

  bool step(Instant horizon);  // runs one task or timer; false when none is due by the horizon
  void note_change();
  // Returns the earliest time at which any timer may have work to do, but at most `horizon`.
  [[nodiscard]] Instant quiet_until(Instant horizon) const;
  void skip_rings_before(Instant end);
  Task remove_timer(std::uint32_t position);
  void set_due(std::uint32_t position, Due due);
  void move_up(std::uint32_t position, Due due);
  void move_down(std::uint32_t position, Due due);

  std::optional<Rng> shuffle_;
  std::function<void(Duration)> on_jump_;
  std::deque<Task> observing_;
  Instant now_{};
  WallTime first_wall_ = std::chrono::sys_days(std::chrono::year(2026) / 1 / 1);
  std::uint64_t armed_ = 0;  // timers armed so far
  std::uint64_t steps_ = 0, skipped_steps_ = 0, changes_ = 0;
  std::size_t idle_rings_ = 0;  // since the last change, or the last attempt to skip
  bool is_ring_idle_ = false, skips_rings_ = true;
  std::deque<Task> ready_;
  // A heap with four children per node. Ids grow, so timers of the same instant run in the order they were armed.
  std::vector<Due> heap_;
  std::vector<Slot> slots_;
  std::vector<std::uint32_t> free_slots_;
};

}  // namespace kubeloop::simulator
