// A result that one coroutine waits for and another part of the store provides, on the same executor. give() must
// always be called, or the coroutine waits forever.
#pragma once
#include <boost/asio/error.hpp>

#include <memory>
#include <optional>
#include <utility>

#include "libs/base/env.hpp"
#include "libs/base/parked.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

template <class T>
class PendingAnswer {
 public:
  // Provides the result. Later calls are ignored.
  void give(Result<T> value) {
    if (value_) return;
    value_.emplace(std::move(value));
    waiter_.wake();
  }

  // Await it once. Throws operation_aborted when the waiter is cancelled.
  static awaitable<Result<T>> wait(std::shared_ptr<PendingAnswer> answer) {
    if (!answer->value_) {
      auto parked = park(std::shared_ptr<Waiter>(answer, &answer->waiter_), [] {});
      co_await std::move(parked);
      throw_if_cancelled(answer->waiter_);
    }
    co_return std::move(*answer->value_);
  }

 private:
  std::optional<Result<T>> value_;
  Waiter waiter_;
};

}  // namespace kubeloop::apiserver
