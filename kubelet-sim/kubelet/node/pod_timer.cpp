// One timer serves the turn and all probes, so that it has the same place among the timers of its instant whether or
// not probes are skipped.
#include "kubelet-sim/kubelet/node/pod_timer.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "libs/os/kernel/repeatable_run.hpp"

namespace kubeloop::kubelet_sim {

PodTimer::PodTimer(Clock& clock, Turn& turn, Signal& wake)
    : clock_(clock), turn_(turn), wake_(wake), self_(std::make_shared<PodTimer*>(this)) {
  arm();
}

PodTimer::~PodTimer() {
  *self_ = nullptr;
  if (timer_ != 0) clock_.disarm(timer_);
}

Instant PodTimer::next_due() const {
  Instant due = turn_.wake_at.value_or(Instant::max());
  for (const SteadyProbe& probe : turn_.steady_probes) due = std::min(due, probe.next_at);
  return due;
}

void PodTimer::arm() {
  due_ = next_due();
  timer_ = clock_.arm(due_, [self = self_] {
    if (*self != nullptr) (*self)->ring();
  });
}

bool PodTimer::can_skip(Instant now) const {
  return now == due_ && now != turn_.wake_at && std::ranges::all_of(turn_.steady_probes, [&](const SteadyProbe& probe) {
           return probe.next_at != now || (now < probe.container_exits_at && probe.last_run->can_repeat());
         });
}

void PodTimer::ring() {
  timer_ = 0;
  if (!can_skip(clock_.now())) return wake_.notify();
  if (std::exchange(changes_, clock_.changes()) != clock_.changes()) idle_since_ = due_;
  repeat_round();
  arm();
  clock_.note_idle(timer_, *this);
}

void PodTimer::repeat_round() {
  int rank = 0;
  for (SteadyProbe& probe : turn_.steady_probes) {
    ++rank;
    if (probe.next_at != due_) continue;
    probe.last_run->repeat({.first = due_, .rank = rank});
    probe.next_at += probe.period;
  }
  due_ = next_due();
}

Instant PodTimer::idle_until() const {
  Instant until = turn_.wake_at.value_or(Instant::max());
  for (const SteadyProbe& probe : turn_.steady_probes) {
    // Only a round shows whether somebody follows the log that it writes.
    const bool is_idle = probe.next_at - probe.period >= idle_since_ && probe.last_run->can_repeat();
    until = std::min(until, is_idle ? probe.container_exits_at : probe.next_at);
  }
  return until;
}

// Records the effects of all probes that are due before `end`, such as log lines, without running them. Their schedule
// repeats with the least common multiple of their periods, so most are recorded in one step for each probe.
SkippedRings PodTimer::skip_before(Instant end) {
  constexpr Duration kLongestCycle = 24h;
  Duration cycle(1);
  Instant steady_from = due_;  // a probe may have its first round later than one period from now
  for (const SteadyProbe& probe : turn_.steady_probes) {
    const std::int64_t factor = probe.period.count() / std::gcd(cycle.count(), probe.period.count());
    cycle = factor > kLongestCycle / cycle ? kLongestCycle + 1s : cycle * factor;
    steady_from = std::max(steady_from, probe.next_at);
  }
  SkippedRings rings;
  const auto repeat_rounds_before = [&](Instant limit) {
    const std::int64_t before = rings.count;
    for (; due_ < std::min(limit, end); ++rings.count) {
      rings.last_but_one = rings.count > 0 ? rings.last : Instant::min();
      rings.last = due_;
      repeat_round();
    }
    return rings.count - before;
  };
  const std::int64_t cycles = cycle > kLongestCycle || steady_from >= end
                                  ? 0
                                  : ((end - steady_from - RepeatableRun::kFadingTime) / cycle) - 2;
  if (cycles > 1) {
    repeat_rounds_before(steady_from);
    const std::int64_t rounds_of_cycle = repeat_rounds_before(steady_from + cycle);
    rings.count += cycles * rounds_of_cycle;
    int rank = 0;
    for (SteadyProbe& probe : turn_.steady_probes) {
      probe.last_run->repeat({probe.next_at, ++rank, cycles * (cycle / probe.period), probe.period});
      probe.next_at += cycle * cycles;
    }
    due_ = next_due();
  }
  repeat_rounds_before(end);
  rings.next = due_;
  return rings;
}

}  // namespace kubeloop::kubelet_sim
