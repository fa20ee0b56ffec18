// Options of a cluster in virtual time: how closely its network (Fidelity) and its disk (Medium) imitate real ones, and
// the moment at which a component is killed (KillPlan).
#pragma once
#include <cstdint>
#include <string>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

// How requests travel between a component and the hub.
enum class Fidelity {
  kDirect,  // requests are passed as values
  kWire,    // requests are sent as HTTP bytes through in-memory pipes
};

// What the hub's store writes to.
enum class Medium {
  kMemory,  // an in-memory log; each disk call takes effect completely or not at all
  kSqlite,  // SQLite on an in-memory file system that loses what was not synced
};

// Kills the first instance of a component at a chosen write, or between two steps of its coroutines, and restarts the
// component after `pause`.
struct KillPlan {
  std::string component;
  // The number of the write at which it dies. Counts all requests that change something, except events and leases.
  int write = 0;
  bool is_committed = false;  // true: that write still reaches the hub, but its response is lost
  // Or the number of the coroutine step before which it dies. Counts every continuation after an await.
  std::uint64_t step = 0;
  Duration pause = std::chrono::seconds(1);
};

}  // namespace kubeloop::simulator
