// Runs the writes of one component's Events in order. While its transport gathers requests into batches, a new
// Event does not wait for the response to the one before, and so overtakes it if that is held up or must be repeated.
#pragma once
#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::client {

class EventLine {
 public:
  // Returns when the next write may be added. A repeat changes an earlier Event, so it waits for all earlier writes.
  // This must outlive `write`.
  awaitable<void> add(TaskGroup& tasks, const ApiClient& client, awaitable<void> write, bool is_repeat) {
    const bool may_overlap = !is_repeat && client.is_gathering();
    while (overlapping_ >= (may_overlap ? kMaxOverlapping : 1)) co_await ended_.wait();
    if (!may_overlap) co_return co_await std::move(write);
    ++overlapping_;
    tasks.spawn("event", run_beside(std::move(write)));
  }
  awaitable<void> wait_until_empty(const Env& env, Instant deadline) {
    while (overlapping_ > 0 && env.clock.now() < deadline) co_await ended_.wait_until(env, deadline);
  }

 private:
  static constexpr int kMaxOverlapping = 256;

  awaitable<void> run_beside(awaitable<void> write) {
    co_await std::move(write);
    --overlapping_;
    ended_.notify();
  }

  int overlapping_ = 0;
  Signal ended_;
};

}  // namespace kubeloop::client
