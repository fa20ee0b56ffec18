// Creates, checks and converts the tables of a kubeloop database.
#include "apiserver/storage/sqlite_format.hpp"

#include <fmt/format.h>

#include <unordered_set>

#include "apiserver/storage/object_header.hpp"

namespace kubeloop::apiserver {

// One row per revision and no further index, so that appending touches only the end of one tree. `keys` in `meta` is
// that of the newest change, for the case that compaction has removed its row.
const char* const kSqliteTables = R"(
CREATE TABLE log(
  revision INTEGER PRIMARY KEY,
  key TEXT NOT NULL,
  kind INTEGER NOT NULL,
  create_revision INTEGER NOT NULL,
  previous INTEGER NOT NULL,
  expiry INTEGER NOT NULL,
  keys INTEGER NOT NULL,
  checksum INTEGER NOT NULL,
  header BLOB NOT NULL,
  value BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS meta(name TEXT PRIMARY KEY, value INTEGER NOT NULL) WITHOUT ROWID;
INSERT OR IGNORE INTO meta VALUES('compacted', 0), ('compaction_cursor', 0), ('withdrawn', 0), ('keys', 0);
)";

namespace {

Result<void> create_database(SqliteFile& file, const std::string& synchronous) {
  // The first page is written with a rollback journal. If the journal reappeared after a power loss, it would undo the
  // new database; only this level syncs the journal's removal.
  if (synchronous == "FULL") {
    auto set = file.run("PRAGMA synchronous=EXTRA");
    if (!set) return set;
  }
  // A page for several pods: with smaller ones, each pod takes more pages and more system calls.
  if (auto sized = file.run("PRAGMA page_size=16384"); !sized) return sized;
  auto mode = file.text("PRAGMA journal_mode=WAL");
  if (!mode) return failure(std::move(mode.error()));
  auto begun = file.begin();
  if (!begun) return begun;
  auto made = file.run(kSqliteTables);
  if (made) {
    made = file.run(fmt::format("PRAGMA application_id={}; PRAGMA user_version={}", kSqliteApplication, kSqliteFormat));
  }
  if (made) made = file.commit();
  if (!made) file.rollback();
  if (made) made = file.run("PRAGMA synchronous=" + synchronous);
  return made;
}

// Copies the rows of format 1, which had no checksums and no `keys`.
Result<void> copy_rows_of_format_1(SqliteFile& file) {
  auto rows = file.prepare(
      "SELECT revision, key, kind, create_revision, previous, expiry, header, value FROM log_1 "
      "ORDER BY revision");
  auto insert = file.prepare(fmt::format("INSERT INTO log({}) VALUES(?,?,?,?,?,?,?,?,?,?)", kRowColumns));
  if (!rows) return failure(std::move(rows.error()));
  if (!insert) return failure(std::move(insert.error()));
  std::unordered_set<std::string> keys;
  for (;;) {
    auto has_row = rows->step();
    if (!has_row) return failure(std::move(has_row.error()));
    if (!*has_row) break;
    Change change;
    change.revision = static_cast<Revision>(rows->number(0));
    change.key = rows->bytes(1);
    change.kind = static_cast<Change::Kind>(rows->number(2));
    change.create_revision = static_cast<Revision>(rows->number(3));
    change.previous = static_cast<Revision>(rows->number(4));
    change.expires_at_ms = rows->number(5);
    auto header = decode_header(rows->bytes(6));
    if (!header) return failure(corrupt_file(file, fmt::format("the header of revision {}", change.revision)));
    auto text =
        std::make_shared<api::StoredText>(std::string(rows->bytes(7)), header->revision_at, header->metadata_at);
    change.object = std::make_shared<const api::Object>(std::move(text), change.revision);
    change.header = std::make_shared<const Header>(std::move(header->header));
    change.kind == Change::Kind::kPut ? (void)keys.insert(change.key) : (void)keys.erase(change.key);
    if (auto copied = insert_row(*insert, change, keys.size()); !copied) return copied;
  }
  rows->reset();
  return file.run(fmt::format("UPDATE meta SET value={} WHERE name='keys'", keys.size()));
}

Result<void> convert_format_1(SqliteFile& file) {
  auto done = file.begin();
  if (done) done = file.run(fmt::format("ALTER TABLE log RENAME TO log_1; {}", kSqliteTables));
  if (done) done = copy_rows_of_format_1(file);
  if (done) done = file.run(fmt::format("DROP TABLE log_1; PRAGMA user_version={}", kSqliteFormat));
  if (done) done = file.commit();
  if (!done) file.rollback();
  return done;
}

Result<void> quick_check(SqliteFile& file) {
  auto pages = file.number("PRAGMA page_count");
  auto size = file.number("PRAGMA page_size");
  if (!pages) return failure(std::move(pages.error()));
  if (!size) return failure(std::move(size.error()));
  if (*pages * *size > kQuickCheckBytes) return {};
  auto verdict = file.text("PRAGMA quick_check(1)");
  if (!verdict) return failure(std::move(verdict.error()));
  if (*verdict == "ok") return {};
  std::string detail = *verdict;
  for (char& c : detail) c = c == '\n' ? ' ' : c;
  return failure(corrupt_file(file, detail));
}

Result<void> check_identity(std::int64_t application, std::int64_t format, const SqliteFile& file,
                            const SqliteExpectations& expected) {
  // With a head file, the database is ours, and a strange mark in it is damage. A newer format is not.
  constexpr std::int64_t kLikelyFormats = 100;
  const bool is_strange = application != kSqliteApplication || format < 1 || format > kLikelyFormats;
  if (is_strange && expected.head != 0) {
    return failure(corrupt_file(file, fmt::format("its marks {} and {} are wrong", application, format)));
  }
  const std::string& directory = expected.directory;
  if (application != kSqliteApplication) {
    return failure(500, "InternalError",
                   fmt::format("{} is the database of another program; nothing was changed", file.path()));
  }
  if (format > kSqliteFormat) {
    return failure(
        500, "InternalError",
        fmt::format("data directory {} has format {}; this kubeloop reads up to {}", directory, format, kSqliteFormat));
  }
  if (format < 1) {
    return failure(500, "InternalError",
                   fmt::format("data directory {} has format {}, which no kubeloop has written", directory, format));
  }
  return {};
}

Result<void> prepare_database(SqliteFile& file, const SqliteExpectations& expected) {
  auto set = file.run("PRAGMA synchronous=" + expected.synchronous);
  if (!set) return set;
  auto application = file.number("PRAGMA application_id");
  if (!application) return failure(std::move(application.error()));
  auto format = file.number("PRAGMA user_version");
  if (!format) return failure(std::move(format.error()));
  auto tables = file.number("SELECT count(*) FROM sqlite_schema");
  if (!tables) return failure(std::move(tables.error()));
  const bool is_new = *application == 0 && *format == 0 && *tables == 0;
  if (is_new && expected.head != 0) {
    return failure(corrupt_file(file, fmt::format("it is missing or empty, but had revision {}", expected.head)));
  }
  if (is_new) {
    auto made = create_database(file, expected.synchronous);
    if (!made) return made;
  } else {
    auto known = check_identity(*application, *format, file, expected);
    if (!known) return known;
    auto checked = quick_check(file);
    if (!checked) return checked;
  }
  // In KiB. Rows are appended, and seldom read again.
  if (auto sized = file.run("PRAGMA cache_size=-512"); !sized) return sized;
  auto mode = file.text("PRAGMA journal_mode=WAL");
  if (!mode) return failure(std::move(mode.error()));
  if (*mode != "wal") {
    return failure(500, "InternalError",
                   fmt::format("{} cannot have a write-ahead log (it is in mode {})", file.path(), *mode));
  }
  if (!is_new && *format == 1) return convert_format_1(file);
  return {};
}

}  // namespace

Status corrupt_file(const SqliteFile& file, const std::string& detail) {
  const std::string& path = file.path();
  if (detail.starts_with(path + ": ")) return corrupt_file(file, detail.substr(path.size() + 2));
  return Status(500, kDamaged,
                fmt::format("database {} is damaged: {}; nothing was changed; to keep what can be read, run: "
                            "kubeloop repair --data-dir {}",
                            path, detail, path.substr(0, path.rfind('/'))));
}

Result<void> prepare_format(SqliteFile& file, const SqliteExpectations& expected) {
  auto prepared = prepare_database(file, expected);
  bool has_message = !prepared && prepared.error().message().starts_with("database ");
  if (prepared || has_message || !file.is_corrupt(file.last_code())) return prepared;
  return failure(corrupt_file(file, prepared.error().message()));
}

}  // namespace kubeloop::apiserver
