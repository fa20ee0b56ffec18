// Posts audit events to a webhook as EventLists, one batch at a time and in order. No request waits for it.
#include <algorithm>
#include <deque>

#include "apiserver/audit/backends.hpp"
#include "apiserver/request/outside_server.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kAuditBatchBytes = 1u << 20;  // a batch ends with the event that exceeds this
constexpr int kAuditBatchAttempts = 5;
constexpr Duration kLastDeliveryLimit = 2s;

class AuditWebhook final : public AuditBackend {
 public:
  AuditWebhook(Env env, std::shared_ptr<OutsideServer> server, AuditWebhookOptions options)
      : env_(std::move(env)), server_(std::move(server)), options_(options), tasks_(env_) {
    tasks_.spawn("deliver", deliver_batches());
  }

  std::string_view name() const override { return "webhook"; }

  bool add(std::string_view event, bool) override {
    if (std::ssize(events_) >= options_.buffer_size || bytes_ + event.size() > kMaxWaitingAuditBytes) {
      if (lost_events++ == 0) env_.log.error("the audit webhook is too slow: events are dropped");
      return false;
    }
    events_.emplace_back(event);
    bytes_ += event.size();
    if (events_.size() == 1 || has_full_batch()) changed_.notify();
    return false;
  }

  awaitable<void> stop() override {
    is_stopping_ = true;
    changed_.notify();
    stopping_.notify();
    co_await delivered_.wait_until(env_, env_.clock.now() + kLastDeliveryLimit);
    co_await tasks_.stop_and_join();
  }

 private:
  bool has_full_batch() const {
    return std::ssize(events_) >= std::min(options_.batch_size, options_.buffer_size) || bytes_ >= kAuditBatchBytes;
  }

  awaitable<void> deliver_batches() {
    for (;;) {
      while (events_.empty() && !is_stopping_) co_await changed_.wait();
      if (events_.empty()) break;
      const Instant due = env_.clock.now() + options_.max_wait;
      while (!has_full_batch() && !is_stopping_ && env_.clock.now() < due) co_await changed_.wait_until(env_, due);
      if (options_.is_throttled) co_await pause_until(take_token());
      co_await deliver_batch();
    }
    delivered_.notify();
  }

  // A token bucket: returns when the next batch may go.
  Instant take_token() {
    const auto interval = std::chrono::duration_cast<Duration>(1s / options_.batches_per_second);
    bucket_full_at_ = std::max(bucket_full_at_, env_.clock.now()) + interval;
    return bucket_full_at_ - interval * options_.burst;
  }

  awaitable<void> pause_until(Instant end) {
    if (!is_stopping_ && end > env_.clock.now()) co_await stopping_.wait_until(env_, end);
  }

  awaitable<void> deliver_batch() {
    std::string list = R"({"kind":"EventList","apiVersion":"audit.k8s.io/v1","metadata":{},"items":[)";
    int count = 0;
    for (; !events_.empty() && count < options_.batch_size && list.size() < kAuditBatchBytes; events_.pop_front()) {
      list.append(count++ > 0 ? "," : "").append(events_.front());
      bytes_ -= events_.front().size();
    }
    list += "]}";
    Duration backoff = options_.initial_backoff;
    for (int attempt = 1;; ++attempt, backoff += backoff / 2) {
      const auto posted = co_await server_->post(list);
      if (posted) co_return;
      const bool is_temporary = posted.error().code() >= 500 || posted.error().code() == 429;
      if (!is_temporary || attempt == kAuditBatchAttempts || is_stopping_) {
        lost_events += static_cast<std::uint64_t>(count);
        env_.log.error("the audit webhook did not take {} events: {}", count, posted.error().message());
        co_return;
      }
      co_await pause_until(env_.clock.now() + backoff);
    }
  }

  Env env_;
  std::shared_ptr<OutsideServer> server_;
  AuditWebhookOptions options_;
  std::deque<std::string> events_;
  std::size_t bytes_ = 0;
  Instant bucket_full_at_{};
  bool is_stopping_ = false;
  Signal changed_, stopping_, delivered_;
  TaskGroup tasks_;
};

}  // namespace

std::unique_ptr<AuditBackend> make_audit_webhook(Env env, std::shared_ptr<OutsideServer> server,
                                                 AuditWebhookOptions options) {
  return std::make_unique<AuditWebhook>(std::move(env), std::move(server), options);
}

}  // namespace kubeloop::apiserver
