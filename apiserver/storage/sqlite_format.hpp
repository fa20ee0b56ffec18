// The tables and rows in a kubeloop database. Creates the tables in a new file, checks the format of an existing one,
// and converts older formats. Also writes and reads the rows of the log, each with a checksum.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "apiserver/storage/sqlite_file.hpp"
#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

inline constexpr std::int64_t kSqliteFormat = 2;                // PRAGMA user_version
inline constexpr std::int64_t kSqliteApplication = 0x6b6c6f70;  // PRAGMA application_id: "klop"
// Only files up to this size get a full integrity check at start; larger ones are only read through for their keys.
inline constexpr std::int64_t kQuickCheckBytes = 64 << 20;

// The tables as SQL. `meta` has what must survive the removal of rows.
extern const char* const kSqliteTables;

struct SqliteExpectations {
  std::string directory;             // for error messages
  std::string synchronous = "FULL";  // SQLite's level; anything else is for tests that must lose writes
  Revision head = 0;                 // from SqliteHead; when it is not 0, a new file is refused
};

// Makes `file` ready for use. Errors are one line: the file is missing, damaged, of a newer format, or of another
// program. A refused file is not changed.
Result<void> prepare_format(SqliteFile& file, const SqliteExpectations& expected);

// The reason in the error for a damaged file.
inline constexpr const char* kDamaged = "Damaged";
// The error for a damaged file. Ends with the command that may help.
Status corrupt_file(const SqliteFile& file, const std::string& detail);

// A Change is stored as a row of the table `log`. Each row has a checksum of its content, so that damaged data is never
// served, and the number of keys that exist after it, so that missing rows are noticed.
inline constexpr std::string_view kRowColumns =
    "revision, key, kind, create_revision, previous, expiry, keys, checksum, header, value";

// Runs `insert`, a statement that takes the values of kRowColumns. `keys` is how many keys exist after the change.
Result<void> insert_row(SqliteStatement& insert, const Change& change, std::uint64_t keys);

// The current row of a statement that selects kRowColumns. 500 when it does not match its checksum.
Result<Change> read_row(const SqliteStatement& row);

}  // namespace kubeloop::apiserver
