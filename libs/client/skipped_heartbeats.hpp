// Lets the kubelets of a virtual cluster leave out the heartbeats that nobody would see, and tells the node lifecycle
// controller when they would have arrived (docs/decisions/0018-skipped-heartbeats.md). Real processes have none.
#pragma once
#include <string>
#include <unordered_map>

#include "libs/base/time.hpp"

namespace kubeloop::client {

class SkippedHeartbeats {
 public:
  // Promises that nothing reads a Lease or the heartbeat times of a Node before `horizon`, and that no renewal fails.
  // Short spans are not worth it.
  void allow(Instant now, Instant horizon) {
    if (horizon - now >= kShortestSpan) horizon_ = horizon;
  }
  // Whether nobody can look before this time.
  bool is_unseen(Instant at) const { return at < horizon_; }

  // For the node's kubelet to note each renewal that it leaves out. It stays at its address.
  WallTime& last_renewal_of(const std::string& node) { return renewals_[node]; }
  const WallTime* find_last_renewal(const std::string& node) const {
    const auto found = renewals_.find(node);
    return found == renewals_.end() ? nullptr : &found->second;
  }

  static constexpr Duration kShortestSpan = std::chrono::minutes(10);

 private:
  Instant horizon_{};
  std::unordered_map<std::string, WallTime> renewals_;
};

}  // namespace kubeloop::client
