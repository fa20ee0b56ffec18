// Tests the rhythm of Ticks, and that IdleTicks resumes its coroutine only for work.
#include "libs/base/ticks.hpp"

#include <doctest/doctest.h>

#include <array>
#include <optional>
#include <tuple>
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

// Idle ticks count themselves, and have work at drawn times. Other timers and all work note what they see.
struct TickingWorld {
  TickingWorld(std::uint64_t seed, bool skips) : rng(seed) {
    if (!skips) loop.skip_no_rings();
    for (std::size_t i = 0; i < ticks.size(); ++i) begin(i);
    for (int i = 0; i < 5; ++i) loop.arm(Instant(seconds_below(20'000)), [this] { note(ticks.size()); });
    for (int i = 0; i < 3; ++i) loop.run_until(loop.now() + seconds_below(20'000));
    note(ticks.size());
  }

  Duration seconds_below(std::uint64_t end) { return std::chrono::seconds(rng.below(end)); }
  void note(std::size_t who) { seen.emplace_back(who, loop.now(), counts); }
  void begin(std::size_t i) {
    const Instant work_at = loop.now() + (1h * static_cast<int>(rng.below(4)));
    const auto on_tick = [this, i, work_at] {
      ++counts.at(i);
      if (loop.now() < work_at) return true;
      note(i);
      loop.arm(loop.now() + 1s, [this, i] { begin(i); });
      return false;
    };
    const Idleness idleness{[work_at] { return work_at; },
                            [this, i](const SkippedRings& rings) { counts.at(i) += rings.count; }};
    const std::array periods{1s, 2s, 5s, 10s, 60s};
    ticks.at(i).emplace(loop, loop.now() + seconds_below(10), periods.at(rng.below(periods.size())), on_tick, idleness);
  }

  using Counts = std::array<std::int64_t, 8>;
  simulator::SimLoop loop;
  Rng rng;
  Counts counts{};
  std::array<std::optional<Ticks>, Counts().size()> ticks;
  std::vector<std::tuple<std::size_t, Instant, Counts>> seen;
};

TEST_CASE("skipping idle ticks changes neither what any work sees, nor its order") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const TickingWorld skipping(seed, true);
    const TickingWorld ringing(seed, false);
    CHECK_MESSAGE((skipping.seen == ringing.seen), seed);
    CHECK(skipping.loop.steps() == ringing.loop.steps());
    CHECK(skipping.loop.skipped_steps() > skipping.loop.steps() / 2);
  }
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
