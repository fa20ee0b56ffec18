// Runs ready tasks and timers in virtual time, and keeps the timers in a heap.
#include "clusters/sim_loop.hpp"

#include <algorithm>
#include <stdexcept>
#include <tuple>

#include "libs/base/ticks.hpp"

namespace kubeloop::simulator {

SimLoop::SimLoop(std::optional<std::uint64_t> shuffle_seed) {
  if (shuffle_seed) shuffle_.emplace(*shuffle_seed);
}

SimLoop::~SimLoop() {
  // Destroying a suspended coroutine may post tasks or arm timers again; the next round drops them.
  while (!ready_.empty() || !heap_.empty() || !observing_.empty()) {
    auto observing = std::move(observing_);
    observing_.clear();
    auto ready = std::move(ready_);
    auto slots = std::move(slots_);
    ready_.clear();
    slots_.clear();
    heap_.clear();
    free_slots_.clear();
  }
  shutdown();
  destroy();
}

void SimLoop::post(Task task) {
  ready_.push_back(std::move(task));
}

TimerId SimLoop::arm(Instant at, Task task) {
  std::uint32_t index = 0;
  if (free_slots_.empty()) {
    index = static_cast<std::uint32_t>(slots_.size());
    if (index >= (1u << kSlotBits)) throw std::length_error("too many timers");
    slots_.emplace_back();
  } else {
    index = free_slots_.back();
    free_slots_.pop_back();
  }
  TimerId id = (++armed_ << kSlotBits) | index;
  slots_[index].task = std::move(task);
  slots_[index].id = id;
  heap_.emplace_back();
  move_up(static_cast<std::uint32_t>(heap_.size() - 1), Due{std::max(at, now_), id});
  return id;
}

bool SimLoop::disarm(TimerId id) {
  auto index = static_cast<std::uint32_t>(id & ((1u << kSlotBits) - 1));
  if (id == 0 || index >= slots_.size() || slots_[index].id != id) return false;
  Task dropped = remove_timer(slots_[index].position);
  return true;
}

void SimLoop::set_due(std::uint32_t position, Due due) {
  heap_[position] = due;
  slots_[due.id & ((1u << kSlotBits) - 1)].position = position;
}

void SimLoop::move_up(std::uint32_t position, Due due) {
  while (position > 0) {
    std::uint32_t parent = (position - 1) / 4;
    if (!(due < heap_[parent])) break;
    set_due(position, heap_[parent]);
    position = parent;
  }
  set_due(position, due);
}

void SimLoop::move_down(std::uint32_t position, Due due) {
  auto size = static_cast<std::uint32_t>(heap_.size());
  for (;;) {
    std::uint32_t first = position * 4 + 1;
    if (first >= size) break;
    std::uint32_t least = first;
    for (std::uint32_t child = first + 1; child < std::min(first + 4, size); ++child) {
      if (heap_[child] < heap_[least]) least = child;
    }
    if (!(heap_[least] < due)) break;
    set_due(position, heap_[least]);
    position = least;
  }
  set_due(position, due);
}

// Removes the timer from the heap and frees its slot.
Task SimLoop::remove_timer(std::uint32_t position) {
  auto index = static_cast<std::uint32_t>(heap_[position].id & ((1u << kSlotBits) - 1));
  Task task = std::move(slots_[index].task);
  slots_[index].task = nullptr;
  slots_[index].id = 0;
  slots_[index].idle = nullptr;
  free_slots_.push_back(index);
  Due last = heap_.back();
  heap_.pop_back();
  if (position < heap_.size()) {
    bool is_earlier = position > 0 && last < heap_[(position - 1) / 4];
    is_earlier ? move_up(position, last) : move_down(position, last);
  }
  return task;
}

void SimLoop::note_idle(TimerId next, IdleTimer& timer) {
  Slot& slot = slots_[next & ((1U << kSlotBits) - 1)];
  slot.idle = &timer;
  slot.idle_at = changes_;
  is_ring_idle_ = true;
}

void SimLoop::note_change() {
  ++changes_;
  idle_rings_ = 0;
}

// A timer counts as idle only if it has fired since other work last ran, because that work may have changed its input.
Instant SimLoop::quiet_until(Instant horizon) const {
  Instant end = horizon;
  for (const Due& due : heap_) {
    const Slot& slot = slots_[due.id & ((1U << kSlotBits) - 1)];
    if (due.at >= end) continue;
    end = slot.idle != nullptr && slot.idle_at == changes_ ? std::min(end, std::max(due.at, slot.idle->idle_until()))
                                                           : due.at;
  }
  return end;
}

// Timers of one instant run in the order in which they were armed, so the skipped ones follow that of their last rings.
void SimLoop::skip_rings_before(Instant end) {
  if (end <= heap_.front().at || end == Instant::max()) return;
  std::vector<std::tuple<Instant, Instant, Due, Instant>> skipped;  // the two last rings, what was due, the next ring
  std::erase_if(heap_, [&](const Due& due) {
    if (due.at >= end) return false;
    const SkippedRings rings = slots_[due.id & ((1U << kSlotBits) - 1)].idle->skip_before(end);
    skipped.emplace_back(rings.last, rings.last_but_one, due, rings.next);
    steps_ += static_cast<std::uint64_t>(rings.count);
    skipped_steps_ += static_cast<std::uint64_t>(rings.count);
    return true;
  });
  std::sort(skipped.begin(), skipped.end());
  for (const auto& [last, last_but_one, due, next] : skipped)
    heap_.push_back({next, (++armed_ << kSlotBits) | (due.id & ((1U << kSlotBits) - 1))});
  for (std::uint32_t position = 0; position < heap_.size(); ++position) move_up(position, heap_[position]);
}

bool SimLoop::step(Instant horizon) {
  if (!observing_.empty()) {
    Task task = std::move(observing_.front());
    observing_.pop_front();
    task();
    return true;
  }
  if (!ready_.empty()) {
    if (shuffle_ && ready_.size() > 1) std::swap(ready_.front(), ready_[shuffle_->below(ready_.size())]);
    Task task = std::move(ready_.front());
    ready_.pop_front();
    ++steps_;
    note_change();
    task();
    return true;
  }
  // A look at all timers costs as much as a ring of each.
  if (skips_rings_ && !heap_.empty() && idle_rings_ >= heap_.size() && heap_.front().at > now_) {
    idle_rings_ = 0;
    skip_rings_before(quiet_until(horizon));
  }
  if (heap_.empty() || heap_.front().at > horizon) return false;
  if (on_jump_ && heap_.front().at > now_) on_jump_(heap_.front().at - now_);
  now_ = heap_.front().at;
  ++steps_;
  Task task = remove_timer(0);
  is_ring_idle_ = false;
  task();
  ++idle_rings_;
  if (!is_ring_idle_) note_change();
  return true;
}

void SimLoop::run_until(Instant horizon) {
  note_change();  // the caller may have made one
  while (step(horizon)) {
  }
  now_ = std::max(now_, horizon);
}

bool SimLoop::run_until(Instant horizon, const std::function<bool()>& done) {
  note_change();
  while (!done()) {
    if (!step(horizon)) {
      now_ = std::max(now_, horizon);
      return done();
    }
  }
  return true;
}

}  // namespace kubeloop::simulator
