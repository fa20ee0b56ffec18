// Opens the Store on disk, and locks its directory against other processes. Sets up encryption, and erases the history
// if old rows are not encrypted as configured.
#include "apiserver/storage/sqlite_store.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "apiserver/storage/disk_runners.hpp"
#include "apiserver/storage/sqlite_repair.hpp"

namespace kubeloop::apiserver {
namespace {

std::string read_pid(int fd) {
  char text[32];
  ssize_t n = pread(fd, text, sizeof text, 0);
  std::string pid(text, n > 0 ? static_cast<std::size_t>(n) : 0);
  while (!pid.empty() && (pid.back() < '0' || pid.back() > '9')) pid.pop_back();
  return pid.empty() ? "another process" : "process " + pid;
}

// Superseded rows may be plain text, or need a key that is gone. This removes them all, and closes the database, which
// also removes its write-ahead log.
Result<void> erase_history(std::unique_ptr<SqliteDisk> disk, Revision current) {
  constexpr std::size_t kRowsPerStep = 10'000;
  for (;;) {
    const auto has_more = disk->compact_step(current, kRowsPerStep);
    if (!has_more) return failure(has_more.error());
    if (!*has_more) return {};
  }
}

Result<std::unique_ptr<Disk>> open_disk(SqliteStoreOptions options, DiskContents& contents, std::set<Revision>& stale) {
  const bool encrypts = !options.encryption.entries.empty();
  options.disk.erases_removed_rows = encrypts;
  auto disk = SqliteDisk::open(options.directory, options.disk, contents);
  if (!disk) return failure(disk.error());
  if (!encrypts && !(*disk)->has_encrypted_rows()) return std::move(*disk);
  auto rows = find_stale_rows(**disk, contents, options.encryption);
  if (!rows) return failure(rows.error());
  stale = std::move(rows->current);
  if (rows->has_superseded) {
    if (auto erased = erase_history(std::move(*disk), contents.current); !erased) return failure(erased.error());
    disk = SqliteDisk::open(options.directory, options.disk, contents);
    if (!disk) return failure(disk.error());
  }
  return make_encrypted_disk(std::move(*disk), std::move(options.encryption));
}

}  // namespace

Result<DirectoryLock> DirectoryLock::take(const std::string& directory) {
  std::error_code error;
  if (!std::filesystem::is_directory(directory, error)) {
    std::filesystem::create_directories(directory, error);
    if (error) {
      return failure(500, "InternalError",
                     fmt::format("cannot create data directory {}: {}", directory, error.message()));
    }
    chmod(directory.c_str(), 0700);
  }
  std::string path = directory + "/lock";
  int fd = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0) return failure(500, "InternalError", fmt::format("cannot open {}: {}", path, std::strerror(errno)));
  DirectoryLock lock(fd);
  if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) {
      return failure(500, "InternalError", fmt::format("cannot lock {}: {}", path, std::strerror(errno)));
    }
    return failure(409, "AddressInUse", fmt::format("data directory {} is in use by {}", directory, read_pid(fd)));
  }
  std::string pid = fmt::format("{}\n", getpid());
  bool is_written = ftruncate(fd, 0) == 0 && pwrite(fd, pid.data(), pid.size(), 0) == static_cast<ssize_t>(pid.size());
  if (!is_written) return failure(500, "InternalError", fmt::format("cannot write {}: {}", path, std::strerror(errno)));
  return lock;
}

DirectoryLock::~DirectoryLock() {
  if (fd_ >= 0) close(fd_);
}

SqliteStore::SqliteStore(DirectoryLock lock, asio::any_io_executor executor, std::unique_ptr<Disk> disk,
                         const DiskContents& contents, LogStoreLimits limits)
    : DirectoryLock(std::move(lock)),
      LogStore(executor, std::move(disk), std::make_unique<DiskThread>(executor), contents, limits) {}

Result<std::unique_ptr<SqliteStore>> SqliteStore::open(asio::any_io_executor executor,
                                                       const SqliteStoreOptions& options) {
  auto lock = DirectoryLock::take(options.directory);
  if (!lock) return failure(std::move(lock.error()));
  if (auto finished = finish_repair(options.directory); !finished) return failure(std::move(finished.error()));
  DiskContents contents;
  std::set<Revision> stale;
  auto disk = open_disk(options, contents, stale);
  if (!disk) return failure(std::move(disk.error()));
  std::unique_ptr<SqliteStore> store(
      new SqliteStore(std::move(*lock), std::move(executor), std::move(*disk), contents, options.limits));
  store->stale_ = std::move(stale);
  return store;
}

}  // namespace kubeloop::apiserver
