// Reads the newest state of a SQLite store from a copy of its files, and writes a database without history.
#include "apiserver/storage/sqlite_state.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "apiserver/storage/sqlite_disk.hpp"
#include "apiserver/storage/sqlite_format.hpp"
#include "apiserver/storage/sqlite_store.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kStateDatabase = "/kubeloop.db";
constexpr const char* kStateLog = "/kubeloop.db-wal";
constexpr int kCopyAttempts = 50, kCopyLockAttempts = 600;
constexpr auto kCopyPause = std::chrono::milliseconds(50);

// It changes whenever SQLite begins to overwrite the log. Empty if there is no log.
std::string write_ahead_header(const std::string& directory) {
  std::string header(32, '\0');
  std::ifstream file(directory + kStateLog, std::ios::binary);
  file.read(header.data(), std::ssize(header));
  header.resize(static_cast<std::size_t>(file.gcount()));
  return header;
}

// Only a checkpoint changes the database, and only with pages that are in the log. So a copy of the log that is taken
// later makes up for all such changes, unless the log has been begun anew meanwhile.
Result<void> copy_database(const std::string& directory, const std::string& work) {
  const std::string header = write_ahead_header(directory);
  std::error_code error;
  // First, because it must not be newer than the database. It may be absent.
  std::filesystem::copy_file(directory + "/head", work + "/head", error);
  std::filesystem::copy_file(directory + kStateDatabase, work + kStateDatabase, error);
  if (!error && !header.empty()) std::filesystem::copy_file(directory + kStateLog, work + kStateLog, error);
  if (error) return failure(500, "InternalError", "the store cannot be copied: " + error.message());
  if (write_ahead_header(directory) != header) return failure(409, "Conflict", "the store changes too fast");
  return {};
}

Result<SqliteState> read_copied_state(const std::string& work) {
  DiskContents contents;
  const auto disk = SqliteDisk::open(work, {.synchronous = "OFF"}, contents);
  if (!disk) return failure(disk.error());
  SqliteState state;
  state.revision = contents.current;
  for (const KeyState& key : contents.keys) {
    auto row = (*disk)->read(key.revision);
    if (!row) return failure(row.error());
    state.rows.emplace(key.key, std::move(*row));
  }
  return state;
}

void remove_copied_database(const std::string& work) {
  std::error_code ignored;
  for (const char* name : {kStateDatabase, kStateLog, "/head"}) std::filesystem::remove(work + name, ignored);
}

}  // namespace

bool has_database(const std::string& directory) {
  std::error_code ignored;
  return std::filesystem::exists(directory + kStateDatabase, ignored);
}

Result<SqliteState> read_sqlite_state(const std::string& directory) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(directory, ignored)) return failure(404, "NotFound", "there is no such store");
  if (!has_database(directory)) return SqliteState();
  // One folder for all readers, so that those who are killed do not fill the disk.
  const std::string work = directory + "/copy";
  auto lock = DirectoryLock::take(work);
  for (int attempt = 1; !lock && lock.error().code() == 409 && attempt < kCopyLockAttempts; ++attempt) {
    std::this_thread::sleep_for(kCopyPause);
    lock = DirectoryLock::take(work);
  }
  if (!lock) return failure(lock.error());
  for (int attempt = 1;; ++attempt) {
    remove_copied_database(work);
    const auto copied = copy_database(directory, work);
    Result<SqliteState> state = copied ? read_copied_state(work) : failure(copied.error());
    remove_copied_database(work);
    if (state || attempt == kCopyAttempts) return state;
    std::this_thread::sleep_for(kCopyPause);
  }
}

Result<void> write_database(const std::string& directory, const std::map<std::string, const Change*>& states,
                            Revision revision) {
  auto file = SqliteFile::open(directory + kStateDatabase, "");
  if (!file) return failure(file.error());
  auto done = prepare_format(**file, SqliteExpectations());
  if (done) done = (*file)->begin();
  if (!done) return done;
  (*file)->accept();
  std::map<Revision, const Change*> ordered;
  for (const auto& [key, change] : states) ordered.emplace(change->revision, change);
  {
    auto insert = (*file)->prepare(fmt::format("INSERT INTO log({}) VALUES(?,?,?,?,?,?,?,?,?,?)", kRowColumns));
    if (!insert) return failure(insert.error());
    for (const auto& [at, change] : ordered) {
      if (done) done = insert_row(*insert, *change, states.size());
    }
  }
  for (const char* name : {"compacted", "compaction_cursor"}) {
    if (done) done = (*file)->run(fmt::format("UPDATE meta SET value={} WHERE name='{}'", revision, name));
  }
  if (done) done = (*file)->run(fmt::format("UPDATE meta SET value={} WHERE name='keys'", states.size()));
  if (done) done = (*file)->commit();
  if (done) done = (*file)->checkpoint();
  return done;
}

Result<void> copy_open_database(const std::string& directory, const std::string& work) {
  for (int attempt = 1;; ++attempt) {
    remove_copied_database(work);
    auto copied = copy_database(directory, work);
    if (copied || copied.error().code() != 409 || attempt == kCopyAttempts) return copied;
    std::this_thread::sleep_for(kCopyPause);
  }
}

}  // namespace kubeloop::apiserver
