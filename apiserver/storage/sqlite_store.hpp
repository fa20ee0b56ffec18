// The Store on disk: an append-only log in a SQLite file (DIRECTORY/kubeloop.db). It writes commits in groups, one SQL
// transaction each, and answers a commit only after its transaction has been synced. Only one process at a time can
// open a directory. Owned by one thread.
#pragma once
#include <memory>
#include <string>
#include <utility>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/log_store.hpp"
#include "apiserver/storage/sqlite_disk.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

// Reserves a data directory for this process: an flock on DIRECTORY/lock, which the system releases when the process
// ends, even if it crashes.
class DirectoryLock {
 public:
  // Creates the directory (mode 0700) when it is absent. Reason AddressInUse, with the holder's pid, when another
  // process has locked it.
  static Result<DirectoryLock> take(const std::string& directory);
  DirectoryLock(DirectoryLock&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  DirectoryLock& operator=(DirectoryLock&& other) noexcept {
    std::swap(fd_, other.fd_);
    return *this;
  }
  ~DirectoryLock();

 private:
  explicit DirectoryLock(int fd) : fd_(fd) {}
  int fd_ = -1;
};

struct SqliteStoreOptions {
  std::string directory;
  LogStoreLimits limits;
  SqliteDiskOptions disk;
  EncryptionConfiguration encryption;
};

// The lock is the first base class, so it is released last: after the disk thread has ended and closed the file.
class SqliteStore final : private DirectoryLock, public LogStore {
 public:
  // Blocks while it opens the file, so call it at program start. Afterwards the store works on `executor`, which must
  // run on a single thread. Errors are one line for the user: reason AddressInUse when another process has the
  // directory; otherwise the file is damaged, of a newer format, of another program, cannot be opened, or needs a key.
  static Result<std::unique_ptr<SqliteStore>> open(asio::any_io_executor executor, const SqliteStoreOptions& options);

  bool is_stale(Revision revision) const override { return stale_.contains(revision); }

 private:
  SqliteStore(DirectoryLock lock, asio::any_io_executor executor, std::unique_ptr<Disk> disk,
              const DiskContents& contents, LogStoreLimits limits);

  std::set<Revision> stale_;
};

}  // namespace kubeloop::apiserver
