// The real clock: monotonic time since construction, the system's wall time, and timers on an io_context. Also reads a
// thread's CPU time. real_clock.cpp is the only file that may use the standard library's clocks (tools/tidy checks it).
#pragma once
#include <boost/asio/io_context.hpp>

#include <memory>

#include "libs/base/env.hpp"

namespace kubeloop {

// The CPU time that the calling thread has used.
Duration thread_cpu_time();
// The real time since some fixed moment, for showing progress where there is no event loop.
Duration monotonic_time();

class RealClock final : public Clock {
 public:
  explicit RealClock(boost::asio::io_context& context);
  ~RealClock() override;

  Instant now() const override;
  WallTime wall() const override;
  TimerId arm(Instant at, Task task) override;
  bool disarm(TimerId id) override;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop
