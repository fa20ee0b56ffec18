// Waits three times as long after each grading, until the learner does something again.
#include "playground/engine/live_grades.hpp"

#include <algorithm>

namespace kubeloop::playground {
namespace {

constexpr Duration kShortestGradingPause = 1s, kLongestGradingPause = 1min;
constexpr int kPauseGrowth = 3;

}  // namespace

awaitable<void> LiveGrades::run() {
  const Env& env = cluster_.env();
  for (;;) {
    while (env.clock.now() < due_) co_await changed_.wait_until(env, due_);
    pause_ = std::clamp(pause_ * kPauseGrowth, kShortestGradingPause, kLongestGradingPause);
    due_ = env.clock.now() + pause_;
    co_await grade_now();
  }
}

void LiveGrades::note_activity() {
  pause_ = kShortestGradingPause;
  due_ = std::min(due_, cluster_.env().clock.now() + pause_);
  changed_.notify();
}

awaitable<void> LiveGrades::grade_now() {
  latest_ = co_await lab::grade(cluster_);
  ++count_;
}

}  // namespace kubeloop::playground
