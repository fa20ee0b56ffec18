// The file of the audit log: appends whole lines, and rotates it. Its calls wait for the disk, but not for a full pipe.
// Used by one thread at a time.
#pragma once
#include <filesystem>
#include <string>

#include "apiserver/audit/backends.hpp"

namespace kubeloop::apiserver {

class AuditFile {
 public:
  explicit AuditFile(AuditLogOptions options);
  ~AuditFile();
  AuditFile(const AuditFile&) = delete;

  // Both return 0, or the errno of what has failed.
  int open(WallTime now);
  // Writes what earlier calls have left, then `lines`. What a full disk or pipe does not take is kept for the next
  // call, so that no line is torn.
  int write(std::string_view lines, WallTime now);
  std::size_t unwritten_bytes() const { return unwritten_.size(); }

 private:
  // These set errno when they fail.
  bool open_file(WallTime now);
  bool write_some(WallTime now);
  bool rotate(WallTime now);
  void remove_old_backups(WallTime now) const;

  AuditLogOptions options_;
  std::filesystem::path path_;
  int file_ = -1;
  std::size_t size_ = 0;
  bool rotates_ = false, is_within_line_ = false;
  std::string unwritten_;
};

}  // namespace kubeloop::apiserver
