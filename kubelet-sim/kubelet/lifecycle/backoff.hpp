// Exponential backoff with one entry per container or image. Plain data and pure functions. Follows client-go's
// flowcontrol.Backoff as the kubelet uses it: 10 s at first, doubling up to 300 s, reset after twice the longest delay.
#pragma once
#include <algorithm>
#include <map>
#include <string>

#include "kubelet-sim/runtime/timings.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

struct Backoff {
  Duration delay{};
  Instant updated{};
};
using Backoffs = std::map<std::string, Backoff>;

inline bool has_expired(const Backoff& entry, Instant since, const Timings& timings) {
  return since - entry.updated > timings.backoff_reset;
}

// The time left to wait, counted from `since`: when the container ended, or when the last pull failed. Zero when there
// is no entry, when the wait is over, and when the entry has expired.
inline Duration remaining_backoff(const Backoffs& entries, const std::string& key, Instant since, Instant now,
                                  const Timings& timings) {
  auto it = entries.find(key);
  if (it == entries.end() || has_expired(it->second, since, timings)) return Duration(0);
  return std::max(since + it->second.delay - now, Duration(0));
}

// The full current delay; zero without an entry.
inline Duration current_delay(const Backoffs& entries, const std::string& key) {
  auto it = entries.find(key);
  return it == entries.end() ? Duration(0) : it->second.delay;
}

// Records an attempt that is made now, so that the next one has to wait longer. `since` as above.
inline void raise_backoff(Backoffs& entries, const std::string& key, Instant since, Instant now,
                          const Timings& timings) {
  auto [it, is_new] = entries.try_emplace(key);
  auto& entry = it->second;
  if (is_new || has_expired(entry, since, timings)) {
    entry.delay = timings.backoff_first;
  } else {
    entry.delay = std::min(entry.delay * 2, timings.backoff_last);
  }
  entry.updated = now;
}

}  // namespace kubeloop::kubelet_sim
