// The work queue of a controller and the loop that processes it. Items are names of objects. A name is never queued
// twice and never processed by two workers at once; if it is added while being processed, it is queued again
// afterwards. Failed names are retried with backoff. The queue also reports metrics.
#pragma once
#include <array>
#include <memory>
#include <optional>
#include <string>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::client {

// The backoff of a failed name: `first`, doubling up to `longest`. The defaults are those of client-go's per-item
// limiter.
struct RetryDelays {
  Duration first = std::chrono::milliseconds(5);
  Duration longest = std::chrono::seconds(1000);
};

class WorkQueue {
 public:
  explicit WorkQueue(Env env, RetryDelays retry = {});
  ~WorkQueue();  // drops pending delays; coroutines in take() must have been joined
  WorkQueue(const WorkQueue&) = delete;

  // `cause`: the revision that made the work necessary; the highest one is kept until the name is taken.
  void add(const std::string& name, Cause cause);
  // If a name has several delays, the earliest counts.
  void add_after(const std::string& name, Duration delay, Cause cause);
  // Adds a failed name again after its backoff.
  void add_rate_limited(const std::string& name, Cause cause);
  void forget(const std::string& name);  // resets the backoff

  struct Item {
    std::string name;
    Cause cause;

    Item() = default;
    Item(std::string n, Cause c) : name(std::move(n)), cause(c) {}
  };
  awaitable<Item> take();              // waits for the next item
  void done(const std::string& name);  // must follow every take()
  std::size_t depth() const;           // number of names ready to be taken

  // How many durations were at most 10 ns, 100 ns, ... 10 s, and how many were longer.
  struct Durations {
    std::array<std::uint64_t, 11> buckets{};
    Duration sum{};

    void add(Duration duration);
  };
  // For the metrics.
  struct Counts {
    std::uint64_t adds = 0;
    std::uint64_t retries = 0;
    Durations waiting, working;
    Duration unfinished{}, longest_unfinished{};  // of the names that are being processed: the sum and the maximum
  };
  Counts counts() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

// The metrics workqueue_* of these named queues, in the text format of Prometheus (work_queue_metrics.cpp).
std::string queue_metrics(const std::vector<std::pair<std::string, const WorkQueue*>>& queues);

struct ReconcileResult {
  std::optional<Duration> requeue_after;
};

// Brings one named object into the desired state, based on what is known now. Level-based: it may be called at any time
// and any number of times.
class Reconciler {
 public:
  virtual ~Reconciler() = default;
  virtual awaitable<Result<ReconcileResult>> reconcile(std::string name, Cause cause) = 0;
};

// Takes names from the queue and reconciles them one after the other, until cancelled. Errors are logged and retried
// with backoff.
awaitable<void> run_reconciler(const Env& env, WorkQueue& queue, Reconciler& reconciler);

}  // namespace kubeloop::client
