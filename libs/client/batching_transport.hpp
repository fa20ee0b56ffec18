// Sends the Events, flow log entries and kubelets' pod statuses of a busy component together (libs/http/batch.hpp).
// While there are few, or if the server knows no batches, each is sent by itself, at once.
#pragma once
#include <deque>
#include <memory>

#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::client {

class BatchingTransport final : public http::Transport {
 public:
  // More than this many such requests in a second make the component busy.
  static constexpr int kBusyRate = 100;
  static constexpr Duration kBatchDelay = std::chrono::milliseconds(40);
  // A batch is as slow as its slowest request, which may wait for a webhook. After such a batch there is a pause.
  static constexpr Duration kSlowBatch = std::chrono::seconds(2), kPauseAfterSlowBatch = std::chrono::minutes(1);
  static constexpr std::size_t kMaxWaitingRequests = 20'000;  // further ones are sent by themselves

  // `hub` must outlive this. Call stop() before destroying it.
  BatchingTransport(Env env, http::Transport& hub);

  // A 201 Created for a request that went in a batch has no body.
  awaitable<Result<http::Response>> send(http::Request request) override;
  bool is_gathering() const override;
  awaitable<void> stop() { return tasks_.stop_and_join(); }

 private:
  struct Call {
    http::Request request;
    Result<http::Response> response;
    bool must_go_alone = false;
    Signal done;
  };
  using Calls = std::vector<std::shared_ptr<Call>>;

  void count_request();
  awaitable<Result<http::Response>> send_in_batch(http::Request request);
  awaitable<void> send_waiting();
  awaitable<void> send_batch(Calls calls, std::string body, std::shared_ptr<Signal> answered);

  Env env_;
  http::Transport& hub_;
  bool is_sending_ = false;
  Instant counted_since_{}, busy_until_{}, paused_until_{};
  int count_ = 0;
  std::deque<std::shared_ptr<Call>> waiting_;
  Signal full_;
  TaskGroup tasks_;
};

}  // namespace kubeloop::client
