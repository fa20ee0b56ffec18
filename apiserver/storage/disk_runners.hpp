// The two ways of running a Disk's blocking calls for a LogStore, one after the other: DiskThread on a thread of its
// own (the real store), TimedRunner in virtual time on the component's own thread (simulation and tests).
#pragma once
#include <boost/asio/any_io_executor.hpp>

#include <set>

#include "apiserver/storage/disk.hpp"
#include "libs/base/env.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {

class DiskThread final : public DiskRunner {
 public:
  // `done` is posted to `executor`.
  explicit DiskThread(boost::asio::any_io_executor executor) : thread_(std::move(executor)) {}
  // The queue needs no limit: its one caller, LogStore, hands in one group, one compaction step and a limited number of
  // reads at a time.
  void run(Work, Task work, Task done) override { thread_.run(std::move(work), std::move(done)); }

 private:
  WorkerThread thread_;
};

// How long each kind of call takes on the clock.
struct DiskTimes {
  Duration append{};
  Duration read{};
  Duration compact{};
  Duration checkpoint{};
  Duration append_heartbeats{};  // if zero, and the disk is free, the call is over when run() returns
};

class TimedRunner final : public DiskRunner {
 public:
  // `clock` must outlive the runner.
  TimedRunner(Clock& clock, DiskTimes times);
  ~TimedRunner() override;
  void run(Work kind, Task work, Task done) override;
  void set_times(DiskTimes times) { times_ = times; }  // from the next call on

 private:
  Clock& clock_;
  DiskTimes times_;
  Instant busy_until_{};
  std::set<TimerId> armed_;
};

}  // namespace kubeloop::apiserver
