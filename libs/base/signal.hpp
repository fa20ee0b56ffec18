// Lets coroutines wait for events. A Signal wakes the coroutines that wait on it. Single-threaded.
#pragma once
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/require.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <deque>
#include <functional>
#include <memory>
#include <utility>

#include "libs/base/env.hpp"

namespace kubeloop {

// A condition that coroutines wait for. Like an auto-reset event, it remembers one notify() while nobody is waiting.
class Signal {
 public:
  Signal();
  ~Signal();  // remaining waiters end with operation_aborted
  Signal(const Signal&) = delete;

  // Wakes every waiter. If nobody is waiting, the next wait returns immediately; this is remembered only once.
  void notify();
  awaitable<void> wait();
  // Returns true when notified, false when `deadline` passed first.
  awaitable<bool> wait_until(const Env& env, Instant deadline);

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop
