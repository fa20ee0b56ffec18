// The state of a SQLite store as a whole, without its history: read while a hub may have the store open, or written
// as a new database. The rows are as on the disk, so what is encrypted stays so, and no key is needed. Blocking.
#pragma once
#include <map>
#include <string>

#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

struct SqliteState {
  Revision revision = 0;
  std::map<std::string, Change> rows;  // by key: the newest row of each object that exists
};

bool has_database(const std::string& directory);

// The state at one revision, with every write that was answered before the call. A hub locks its database, so this
// reads a copy, in DIRECTORY/copy. A directory without a database has revision 0; 404 if it does not exist.
Result<SqliteState> read_sqlite_state(const std::string& directory);

// Writes a database whose compacted revision is `revision`. Returns when it is durable.
Result<void> write_database(const std::string& directory, const std::map<std::string, const Change*>& states,
                            Revision revision);

// Copies the database into the directory `work`, with every write that was answered before the call, and without
// pausing a hub that has it open.
Result<void> copy_open_database(const std::string& directory, const std::string& work);

}  // namespace kubeloop::apiserver
