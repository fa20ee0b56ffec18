// Runs a coroutine inside another one so that it can be cancelled without the outer one: by a CancelGate, or when a
// time limit expires. A task that ends without waiting for anything costs neither a timer nor an executor turn.
#pragma once
#include <boost/asio/this_coro.hpp>

#include <exception>
#include <memory>
#include <optional>
#include <utility>

#include "libs/base/env.hpp"
#include "libs/base/launch.hpp"
#include "libs/base/parked.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop {
namespace cancellable_detail {

template <class T>
struct Subtask {
  std::shared_ptr<CancelGate> gate;
  std::optional<T> value;
  std::exception_ptr error;
  bool is_done = false;
  bool is_expired = false;       // cancelled because its time limit expired
  std::optional<Parked> caller;  // while it waits for the end
};

// Runs `task` up to its first suspension.
template <class T>
std::shared_ptr<Subtask<T>> start(const asio::any_io_executor& executor, awaitable<T> task,
                                  std::shared_ptr<CancelGate> gate, const asio::cancellation_state& caller) {
  auto subtask = std::make_shared<Subtask<T>>();
  subtask->gate = gate;
  if (caller.cancelled() != asio::cancellation_type::none) gate->cancel();
  auto done = [subtask](std::exception_ptr error, std::optional<T> value) {
    subtask->error = error;
    subtask->value = std::move(value);
    subtask->is_done = true;
    if (subtask->caller) resume_parked(subtask->caller);
  };
  launch(executor, std::move(gate), std::move(task), std::move(done));
  return subtask;
}

// To be awaited: waits for the end of a running task, also when the caller has been cancelled. That cancels the task.
template <class T>
auto join(Subtask<T>& subtask, const asio::cancellation_state& caller) {
  if (caller.cancelled() != asio::cancellation_type::none) subtask.gate->cancel();
  return [&subtask](Parked::Frame* frame) {
    subtask.caller.emplace(frame).on_cancel([gate = subtask.gate](auto) { gate->cancel(); });
    return static_cast<Parked::Thread*>(nullptr);
  };
}

}  // namespace cancellable_detail

// Returns the task's value; its exceptions propagate. Cancelling `gate` or the caller cancels the task.
template <class T>
awaitable<T> run_cancellable(asio::any_io_executor executor, awaitable<T> task, std::shared_ptr<CancelGate> gate) {
  auto caller = co_await asio::this_coro::cancellation_state;
  auto subtask = cancellable_detail::start(executor, std::move(task), std::move(gate), caller);
  if (!subtask->is_done) {
    auto end = cancellable_detail::join(*subtask, caller);
    co_await std::move(end);
  }
  if (subtask->error) std::rethrow_exception(subtask->error);
  co_return std::move(*subtask->value);
}

// Returns the task's value, or nothing when `limit` expired first; the task has then been cancelled and has unwound.
// Exceptions propagate; cancelling the caller cancels the task.
template <class T>
awaitable<std::optional<T>> with_deadline(const Env& env, Duration limit, awaitable<T> task) {
  auto caller = co_await asio::this_coro::cancellation_state;
  auto subtask = cancellable_detail::start(env.executor, std::move(task), std::make_shared<CancelGate>(), caller);
  if (!subtask->is_done) {
    auto& clock = env.clock;
    TimerId timer = clock.arm(clock.now() + limit, [subtask] {
      subtask->is_expired = true;
      subtask->gate->cancel();
    });
    auto end = cancellable_detail::join(*subtask, caller);
    co_await std::move(end);
    clock.disarm(timer);
  }
  if (subtask->error && !subtask->is_expired) std::rethrow_exception(subtask->error);
  co_return std::move(subtask->value);
}

}  // namespace kubeloop
