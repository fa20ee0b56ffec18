// Implements the log in SQLite: loading, appending, reading and compacting its rows. After a failed COMMIT it makes
// sure that a restart cannot bring the transaction back.
#include "apiserver/storage/sqlite_disk.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/sqlite_format.hpp"

namespace kubeloop::apiserver {
namespace {

Revision revision_of(std::int64_t number) {
  return static_cast<Revision>(number);
}

}  // namespace

Result<std::unique_ptr<SqliteDisk>> SqliteDisk::open(const std::string& directory, const SqliteDiskOptions& options,
                                                     DiskContents& contents) {
  std::unique_ptr<SqliteDisk> disk(new SqliteDisk());
  disk->checkpoint_pages_ = options.checkpoint_pages;
  auto file = SqliteFile::open(directory + "/kubeloop.db", options.vfs);
  if (!file) return failure(std::move(file.error()));
  disk->file_ = std::move(*file);
  disk->head_ = std::make_unique<SqliteHead>(directory, options.vfs);
  SqliteExpectations expected;
  expected.directory = directory;
  expected.synchronous = options.synchronous;
  expected.head = disk->head_->read();
  auto ready = prepare_format(*disk->file_, expected);
  if (ready && options.erases_removed_rows) ready = disk->file_->run("PRAGMA secure_delete=ON");
  if (ready) ready = disk->prepare();
  if (ready) ready = disk->load(expected.head, contents);
  if (!ready) return failure(std::move(ready.error()));
  disk->file_->accept();
  return disk;
}

SqliteDisk::~SqliteDisk() = default;

Result<void> SqliteDisk::prepare() {
  struct Text {
    SqliteStatement* statement;
    std::string sql;
  };
  const Text texts[] = {
      {&insert_, fmt::format("INSERT INTO log({}) VALUES(?,?,?,?,?,?,?,?,?,?)", kRowColumns)},
      {&read_, fmt::format("SELECT {} FROM log WHERE revision=?", kRowColumns)},
      {&read_after_,
       fmt::format("SELECT {} FROM log WHERE revision>? AND revision<=? ORDER BY revision LIMIT ?", kRowColumns)},
      {&read_range_, fmt::format("SELECT {} FROM log WHERE revision<=? ORDER BY revision", kRowColumns)},
      {&scan_, "SELECT revision, kind, previous FROM log WHERE revision>? AND revision<=? ORDER BY revision LIMIT ?"},
      {&remove_, "DELETE FROM log WHERE revision=?"},
      {&set_meta_, "INSERT INTO meta(name, value) VALUES(?,?) ON CONFLICT(name) DO UPDATE SET value=excluded.value"},
  };
  for (const Text& text : texts) {
    auto statement = file_->prepare(text.sql);
    if (!statement) return failure(corrupt_file(*file_, statement.error().message()));
    *text.statement = std::move(*statement);
  }
  return {};
}

// Checks that no row is missing: after the compacted revision there is one for each revision, the newest one is that of
// the head file or later, and it knows how many keys there are.
Result<void> SqliteDisk::load(Revision head, DiskContents& contents) {
  auto damaged = [this](const Status& status) {
    bool is_corrupt = file_->is_corrupt(file_->last_code());
    return failure(is_corrupt ? corrupt_file(*file_, status.message()) : status);
  };
  Revision expected_keys = 0;
  struct Number {
    const char* name;
    Revision* value;
  };
  for (const Number& meta :
       {Number{"compacted", &compacted_}, Number{"compaction_cursor", &cursor_}, Number{"keys", &expected_keys}}) {
    auto value = file_->number(fmt::format("SELECT value FROM meta WHERE name='{}'", meta.name));
    if (!value) return damaged(value.error());
    *meta.value = revision_of(*value);
  }
  auto scan = file_->prepare("SELECT revision, key, kind, create_revision, keys, value FROM log ORDER BY revision");
  if (!scan) return damaged(scan.error());
  std::unordered_map<std::string, KeyState> keys;
  Revision newest = 0;
  Revision next = compacted_ + 1;
  for (;;) {
    auto has_row = scan->step();
    if (!has_row) return damaged(has_row.error());
    if (!*has_row) break;
    newest = revision_of(scan->number(0));
    if (newest > compacted_ && newest != next++) {
      return failure(corrupt_file(*file_, fmt::format("revision {} is missing", next - 1)));
    }
    has_encrypted_rows_ |= scan->bytes(5).starts_with(kEncryptedPrefix);
    std::string key(scan->bytes(1));
    if (static_cast<Change::Kind>(scan->number(2)) == Change::Kind::kDelete) {
      keys.erase(key);
    } else {
      keys[key] = KeyState{key, newest, revision_of(scan->number(3))};
    }
    if (newest >= compacted_) expected_keys = revision_of(scan->number(4));
  }
  contents.current = std::max(newest, compacted_);
  if (contents.current < head) {
    return failure(corrupt_file(*file_, fmt::format("it ends at revision {}, but had {}", contents.current, head)));
  }
  if (keys.size() != expected_keys) {
    return failure(corrupt_file(*file_, fmt::format("it has {} objects instead of {}", keys.size(), expected_keys)));
  }
  keys_ = keys.size();
  contents.compacted = compacted_;
  contents.is_compacting = cursor_ < compacted_;
  contents.keys.clear();
  contents.keys.reserve(keys.size());
  for (auto& [key, state] : keys) contents.keys.push_back(std::move(state));
  return {};
}

// Ends all writing until recover(). Invalidates what the failed call may have left in the write-ahead log, if that is
// still possible.
std::unexpected<Status> SqliteDisk::fail(Status status) {
  if (error_.empty()) {
    error_ = status.message();
    file_->rollback();
    auto ignored = overwrite_failed_commit();
  }
  return failure(std::move(status));
}

// A transaction can be complete in the write-ahead log although its COMMIT failed, and a restart would apply it. The
// next transaction overwrites it there, so this makes one.
Result<void> SqliteDisk::overwrite_failed_commit() {
  auto done = file_->begin();
  if (done) done = file_->run("UPDATE meta SET value=value+1 WHERE name='withdrawn'");
  if (done) done = file_->commit();
  if (!done) file_->rollback();
  return done;
}

Result<void> SqliteDisk::recover(Revision current) {
  if (error_.empty()) return {};
  auto done = overwrite_failed_commit();
  if (done && file_->wal_pages() >= checkpoint_pages_) done = file_->checkpoint();
  if (!done) return done;
  auto newest = file_->number("SELECT max(revision) FROM log");
  if (!newest) return failure(std::move(newest.error()));
  if (revision_of(*newest) > current) {
    return failure(500, "InternalError", "the failed write is still on the disk; restart the API server");
  }
  error_.clear();
  return {};
}

Result<bool> SqliteDisk::append(std::span<const Change> group) {
  if (!error_.empty()) return failure(500, "InternalError", error_);
  const std::uint64_t keys_before = keys_;
  auto done = file_->begin();
  for (const Change& change : group) {
    if (change.kind == Change::Kind::kDelete) {
      --keys_;
    } else if (change.previous == 0) {
      ++keys_;
    }
    if (done) done = insert_row(insert_, change, keys_);
  }
  if (done) done = file_->commit();
  if (!done) {
    keys_ = keys_before;
    return fail(std::move(done.error()));
  }
  head_->write(group.back().revision);
  return file_->wal_pages() >= checkpoint_pages_;
}

Result<void> SqliteDisk::checkpoint() {
  if (!error_.empty()) return failure(500, "InternalError", error_);
  if (file_->wal_pages() < checkpoint_pages_) return {};
  auto done = file_->checkpoint();
  if (!done) return fail(std::move(done.error()));
  return {};
}

Result<Change> SqliteDisk::row(const SqliteStatement& statement) const {
  auto change = read_row(statement);
  if (!change) return failure(corrupt_file(*file_, change.error().message()));
  return change;
}

Result<Change> SqliteDisk::read(Revision revision) {
  read_.bind(1, revision);
  auto has_row = read_.step();
  Result<Change> out = failure(410, "Expired", fmt::format("revision {} has been compacted", revision));
  if (!has_row) {
    out = failure(std::move(has_row.error()));
  } else if (*has_row) {
    out = row(read_);
  }
  read_.reset();
  return out;
}

Result<std::vector<Change>> SqliteDisk::read_after(Revision revision, Revision last, std::size_t rows,
                                                   std::size_t bytes) {
  std::vector<Change> out;
  std::size_t taken = 0;
  read_after_.bind(1, revision);
  read_after_.bind(2, last);
  read_after_.bind(3, static_cast<std::int64_t>(rows));
  Status error;
  for (;;) {
    auto has_row = read_after_.step();
    if (!has_row) return read_after_.reset(), failure(std::move(has_row.error()));
    if (!*has_row) break;
    auto change = row(read_after_);
    if (!change) return read_after_.reset(), failure(std::move(change.error()));
    taken += change->object->weight();
    if (!out.empty() && taken > bytes) break;
    out.push_back(std::move(*change));
  }
  read_after_.reset();
  return out;
}

Result<Base> SqliteDisk::read_base() {
  std::vector<Change> rows;
  std::unordered_set<Revision> superseded;
  read_range_.bind(1, compacted_);
  for (;;) {
    auto has_row = read_range_.step();
    if (!has_row) return read_range_.reset(), failure(std::move(has_row.error()));
    if (!*has_row) break;
    auto change = row(read_range_);
    if (!change) return read_range_.reset(), failure(std::move(change.error()));
    if (change->previous != 0) superseded.insert(change->previous);
    if (change->kind == Change::Kind::kPut) rows.push_back(std::move(*change));
  }
  read_range_.reset();
  std::erase_if(rows, [&](const Change& change) { return superseded.contains(change.revision); });
  return Base(compacted_, std::move(rows));
}

Result<void> SqliteDisk::set_meta(std::string_view name, Revision value) {
  set_meta_.bind_text(1, name);
  set_meta_.bind(2, value);
  return set_meta_.run();
}

Result<bool> SqliteDisk::compact_step(Revision target, std::size_t rows) {
  if (!error_.empty()) return failure(500, "InternalError", error_);
  target = std::max(target, compacted_);
  if (target == compacted_ && cursor_ == compacted_) return false;
  auto begun = file_->begin();
  if (!begun) return fail(std::move(begun.error()));
  auto has_more = compact_rows(target, rows);
  if (!has_more) return fail(std::move(has_more.error()));
  auto checked = checkpoint();
  if (!checked) return failure(std::move(checked.error()));
  return *has_more;
}

// Each row between the cursor and the target names the row it has superseded, which is removed; a delete is removed
// itself too. So no index by key is needed.
Result<bool> SqliteDisk::compact_rows(Revision target, std::size_t rows) {
  auto limit = static_cast<std::int64_t>(std::max<std::size_t>(rows / 2, 1));
  std::vector<Revision> gone;
  Revision cursor = cursor_;
  std::int64_t scanned = 0;
  scan_.bind(1, cursor_);
  scan_.bind(2, target);
  scan_.bind(3, limit);
  for (;;) {
    auto has_row = scan_.step();
    if (!has_row) return scan_.reset(), failure(std::move(has_row.error()));
    if (!*has_row) break;
    ++scanned;
    cursor = revision_of(scan_.number(0));
    if (scan_.number(2) != 0) gone.push_back(revision_of(scan_.number(2)));
    if (static_cast<Change::Kind>(scan_.number(1)) == Change::Kind::kDelete) gone.push_back(cursor);
  }
  scan_.reset();
  if (scanned < limit) cursor = target;
  for (Revision revision : gone) {
    remove_.bind(1, revision);
    auto removed = remove_.run();
    if (!removed) return failure(std::move(removed.error()));
  }
  auto done = set_meta("compacted", target);
  if (done) done = set_meta("compaction_cursor", cursor);
  if (done) done = set_meta("keys", keys_);
  if (done) done = file_->commit();
  if (!done) return failure(std::move(done.error()));
  compacted_ = target;
  cursor_ = cursor;
  return cursor < target;
}

}  // namespace kubeloop::apiserver
