// Implements WorkerThread: runs queued tasks in order on a thread of its own, so that the event loop need not wait.
#include "libs/base/worker_thread.hpp"

#include <boost/asio/execution/outstanding_work.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/prefer.hpp>

#include "libs/base/parked.hpp"

namespace kubeloop {

WorkerThread::WorkerThread(asio::any_io_executor executor)
    : executor_(std::move(executor)), thread_([this] { loop(); }) {}

WorkerThread::~WorkerThread() {
  {
    std::lock_guard lock(mutex_);
    is_stopped_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

void WorkerThread::run(Task work, Task done) {
  asio::any_io_executor tracked = asio::prefer(executor_, asio::execution::outstanding_work.tracked);
  {
    std::lock_guard lock(mutex_);
    jobs_.push_back(Job{std::move(tracked), std::move(work), std::move(done)});
  }
  wake_.notify_one();
}

awaitable<void> WorkerThread::finish(Task work) {
  std::exception_ptr error;
  Task compute = [&work, &error] {
    try {
      work();
    } catch (...) {
      error = std::current_exception();
    }
  };
  // The job owns the coroutine, so the variables of the caller outlive the work.
  auto hand_over = [this, &compute](Parked::Frame* frame) {
    run(std::move(compute), [caller = Parked(frame)]() mutable { std::move(caller).resume(); });
    return static_cast<Parked::Thread*>(nullptr);
  };
  co_await std::move(hand_over);
  if (error) std::rethrow_exception(error);
}

void WorkerThread::loop() {
  for (;;) {
    std::unique_lock lock(mutex_);
    wake_.wait(lock, [this] { return is_stopped_ || !jobs_.empty(); });
    if (is_stopped_) return;
    Job job = std::move(jobs_.front());
    jobs_.pop_front();
    lock.unlock();
    job.work();
    asio::post(job.executor, std::move(job.done));
  }
}

}  // namespace kubeloop
