// A Store that other API servers write to as well (etcd/etcd_store.hpp). The hub then knows only a past state of it:
// it asks latest() before it decides anything, and names in each write what the decision relies on.
#pragma once
#include <optional>
#include <string_view>

#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

// Two kinds of objects that only a shared store holds, and that are not served. The first is an Endpoints for each API
// server, named after its address; the second a RangeAllocation with a bit for each node port in use.
inline constexpr std::string_view kServerLeases = "masterleases";
inline constexpr std::string_view kServerLeasePrefix = "/registry/masterleases/";
inline constexpr std::string_view kRanges = "ranges";
inline constexpr std::string_view kNodePortsKey = "/registry/ranges/servicenodeports";

// A key that is not written, but must be at this revision.
struct Guard {
  std::string key;
  Revision revision = 0;
};

// What differs from a store with one writer:
// - current() is the highest revision that this server has heard of.
// - A revision may have several changes. changes_after() never splits them, even if that exceeds its limit.
// - base() is a recent state, and changes_after() has what came after the first one, whether it is compacted or not.
//   After a 410 from changes_after(), the reader must begin again with base(), whose revision
//   may then be lower than before: the store was restored from a backup.
// - The store removes expired keys itself, so Change::expires_at_ms is always 0.
// - commit() may also fail with 503, after which the write has certainly not been applied, and with 504, after which
//   it may be applied or not. A write whose wait is cancelled may be applied or not.
// - Of several servers that call compact() at the same interval, only one compacts.
class SharedStore : public Store {
 public:
  SharedStore* shared() final { return this; }

  // The read barrier. Returns a revision that includes every write that anybody has finished before this call, as soon
  // as changes_after() has it. 503 when that is not known by `deadline`. Calls at the same time share one request.
  virtual awaitable<Result<Revision>> latest(Instant deadline) = 0;

  // Like commit(), but applies all of the writes in one revision, or none. 409 also when a guard does not hold.
  virtual awaitable<Result<Revision>> commit_together(std::vector<Write> writes, std::vector<Guard> guards) = 0;

  // Whether some value cannot be decoded. Its change is of the kind kUnreadable, and the key keeps its previous object.
  virtual bool has_damage() const = 0;
  // The 500 for that key, or, if `key` ends with a slash, for the first such key below it.
  virtual std::optional<Status> damage(std::string_view key) const = 0;

  // Ends the store's own tasks and waits for them. All later calls fail.
  virtual awaitable<void> stop() = 0;
};

}  // namespace kubeloop::apiserver
