// Controls a running component in virtual time. ComponentGate is its executor and clock: it can freeze the component,
// count its steps and skew its wall clock. SimFaults stops it at named places in its code. A gate must outlive all
// tasks that were posted through it, so the cluster keeps the gates of dead components until the cluster itself is
// destroyed.
#pragma once
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/execution/context.hpp>

#include <deque>
#include <functional>
#include <stdexcept>
#include <string>

#include "clusters/sim_loop.hpp"
#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::simulator {

// The executor and the clock of one component.
class ComponentGate final : public Clock {
 public:
  explicit ComponentGate(SimLoop& loop) : loop_(loop) {}

  // Also points to the loop: during teardown, tasks may be posted after the gate is gone.
  struct Executor {
    ComponentGate* gate;
    SimLoop* loop;
    template <class F>
    void execute(F f) const {
      loop->post([gate = gate, f = std::move(f)]() mutable {
        if (gate->is_frozen_) {
          gate->held_.push_back([f = std::move(f)]() mutable { f(); });
          return;
        }
        gate->begin_step();
        f();
      });
    }
    SimLoop& query(boost::asio::execution::context_t) const noexcept { return *loop; }
    static constexpr boost::asio::execution::blocking_t query(boost::asio::execution::blocking_t) noexcept {
      return boost::asio::execution::blocking.never;
    }
    Executor require(boost::asio::execution::blocking_t::never_t) const noexcept { return *this; }
    bool operator==(const Executor&) const noexcept = default;
  };
  boost::asio::any_io_executor executor() { return Executor{this, &loop_}; }

  // Clock. Timers that are due while the component is frozen run when it thaws.
  Instant now() const override { return loop_.now(); }
  WallTime wall() const override { return loop_.wall() + skew_; }
  TimerId arm(Instant at, Task task) override;
  bool disarm(TimerId id) override { return loop_.disarm(id); }
  void note_idle(TimerId next, IdleTimer& timer) override { loop_.note_idle(next, timer); }
  [[nodiscard]] std::uint64_t changes() const override { return loop_.changes(); }

  void freeze() { is_frozen_ = true; }
  void thaw();
  bool is_frozen() const { return is_frozen_; }
  // The component's wall clock runs ahead by `skew`; negative: behind.
  void set_skew(Duration skew) { skew_ = skew; }
  // Called before each step of the component's coroutines.
  void on_step(std::function<void()> listener) { on_step_ = std::move(listener); }

 private:
  void begin_step() {
    if (on_step_) on_step_();
  }

  SimLoop& loop_;
  bool is_frozen_ = false;
  Duration skew_{};
  std::function<void()> on_step_;
  std::deque<Task> held_;
};

// Implements the named places of one component (libs/base/env.hpp). When the component reaches the armed place, it
// waits there for ever, and `on_reach` is called, which kills it. A place can also throw an exception, as a bug in our
// own code would.
class SimFaults final : public Faults {
 public:
  explicit SimFaults(std::function<void()> on_reach) : on_reach_(std::move(on_reach)) {}

  void arm(std::string place) { armed_ = std::move(place); }
  void arm_exception(std::string place) { throwing_ = std::move(place); }
  bool is_armed() const { return !armed_.empty(); }

  boost::asio::awaitable<void> reach(std::string_view place) override {
    if (!throwing_.empty() && place == throwing_) throw std::runtime_error("injected failure at " + std::string(place));
    if (armed_.empty() || place != armed_) co_return;
    armed_.clear();
    on_reach_();
    co_await never_.wait();
  }

 private:
  std::function<void()> on_reach_;
  std::string armed_;
  std::string throwing_;
  Signal never_;
};

}  // namespace kubeloop::simulator
