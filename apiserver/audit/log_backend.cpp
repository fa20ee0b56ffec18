// The backend of the audit log: collects events, and hands them to the file on another thread, one batch at a time. So
// a slow disk holds up only the requests whose events must be written first.
#include <algorithm>
#include <cstring>

#include "apiserver/audit/audit_file.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// A batch costs more than an event, so events that are not urgent are written together.
constexpr Duration kAuditWriteDelay = 1ms;
constexpr Duration kAuditWriteRetry = 100ms;
// Nobody waits longer for a disk that hangs.
constexpr Duration kLongestAuditWrite = 2s;
// A manifest must not fill the host's disk.
constexpr int kMostNodeAuditMegabytes = 100, kMostNodeAuditBackups = 10;

class AuditLog final : public AuditBackend {
 public:
  AuditLog(Env env, AuditLogOptions options, std::shared_ptr<AuditFile> file, AuditThread thread)
      : env_(std::move(env)), options_(std::move(options)), file_(std::move(file)), thread_(std::move(thread)) {}
  ~AuditLog() override {
    if (timer_) env_.clock.disarm(*timer_);
  }

  std::string_view name() const override { return "log"; }

  bool add(std::string_view event, bool is_urgent) override {
    if (handed_bytes_ + waiting_.size() + event.size() < kMaxWaitingAuditBytes) {
      waiting_.append(event).push_back('\n');
    } else {
      ++lost_events;
    }
    const bool is_awaited = is_strict() || (is_urgent && options_.mode == "blocking" && error_ == 0);
    has_urgent_ |= is_awaited;
    go_on();
    return is_awaited;
  }

  awaitable<bool> written() override {
    has_urgent_ |= !waiting_.empty();
    go_on();
    const std::uint64_t batch = begun_ + (has_urgent_ ? 1 : 0);
    bool is_in_time = true;
    while (ended_ < batch && is_in_time) {
      const Instant limit = begun_at_ + kLongestAuditWrite;
      is_in_time = env_.clock.now() < limit;
      if (is_in_time) co_await batch_ended_.wait_until(env_, limit);
    }
    co_return !is_strict() || (is_in_time && error_ == 0);
  }

  awaitable<void> stop() override {
    has_urgent_ = true;
    co_await written();
  }

 private:
  bool is_strict() const { return options_.mode == "blocking-strict"; }

  void go_on() {
    if (begun_ > ended_) return;
    if (has_urgent_) return begin_batch();
    if (timer_ || (waiting_.empty() && handed_bytes_ == 0)) return;
    timer_ = env_.clock.arm(env_.clock.now() + (error_ != 0 ? kAuditWriteRetry : kAuditWriteDelay), [this] {
      timer_.reset();
      begin_batch();
    });
  }

  void begin_batch() {
    if (timer_) env_.clock.disarm(*std::exchange(timer_, std::nullopt));
    has_urgent_ = false;
    ++begun_;
    begun_at_ = env_.clock.now();
    handed_bytes_ += waiting_.size();
    auto error = std::make_shared<int>(0);
    auto work = [file = file_, lines = std::exchange(waiting_, {}), now = env_.clock.wall(), error] {
      *error = file->write(lines, now);
    };
    thread_(std::move(work), [this, alive = std::weak_ptr(alive_), error] {
      if (!alive.expired()) end_batch(*error);
    });
  }

  void end_batch(int error) {
    if (error != 0 && error_ == 0)
      env_.log.error("the audit log {} cannot be written: {}", options_.path, std::strerror(error));
    if (error == 0 && error_ != 0)
      env_.log.info("the audit log can be written again; {} events were lost so far", lost_events);
    error_ = error;
    handed_bytes_ = file_->unwritten_bytes();
    ++ended_;
    batch_ended_.notify();
    go_on();
  }

  Env env_;
  AuditLogOptions options_;
  std::shared_ptr<AuditFile> file_;  // the thread's, while a batch is under way
  AuditThread thread_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::string waiting_;           // for the next batch
  bool has_urgent_ = false;       // so that it begins as soon as it can
  std::size_t handed_bytes_ = 0;  // that the file has got, but not written yet
  std::uint64_t begun_ = 0, ended_ = 0;
  Instant begun_at_{};  // of the last batch
  int error_ = 0;       // of the last that has ended
  Signal batch_ended_;
  std::optional<TimerId> timer_;
};

}  // namespace

Result<std::unique_ptr<AuditBackend>> open_audit_log(Env env, AuditLogOptions options, AuditThread thread) {
  if (options.max_megabytes == 0) options.max_megabytes = AuditLogOptions().max_megabytes;
  if (node_mode()) {
    options.max_megabytes = std::min(options.max_megabytes, kMostNodeAuditMegabytes);
    if (options.max_backups == 0 || options.max_backups > kMostNodeAuditBackups)
      options.max_backups = kMostNodeAuditBackups;
  }
  auto file = std::make_shared<AuditFile>(options);
  const int error = file->open(env.clock.wall());
  if (error == 0) return std::make_unique<AuditLog>(std::move(env), options, std::move(file), std::move(thread));
  if (node_mode()) return failure(400, "BadRequest", "open " + options.path + ": " + to_lower(std::strerror(error)));
  return failure(400, "BadRequest", "the audit log " + options.path + " cannot be opened: " + std::strerror(error));
}

}  // namespace kubeloop::apiserver
