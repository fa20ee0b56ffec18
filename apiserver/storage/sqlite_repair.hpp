// Repairs the data folder of a stopped API server: reads what is still readable of a damaged database and puts it into
// a new one. Used by `kubeloop repair`.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

struct RepairReport {
  bool was_damaged = false;
  std::size_t objects = 0;          // in the database now
  std::vector<std::string> losses;  // one line for each object that is missing, older than it was, or unknown
  std::string originals;            // the folder to which the damaged files were copied
};

// Changes nothing when the database is sound. Otherwise the object of each key is its newest readable revision. The new
// database continues after the last known revision, so that clients notice the change and list again. Blocks; may take
// seconds for large databases. Errors: reason AddressInUse when a process uses the folder; 404 when there is no data.
Result<RepairReport> repair_database(const std::string& directory);

// Completes a repair that was interrupted after it had written the new database. The caller holds the lock.
Result<void> finish_repair(const std::string& directory);

}  // namespace kubeloop::apiserver
