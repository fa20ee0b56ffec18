// Makes the replacement of a stopped cluster's data all or nothing. The old data is first copied to restoring/ in the
// data directory. As long as that exists, the data may be a mixture, and the next command puts the copy back. One
// rename to before-restore/ makes the new data valid. The caller holds the lock of the cluster.
#pragma once
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// What the cluster had before the last restore. Two earlier ones are kept as before-restore.2 and before-restore.3.
inline constexpr const char* kReplacedFolder = "before-restore";

class RestoreJournal {
 public:
  explicit RestoreJournal(std::string data_dir) : data_(std::move(data_dir)) {}

  bool is_open() const;
  // `entries` are the files and directories that may change, relative to the data directory. They need not exist.
  Result<void> open(const std::vector<std::string>& entries) const;
  Result<void> commit() const;
  // Needs no free space, and can itself be interrupted and repeated.
  Result<void> undo() const;

 private:
  std::string path(const std::string& relative) const { return data_ + "/" + relative; }

  std::string data_;
};

}  // namespace kubeloop::simulator
