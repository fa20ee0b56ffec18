// The decisions of leader election: who may take a lease, when it is renewed and when it is lost. Pure: the time is a
// parameter. A lease expires a fixed time after this candidate saw it change, measured by its own monotonic clock;
// clocks of different machines are never compared. Follows client-go's tools/leaderelection.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "libs/base/rng.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::client {

struct LeaderElectionTiming {
  Duration lease_duration = std::chrono::seconds(15);  // how long others wait after the leader's last renewal
  Duration renew_deadline = std::chrono::seconds(10);  // how long a leader tries to renew before it gives up
  // Between two renewals, and (with jitter) between a candidate's attempts.
  Duration retry_period = std::chrono::seconds(2);
};

// Returns the first violated rule in client-go's words ("leaseDuration must be greater than renewDeadline"), or "".
std::string timing_error(const LeaderElectionTiming& timing);

// The fields of a Lease's spec that concern the election.
struct ElectionRecord {
  std::string holder;  // "" = free
  std::int64_t duration_seconds = 0;
  std::string acquired, renewed;  // MicroTime, as written
  std::int64_t transitions = 0;

  ElectionRecord() = default;
  bool operator==(const ElectionRecord&) const = default;
};

// What a candidate knows about the lease.
struct ElectionView {
  std::optional<ElectionRecord> record;  // as last read or written; nothing: the lease does not exist
  Instant observed_at{};                 // when this record was first seen
  std::optional<Instant> leads_until;    // set while it leads: it must stop acting then, unless it renews first
};

struct ElectionDecision {
  enum class Kind { kAcquire, kRenew, kWait, kLost };
  Kind kind = Kind::kWait;
  ElectionRecord record;  // what to write, for kAcquire and kRenew
  Instant until{};        // for kWait: the earliest time at which the lease can expire
};

// Updates the view with the lease as read at `now` (nothing: 404). An unchanged record keeps its observed_at.
ElectionView after_read(ElectionView view, std::optional<ElectionRecord> read, Instant now);

// Updates the view after an accepted write, by which the candidate leads. It does so until renewals have failed for the
// renew deadline, starting one retry period from now, but never beyond `sent` plus the lease duration, when another
// candidate could take the lease.
ElectionView after_write(ElectionView view, ElectionRecord written, const LeaderElectionTiming& timing, Instant sent,
                         Instant answered);

// The same time, for a renewal of its own.
Instant end_of_lead(const LeaderElectionTiming& timing, Instant sent, Instant answered);

// A retry period after the end of a leader's last attempt. Its duration counts in whole tenths of a second, so that the
// renewals on a healthy cluster keep their rhythm.
Instant next_renewal(const LeaderElectionTiming& timing, Instant began, Instant ended);

// Decides what `identity` should do at `now`. A leader that finds another holder in the lease has lost it immediately
// (client-go lets it continue until the renew deadline); one that finds the lease deleted or free takes it again.
ElectionDecision decide(const ElectionView& view, const std::string& identity, const LeaderElectionTiming& timing,
                        Instant now, WallTime wall);

// The record that releases a lease: no holder, and a duration of one second, so that others can take it immediately.
ElectionRecord released(const ElectionRecord& held, WallTime wall);

// When a candidate that does not lead tries again: after one to 2.2 retry periods.
Instant next_attempt(const LeaderElectionTiming& timing, Instant now, Rng& rng);

// Time limit for one request of the election: half the renew deadline, but at least a second.
Duration request_limit(const LeaderElectionTiming& timing);

}  // namespace kubeloop::client
