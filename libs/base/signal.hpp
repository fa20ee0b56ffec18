// Lets coroutines wait for events. A Signal wakes the coroutines that wait on it. `suspend` makes an operation with a
// callback usable with `co_await`. Single-threaded.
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

using Resume = std::move_only_function<void(boost::system::error_code)>;

// Suspends the caller until the Resume that `start` received is called, which must happen exactly once. `start` is
// called immediately. `on_cancel` is called when the waiter is cancelled and must call that Resume with
// operation_aborted.
// The coroutine resumes in a later executor turn, never inside the call of Resume. Throws system_error for any error
// code except success.
template <class Start, class OnCancel>
boost::asio::awaitable<void> suspend(Start start, OnCancel on_cancel) {
  namespace asio = boost::asio;
  using boost::system::error_code;
  auto initiation = [start = std::move(start), on_cancel = std::move(on_cancel)](auto handler) mutable {
    auto shared = std::make_shared<decltype(handler)>(std::move(handler));
    auto slot = asio::get_associated_cancellation_slot(*shared);
    Resume resume = [shared](error_code ec) mutable {
      auto executor = asio::require(asio::get_associated_executor(*shared), asio::execution::blocking.never);
      executor.execute([shared = std::move(shared), ec]() mutable { std::move (*shared)(ec); });
    };
    start(std::move(resume));
    if (slot.is_connected()) {
      slot.assign([on_cancel = std::move(on_cancel)](asio::cancellation_type) mutable { on_cancel(); });
    }
  };
  return asio::async_initiate<decltype(asio::use_awaitable), void(error_code)>(std::move(initiation),
                                                                               asio::use_awaitable);
}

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
