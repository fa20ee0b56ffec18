// What the parts of the driver share: the follower that keeps the mirror up to date (follower.cpp), the read barrier
// (barrier.cpp), and the writes (writes.cpp). Owned by the store, and by its tasks and calls while they run.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/storage/etcd/etcd_store.hpp"
#include "apiserver/storage/etcd/mirror.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::apiserver::etcd_driver {

// For one read of a single key. A member that has frozen costs this much.
inline constexpr Duration kReadLimit = std::chrono::seconds(3);
// For a write. Longer than an election, and than etcd's own limit of 7 s, so that its answer is heard.
inline constexpr Duration kWriteLimit = std::chrono::seconds(8);
// Outside of the prefix, as in Kubernetes. Its value is the revision of the last compaction.
inline constexpr std::string_view kCompactionKey = "compact_rev_key";

// A put of this server, until its event has come: the object need not be decoded then.
struct OwnPut {
  std::size_t value_hash = 0;
  Revision revision = 0;  // 0: etcd has not answered yet
  std::shared_ptr<const Header> header;
  std::shared_ptr<api::Object> object;
};

// One question for the latest revision, and all who wait for its answer.
struct BarrierRound {
  Signal answered;
  std::optional<Result<Revision>> answer;
};

// A lease of etcd, which the keys share that expire at about the same time.
struct GrantedLease {
  etcd::LeaseId id = 0;
  std::int64_t ends_at_ms = 0;
  Instant used_until{};
  std::size_t keys = 1;
};

struct DriverState {
  DriverState(Env e, std::shared_ptr<etcd::Client> c, EtcdStoreOptions options)
      : env(std::move(e)),
        client(std::move(c)),
        codec(options.prefix, std::move(options.encryption), env.release),
        worker(options.worker),
        tasks(env) {}

  Env env;
  std::shared_ptr<etcd::Client> client;
  Codec codec;
  WorkerThread* worker;
  TaskGroup tasks;
  bool is_started = false;
  bool is_closed = false;
  bool has_reader = false;  // base() has returned

  Mirror mirror;
  Signal changed;               // the mirror, one of the next three flags, or is_closed
  bool is_loaded = false;       // by the first list
  bool is_following = false;    // the mirror holds etcd's history, and a watch is open
  bool needs_new_base = false;  // the mirror was listed again, and the reader has not called base() since
  bool is_restored = false;     // etcd has lost revisions that the mirror has; until the next list
  Revision heard = 0;           // the highest revision in an answer or an event
  std::multimap<std::string, std::shared_ptr<OwnPut>> own_puts;  // by etcd's key

  std::shared_ptr<BarrierRound> next_round;  // null: nobody waits
  Signal round_wanted;
  Instant last_round{};

  Revision compacted = 0;
  std::uint64_t compaction_version = 0;  // of kCompactionKey, when this server last looked
  std::vector<GrantedLease> leases;

  // Why the store is not healthy; "" when it is.
  std::string unreachable;  // by the last barrier
  std::string unfollowed;   // by the last list or watch
  std::string full;         // by a write

  Instant after(Duration limit) const { return env.clock.now() + limit; }
  // Call it with the revision of every answer. `before` is `heard` when the request was sent.
  void hear(Revision revision, Revision before);
  // Notes that etcd's history is not the one that the mirror has followed.
  void note_restore();
};
using DriverPtr = std::shared_ptr<DriverState>;

Status store_closed();
// 503
Status etcd_unavailable(std::string_view why);

// Endless. Lists all keys, then watches them; lists again when events are lost.
awaitable<void> follow_etcd(DriverPtr driver);

// Endless. Asks etcd for its revision whenever somebody waits for that.
awaitable<void> answer_barriers(DriverPtr driver);
// Endless. Lets it ask also when nobody waits, so that the health is known and a watch that hangs is noticed.
awaitable<void> check_etcd(DriverPtr driver);
// SharedStore::latest()
awaitable<Result<Revision>> pass_barrier(DriverPtr driver, Instant deadline);

// SharedStore::commit_together(), Store::compact() and Store::recover()
awaitable<Result<Revision>> write_to_etcd(DriverPtr driver, std::vector<Write> writes, std::vector<Guard> guards);
awaitable<Result<void>> compact_etcd(DriverPtr driver, Revision revision);
awaitable<void> check_for_space(DriverPtr driver);

}  // namespace kubeloop::apiserver::etcd_driver
