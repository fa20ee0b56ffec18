// The decisions of the balancer: which API server gets a new connection, and whose connections are cut. Pure: time is
// a parameter.
#pragma once
#include <cstddef>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

// A server that has not been ready for so long is given up. With the period of the checks and a client's pause before
// it watches again, this stays below five seconds.
inline constexpr Duration kBackendPatience = 2s;
inline constexpr Duration kBackendCheckPeriod = 500ms;

class Backends {
 public:
  Backends(std::size_t count, Instant now) : backends_(count, Backend{.ready_at = now}) {}

  // Notes the result of a health check. Returns whether it differs from the one before.
  bool note_check(std::size_t index, bool is_ready, Instant now);
  // All servers in the order in which a new connection tries them: the ready ones first, in turn. One that is not
  // ready can still tell the client why.
  std::vector<std::size_t> next_order();
  // Whether the clients of this server are better off with another one.
  bool is_given_up(std::size_t index, Instant now) const;

 private:
  struct Backend {
    bool is_ready = false;
    Instant ready_at{};     // of the last good check
    Instant ready_since{};  // of the first in a row
  };

  std::vector<Backend> backends_;
  std::size_t turn_ = 0;
};

}  // namespace kubeloop::simulator
