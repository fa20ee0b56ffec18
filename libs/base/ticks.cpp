// Implements Ticks with one timer that arms itself again, and IdleTicks with Ticks.
#include "libs/base/ticks.hpp"

#include <utility>

namespace kubeloop {

Ticks::Ticks(Clock& clock, Instant first, Duration period, std::function<bool()> on_tick)
    : clock_(clock), due_(first), period_(period), on_tick_(std::move(on_tick)), self_(std::make_shared<Ticks*>(this)) {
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
}

IdleTicks::IdleTicks(Clock& clock, Duration period, std::function<bool()> is_idle)
    : clock_(clock), period_(period), is_idle_(std::move(is_idle)) {}

awaitable<Instant> IdleTicks::sleep_from(Instant first) {
  const Ticks ticks(clock_, first, period_, [this] {
    const bool is_idle = is_idle_();
    if (!is_idle) has_work_.notify();
    return is_idle;
  });
  co_await has_work_.wait();
  co_return ticks.due();
}

}  // namespace kubeloop
