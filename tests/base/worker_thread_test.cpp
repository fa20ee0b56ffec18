// Tests run_aside: where the work runs, and what its caller gets.
#include "libs/base/worker_thread.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <stdexcept>

#include "libs/base/launch.hpp"
#include "libs/base/real_clock.hpp"

namespace kubeloop {
namespace {

struct AsideCaller {
  asio::io_context context;
  WorkerThread worker{context.get_executor()};
  std::shared_ptr<CancelGate> gate = std::make_shared<CancelGate>();
  std::optional<bool> result;
  std::exception_ptr error;

  void start(std::size_t bytes, std::function<bool()> work) {
    auto done = [this](const std::exception_ptr& thrown, std::optional<bool> value) {
      error = thrown;
      result = value;
    };
    launch(context.get_executor(), gate, run_aside(&worker, bytes, std::move(work)), done);
  }
};

}  // namespace

TEST_CASE("run_aside uses the thread only for long work") {
  for (const std::size_t bytes : {kLongWork, kLongWork + 1}) {
    AsideCaller caller;
    caller.start(bytes, [own = std::this_thread::get_id()] { return std::this_thread::get_id() != own; });
    caller.context.run();
    CHECK(caller.result == (bytes > kLongWork));
  }
}

TEST_CASE("run_aside passes an exception on") {
  AsideCaller caller;
  caller.start(kLongWork + 1, []() -> bool { throw std::length_error("too long"); });
  caller.context.run();
  REQUIRE(caller.error);
  CHECK_THROWS_AS(std::rethrow_exception(caller.error), std::length_error);
}

TEST_CASE("a cancelled caller of run_aside waits for the end of the work") {
  std::atomic<bool> may_end = false;
  AsideCaller caller;
  caller.start(kLongWork + 1, [&may_end] {
    may_end.wait(false);
    return true;
  });
  caller.gate->cancel();
  caller.context.poll();
  CHECK_FALSE(caller.result.has_value());
  CHECK_FALSE(caller.error);
  may_end = true;
  may_end.notify_one();
  caller.context.run();
  CHECK(caller.result == true);
}

}  // namespace kubeloop
