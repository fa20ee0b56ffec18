// Tests that a component can be frozen in virtual time: its tasks and timers wait, and run in the same order
// afterwards.
#include "clusters/cluster/component_gate.hpp"

#include <doctest/doctest.h>

#include <boost/asio/post.hpp>
#include <memory>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::simulator {
namespace {

struct GateWorld {
  SimLoop loop;
  ComponentGate gate{loop};
  NoFaults no_faults;
  Env env{gate.executor(), gate, Rng(1), Log(), no_faults};
  std::vector<int> ran;

  void post(int number) {
    asio::post(gate.executor(), [this, number] { ran.push_back(number); });
  }
  TimerId arm(Duration at, int number) {
    return gate.arm(Instant{} + at, [this, number] { ran.push_back(number); });
  }
};

TEST_CASE("tasks that are posted to a frozen component run after the thaw, in order") {
  GateWorld w;
  w.post(1);
  w.loop.run_ready();
  w.post(2);
  w.gate.freeze();
  w.post(3);
  w.loop.run_ready();
  CHECK(w.ran == std::vector<int>{1});
  w.gate.thaw();
  w.post(4);
  w.loop.run_ready();
  CHECK(w.ran == std::vector<int>{1, 2, 3, 4});
}

TEST_CASE("timers that expire while the component is frozen run after the thaw, before later timers") {
  GateWorld w;
  w.arm(1s, 1);
  w.arm(2s, 2);
  w.arm(9s, 9);
  w.gate.freeze();
  w.loop.run_until(Instant{} + 5s);
  CHECK(w.ran.empty());
  w.gate.thaw();
  w.loop.run_ready();
  CHECK(w.ran == std::vector<int>{1, 2});
  w.loop.run_until(Instant{} + 10s);
  CHECK(w.ran == std::vector<int>{1, 2, 9});
}

TEST_CASE("a timer that is disarmed while the component is frozen does not run") {
  GateWorld w;
  auto timer = w.arm(5s, 1);
  w.gate.freeze();
  w.loop.run_until(Instant{} + 1s);
  CHECK(w.gate.disarm(timer));
  w.gate.thaw();
  w.loop.run_until(Instant{} + 10s);
  CHECK(w.ran.empty());
}

TEST_CASE("a component that is frozen again right after the thaw runs nothing in between") {
  GateWorld w;
  w.gate.freeze();
  w.post(1);
  w.post(2);
  w.loop.run_ready();
  w.gate.thaw();
  w.gate.freeze();
  w.post(3);
  w.loop.run_ready();
  CHECK(w.ran.empty());
  w.gate.thaw();
  w.loop.run_ready();
  CHECK(w.ran == std::vector<int>{1, 2, 3});
}

TEST_CASE("a skew changes the wall clock but not the monotonic clock") {
  GateWorld w;
  w.loop.run_until(Instant{} + 5s);
  CHECK(w.gate.wall() == w.loop.wall());
  w.gate.set_skew(1h);
  CHECK(w.gate.wall() == w.loop.wall() + 1h);
  CHECK(w.gate.now() == w.loop.now());
  w.gate.set_skew(-30s);
  CHECK(w.gate.wall() == w.loop.wall() - 30s);
}

TEST_CASE("on_step is called for every step, also for those that were held") {
  GateWorld w;
  int steps = 0;
  w.gate.on_step([&steps] { ++steps; });
  w.post(1);
  w.loop.run_ready();
  CHECK(steps == 1);
  w.gate.freeze();
  w.post(2);
  w.post(3);
  w.loop.run_ready();
  CHECK(steps == 1);
  w.gate.thaw();
  w.loop.run_ready();
  CHECK(steps == 3);
}

awaitable<void> wait_for(Signal& signal, const Env& env, Duration timeout, bool& is_notified) {
  is_notified = co_await signal.wait_until(env, env.clock.now() + timeout);
}

TEST_CASE("a wait that times out and is notified while the component is frozen ends once") {
  GateWorld w;
  TaskGroup tasks(w.env);
  auto signal = std::make_unique<Signal>();
  bool is_notified = false;
  tasks.spawn("wait", wait_for(*signal, w.env, 2s, is_notified));
  w.loop.run_until(Instant{} + 1s);
  w.gate.freeze();
  w.loop.run_until(Instant{} + 3s);  // the wait has timed out, but the frozen component does not run yet
  signal->notify();
  w.loop.run_until(Instant{} + 4s);
  CHECK(tasks.live() == 1);
  w.gate.thaw();
  w.loop.run_until(Instant{} + 5s);
  CHECK(tasks.live() == 0);
  CHECK_FALSE(is_notified);  // the timeout came first
}

TEST_CASE("a sleep that expires and is cancelled while the component is frozen ends once") {
  GateWorld w;
  TaskGroup tasks(w.env);
  tasks.spawn("sleep", sleep_for(w.env, 2s));
  w.loop.run_until(Instant{} + 1s);
  w.gate.freeze();
  w.loop.run_until(Instant{} + 3s);
  tasks.stop();
  w.loop.run_until(Instant{} + 4s);
  CHECK(tasks.live() == 1);
  w.gate.thaw();
  w.loop.run_until(Instant{} + 5s);
  CHECK(tasks.live() == 0);
}

}  // namespace
}  // namespace kubeloop::simulator
