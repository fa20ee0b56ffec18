// Tests the rhythm of Ticks, and that IdleTicks resumes its coroutine only for work.
#include "libs/base/ticks.hpp"

#include <doctest/doctest.h>

#include <optional>
#include <vector>

#include "clusters/sim_loop.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop {
namespace {

TEST_CASE("ticks come once per period, until one refuses or they are destroyed") {
  simulator::SimLoop loop;
  std::vector<Duration> first, second;
  const Ticks refusing(loop, Instant(1s), 10s, [&] {
    first.push_back(loop.now().time_since_epoch());
    return first.size() < 2;
  });
  std::optional<Ticks> destroyed;
  destroyed.emplace(loop, Instant(2s), 10s, [&] {
    second.push_back(loop.now().time_since_epoch());
    return true;
  });
  loop.run_until(Instant(25s));
  destroyed.reset();
  loop.run_until(Instant(60s));
  CHECK(first == std::vector<Duration>{1s, 11s});
  CHECK(second == std::vector<Duration>{2s, 12s, 22s});
}

awaitable<void> note_busy_tick(IdleTicks* ticks, Instant* at) {
  *at = co_await ticks->sleep();
}

TEST_CASE("a loop sleeps until the first tick after something has come up") {
  simulator::SimLoop loop;
  NoFaults faults;
  const Env env(loop.executor(), loop, Rng(1), Log(), faults);
  bool is_idle = true;
  IdleTicks ticks(loop, 10s, [&] { return is_idle; });
  Instant woken{};
  TaskGroup tasks(env);
  tasks.spawn("loop", note_busy_tick(&ticks, &woken));
  loop.run_until(Instant(1h + 3s));
  CHECK(woken == Instant{});
  is_idle = false;
  loop.run_until(Instant(2h));
  CHECK(woken == Instant(1h + 10s));
}

}  // namespace
}  // namespace kubeloop
