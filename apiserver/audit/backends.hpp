// Where audit events go: into a file, or to a webhook. A backend that cannot deliver keeps a limited number of events,
// and drops and counts further ones. Single-threaded.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

class OutsideServer;

inline constexpr std::size_t kMaxWaitingAuditBytes = 16u << 20;  // in each backend

class AuditBackend {
 public:
  virtual ~AuditBackend() = default;
  virtual std::string_view name() const = 0;
  // `event` is JSON without line breaks. `is_urgent`: a crash should not lose it. Returns true if the request should
  // wait for written().
  virtual bool add(std::string_view event, bool is_urgent) = 0;
  // Waits for the events so far, for a limited time. False if the request must not be served, because it cannot be
  // recorded.
  virtual awaitable<bool> written() { co_return true; }
  // Delivers the waiting events, for at most two seconds.
  virtual awaitable<void> stop() = 0;

  std::uint64_t lost_events = 0;
};

struct AuditLogOptions {
  std::string path;               // "-": standard output
  std::string mode = "blocking";  // or batch, blocking-strict
  int max_megabytes = 100;
  int max_backups = 0, max_days = 0;  // 0: no limit
};
// Runs `work` away from the event loop, and then `done` on it, as WorkerThread::run() does.
using AuditThread = std::function<void(Task work, Task done)>;
Result<std::unique_ptr<AuditBackend>> open_audit_log(Env env, AuditLogOptions options, AuditThread thread);

struct AuditWebhookOptions {
  int buffer_size = 10'000, batch_size = 400;  // events
  Duration max_wait = 30s;                     // for a batch to fill
  Duration initial_backoff = 10s;
  bool is_throttled = true;
  double batches_per_second = 10;
  int burst = 15;
};
std::unique_ptr<AuditBackend> make_audit_webhook(Env env, std::shared_ptr<OutsideServer> server,
                                                 AuditWebhookOptions options);

}  // namespace kubeloop::apiserver
