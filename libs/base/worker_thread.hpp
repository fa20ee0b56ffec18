// A thread for work that would hold up the event loop: blocking calls of the disk, and long computations (run_aside).
// Runs one task after the other, in order.
#pragma once
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/this_coro.hpp>

#include <condition_variable>
#include <deque>
#include <exception>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <type_traits>
#include <utility>

#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop {

class WorkerThread {
 public:
  explicit WorkerThread(boost::asio::any_io_executor executor);
  ~WorkerThread();  // waits for the running task and drops the others
  // Runs `work` on the thread, then `done` on the executor, which counts as having work until then. The queue has no
  // limit: callers limit how much they hand in.
  void run(Task work, Task done);
  // Waits until the thread has run `work`, even if the caller is cancelled meanwhile. Its exceptions propagate.
  awaitable<void> finish(Task work);

 private:
  struct Job {
    boost::asio::any_io_executor executor;
    Task work;
    Task done;
  };
  void loop();

  boost::asio::any_io_executor executor_;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<Job> jobs_;
  bool is_stopped_ = false;
  std::thread thread_;
};

// Computes `work()` on `worker` when it is about more than kLongWork bytes, so that the event loop can serve others
// meanwhile; otherwise, and without a worker (virtual time), in place. `work` may refer to data of the caller, but must
// not use anything that the event loop changes. A cancelled caller waits for the end of a computation that has begun.
inline constexpr std::size_t kLongWork = 64 * 1024;

// Holds a value that is about `bytes` long, and also destroys it aside: freeing a large document takes as long as
// reading it.
template <class T>
class FreedAside {
 public:
  FreedAside(WorkerThread* worker, std::size_t bytes, T held)
      : value(std::move(held)), worker_(bytes > kLongWork ? worker : nullptr) {}
  ~FreedAside() {
    if (worker_) worker_->run([old = std::move(value)] {}, [] {});
  }
  FreedAside(const FreedAside&) = delete;

  T value;

 private:
  WorkerThread* worker_;
};

template <class Work>
awaitable<std::invoke_result_t<Work&>> run_aside(WorkerThread* worker, std::size_t bytes, Work work) {
  if (!worker || bytes <= kLongWork) co_return work();
  std::optional<std::invoke_result_t<Work&>> value;
  Task compute = [&work, &value] { value.emplace(work()); };
  co_await worker->finish(std::move(compute));
  co_return std::move(*value);
}

}  // namespace kubeloop
