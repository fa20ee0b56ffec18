// The interfaces below a LogStore. Disk stores the log: it appends groups durably, reads them back by revision, and
// compacts in small steps (implemented by MemoryDisk and SqliteDisk). DiskRunner runs these blocking calls, on a thread
// or in virtual time (disk_runners.hpp). A Disk is owned by its LogStore and used by one caller at a time.
#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::apiserver {

// The current revision of a key, for compare-and-set.
struct KeyState {
  std::string key;
  Revision revision = 0;
  Revision create_revision = 0;
};

// What a disk holds when it is opened.
struct DiskContents {
  Revision current = 0;  // the highest revision that was ever durable
  Revision compacted = 0;
  bool is_compacting = false;  // the compaction to `compacted` was interrupted
  std::vector<KeyState> keys;  // without deleted ones
};

class Disk {
 public:
  virtual ~Disk() = default;

  // False for a disk that stores the objects themselves instead of their JSON text.
  virtual bool keeps_text() const { return true; }
  // Makes the whole group durable, or nothing of it. Returns true when checkpoint() should be called. After an error
  // here, in checkpoint() or in compact_step(), all three fail until recover() has succeeded.
  virtual Result<bool> append(std::span<const Change> group) = 0;
  // Moves the write-ahead log into the database. Separate from append(), so that the group can be answered first.
  virtual Result<void> checkpoint() = 0;
  // Tries to make the disk writable again after an error. `current` is the last revision that append() has made
  // durable; nothing later remains on the disk.
  virtual Result<void> recover(Revision current) = 0;

  // 410 when there is no such row.
  virtual Result<Change> read(Revision revision) = 0;
  // Rows after `revision` up to `last`, in order: at most `rows`, and no more than about `bytes` of values, but at
  // least one.
  virtual Result<std::vector<Change>> read_after(Revision revision, Revision last, std::size_t rows,
                                                 std::size_t bytes) = 0;
  // The state of every key at the compacted revision.
  virtual Result<Base> read_base() = 0;

  // One step of a compaction to `target`: removes at most `rows` rows, and records `target` durably as the compacted
  // revision no later than that. Returns true when there is more to do.
  virtual Result<bool> compact_step(Revision target, std::size_t rows) = 0;
};

class DiskRunner {
 public:
  enum class Work : std::uint8_t { kAppend, kAppendHeartbeats, kRead, kCompact, kCheckpoint };
  virtual ~DiskRunner() = default;  // waits for the running call and drops the others
  // Runs `work` after all earlier calls, then `done` on the store's executor.
  virtual void run(Work kind, Task work, Task done) = 0;
};

}  // namespace kubeloop::apiserver
