// Lets simulated processes, and the coroutines that serve kubectl, wait until a pipe, a file or a process changes.
#pragma once
#include <memory>
#include <utility>
#include <vector>

#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

class Waiter {
 public:
  virtual ~Waiter() = default;
  // Must only schedule the waiter, not run it.
  virtual void wake() = 0;
};

// A coroutine adds this to the lists that interest it, and then waits for `signal`.
struct SignalWaiter final : Waiter {
  void wake() override { signal.notify(); }
  Signal signal;
};

// A waiter may be on several lists, so it must check after each wake whether its condition holds.
class WaitList {
 public:
  // The next notify() wakes it, once.
  void add(const std::shared_ptr<Waiter>& waiter) {
    std::erase_if(waiters_, [&](const auto& one) { return one.expired() || one.lock() == waiter; });
    waiters_.push_back(waiter);
  }
  void notify() {
    for (const auto& one : std::exchange(waiters_, {})) {
      if (auto waiter = one.lock()) waiter->wake();
    }
  }

 private:
  std::vector<std::weak_ptr<Waiter>> waiters_;
};

}  // namespace kubeloop::kubelet_sim
