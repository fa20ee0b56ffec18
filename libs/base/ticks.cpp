// Implements Ticks with one timer that arms itself again, and IdleTicks with Ticks.
#include "libs/base/ticks.hpp"

#include <utility>

namespace kubeloop {

Ticks::Ticks(Clock& clock, Instant first, Duration period, std::function<bool()> on_tick,
             std::optional<Idleness> idleness)
    : clock_(clock),
      due_(first),
      period_(period),
      on_tick_(std::move(on_tick)),
      idleness_(std::move(idleness)),
      self_(std::make_shared<Ticks*>(this)) {
  arm();
}

Ticks::~Ticks() {
  *self_ = nullptr;
  if (timer_ != 0) clock_.disarm(timer_);
}

void Ticks::arm() {
  timer_ = clock_.arm(due_, [self = self_] {
    if (*self != nullptr) (*self)->tick();
  });
}

void Ticks::tick() {
  timer_ = 0;
  if (!on_tick_()) return;
  due_ += period_;
  if (const Instant now = clock_.now(); due_ <= now) due_ = now + period_;
  arm();
  if (idleness_) clock_.note_idle(timer_, *this);
}

Instant Ticks::idle_until() const {
  return idleness_ && idleness_->until ? idleness_->until() : Instant::max();
}

SkippedRings Ticks::skip_before(Instant end) {
  SkippedRings rings{.count = ((end - due_ - Duration(1)) / period_) + 1};
  rings.next = due_ += period_ * rings.count;
  rings.last = due_ - period_;
  if (rings.count > 1) rings.last_but_one = rings.last - period_;
  if (idleness_ && idleness_->catch_up) idleness_->catch_up(rings);
  return rings;
}

IdleTicks::IdleTicks(Clock& clock, Duration period, std::function<bool()> is_idle, Idleness idleness)
    : clock_(clock), period_(period), is_idle_(std::move(is_idle)), idleness_(std::move(idleness)) {}

awaitable<Instant> IdleTicks::sleep_from(Instant first) {
  const auto on_tick = [this] {
    const bool is_idle = is_idle_();
    if (!is_idle) has_work_.notify();
    return is_idle;
  };
  Ticks ticks(clock_, first, period_, on_tick, idleness_);
  co_await has_work_.wait();
  co_return ticks.due();
}

}  // namespace kubeloop
