// The interface of the store, an append-only log of changes. Each commit is a compare-and-set on one key and gets one
// revision. The hub reads committed changes with changes_after(), in revision order, and only then updates the object
// map and the watches. Implementations: memory_store.hpp (virtual time, tests), sqlite_store.hpp (on disk), and
// etcd/etcd_store.hpp, which has several writers (shared_store.hpp says what differs then).
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "libs/api/object.hpp"
#include "libs/base/env.hpp"
#include "libs/base/packed_pairs.hpp"
#include "libs/base/result.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

using Revision = std::uint64_t;

// What the hub knows about an object without parsing it.
struct Header {
  std::string resource;    // "pods", "leases.coordination.k8s.io": plural[.group]
  std::string namespace_;  // "" when cluster-scoped
  std::string name;
  std::string uid;
  PackedPairs labels;
  PackedPairs fields;  // selectable fields: path -> value

  bool operator==(const Header&) const = default;
  // "pods/default/web", the object's name in the flow log.
  std::string path() const {
    const auto plural = std::string_view(resource).substr(0, resource.find('.'));
    return concatenated({plural, before_any("/", namespace_), namespace_, "/", name});
  }
};

// One row of the log.
struct Change {
  enum class Kind : std::uint8_t {
    kPut,
    kDelete,
    // Only from a shared store. They change no object, and have neither header nor object.
    kForeign,     // a revision that has changed only keys that we do not know
    kUnreadable,  // `key` has got a value that cannot be decoded
  };
  Revision revision = 0;
  std::string key;  // /registry/pods/default/web
  Kind kind = Kind::kPut;
  Revision create_revision = 0;  // when the object was created
  Revision previous = 0;         // the revision this one replaces, 0 for a create
  std::shared_ptr<const Header> header;
  api::ObjectPtr object;           // at `revision`; for a delete, its last state
  std::int64_t expires_at_ms = 0;  // wall time after which it is removed; 0 = never
};

// A requested write. It is accepted only if the key is at revision `expected` (0: absent).
struct Write {
  std::string key;
  Change::Kind kind = Change::Kind::kPut;
  Revision expected = 0;
  std::shared_ptr<const Header> header;
  // Owned by the store after commit(), which sets its revision.
  std::shared_ptr<api::Object> object;
  std::int64_t expires_at_ms = 0;
  // Only in virtual time. A healthy disk takes no time for it, so that no other write depends on whether it is skipped.
  bool is_heartbeat = false;
};

// The state of all keys at one revision.
struct Base {
  Revision revision = 0;
  std::vector<Change> changes;  // the latest put of each key that exists, in revision order

  Base() = default;
  Base(Revision r, std::vector<Change> c) : revision(r), changes(std::move(c)) {}
};

class SharedStore;  // shared_store.hpp

class Store {
 public:
  virtual ~Store() = default;

  // Null unless other servers write to this store too.
  virtual SharedStore* shared() { return nullptr; }

  // Returns the revision once the write is durable. 409 Conflict when the key is not at `expected`; 429 when too many
  // writes wait; 500 when the disk has failed. After a 500 the write is not visible while this store is open; it can
  // reappear after a restart only if the disk also failed to undo it. Writes to the same key are decided one after the
  // other. Cancelling the wait does not cancel the write.
  virtual awaitable<Result<Revision>> commit(Write write) = 0;

  // The state at compacted(). A reader starts with it and continues with changes_after(base.revision), so a restarted
  // hub has the older revisions and the watch window again.
  virtual awaitable<Result<Base>> base() = 0;

  // The durable changes after `revision`, in order, at most `limit`. Waits until there is at least one. 410 when
  // `revision` is before the compacted one.
  virtual awaitable<Result<std::vector<Change>>> changes_after(Revision revision, std::size_t limit) = 0;

  // The put of `key` with this revision, for lists at an older revision. 410 when it has been compacted.
  virtual awaitable<Result<Change>> change_at(Revision revision, std::string key) = 0;

  // Drops all changes that were superseded at or before `revision` (at most current()); the state at `revision` stays
  // readable. Returns when all are removed, but compacted() changes at the beginning.
  virtual awaitable<Result<void>> compact(Revision revision) = 0;

  // Whether this change is encrypted otherwise than a new one would be. Then even an update that changes nothing is
  // written.
  virtual bool is_stale(Revision) const { return false; }

  virtual Revision current() const = 0;    // the last durable revision
  virtual Revision compacted() const = 0;  // reads and watches of earlier revisions get a 410
  // Why the store cannot write (disk full, I/O error), or "".
  virtual std::string write_error() const = 0;
  // Tries to write again after such an error. Returns the error when that is still not possible.
  virtual awaitable<Result<void>> recover() = 0;
};

}  // namespace kubeloop::apiserver
