// A coroutine that is suspended until somebody wakes it, or until a time. Signal, sleeping and deadlines are built
// on it, because nearly every step of virtual time begins with one of them. Like launch.hpp, this depends on Asio's
// coroutine internals (1.81). Single-threaded.
#pragma once
#include <boost/asio/awaitable.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/require.hpp>
#include <boost/system/system_error.hpp>

#include <memory>
#include <optional>
#include <utility>

#include "libs/base/env.hpp"

namespace kubeloop {

// The right to continue a suspended coroutine. Destroying it unwinds the coroutine.
class Parked {
 public:
  using Frame = asio::detail::awaitable_frame_base<asio::any_io_executor>;
  using Thread = asio::detail::awaitable_thread<asio::any_io_executor>;

  explicit Parked(Frame* frame) : frame_(frame), thread_(std::move(*frame->detach_thread())) {}

  // Continues the coroutine in a later executor turn.
  void resume() && {
    auto executor = asio::require(thread_.get_executor(), asio::execution::blocking.never);
    executor.execute([parked = std::move(*this)]() mutable { parked.run(); });
  }
  template <class Handler>
  void on_cancel(Handler handler) {
    auto slot = thread_.get_cancellation_slot();
    if (slot.is_connected()) slot.assign(std::move(handler));
  }

 private:
  struct Pumped : Thread {
    explicit Pumped(Thread&& thread) : Thread(std::move(thread)) {}
    using Thread::pump;
  };
  void run() {
    frame_->attach_thread(&thread_);
    thread_.get_cancellation_slot().clear();
    thread_.pump();
  }

  Frame* frame_;
  Pumped thread_;
};

// Takes the coroutine out of `place` and continues it in a later executor turn.
inline void resume_parked(std::optional<Parked>& place) {
  Parked coroutine = std::move(*place);
  place.reset();
  std::move(coroutine).resume();
}

// One wait of a coroutine. It ends by wake(), by its timer or by cancel(), whichever comes first.
struct Waiter {
  std::optional<Parked> parked;  // while it waits
  Clock* clock = nullptr;        // of the timer
  TimerId timer = 0;             // 0: none
  bool is_timed_out = false;
  bool is_cancelled = false;

  void wake() {
    if (!parked) return;
    if (timer != 0) clock->disarm(timer);
    resume_parked(parked);
  }
  void cancel() {
    if (parked) is_cancelled = true;
    wake();
  }
};

// To be awaited: suspends the coroutine until the wait ends. When the coroutine is cancelled, calls `on_cancel` and
// ends the wait. Call throw_if_cancelled() afterwards.
template <class OnCancel>
auto park(std::shared_ptr<Waiter> waiter, OnCancel on_cancel) {
  return [waiter = std::move(waiter), on_cancel = std::move(on_cancel)](Parked::Frame* frame) mutable {
    waiter->parked.emplace(frame).on_cancel([waiter, on_cancel = std::move(on_cancel)](auto) mutable {
      on_cancel();
      waiter->cancel();
    });
    return static_cast<Parked::Thread*>(nullptr);
  };
}

inline void throw_if_cancelled(const Waiter& waiter) {
  if (waiter.is_cancelled) throw boost::system::system_error(asio::error::operation_aborted);
}

}  // namespace kubeloop
