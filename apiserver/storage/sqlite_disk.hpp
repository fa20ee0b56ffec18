// The Disk of the sqlite store: one SQLite file in WAL mode with one row per revision. A group is one transaction,
// which is durable when append() returns. Owned by a LogStore; only its DiskRunner may call it.
#pragma once
#include <memory>
#include <string>

#include "apiserver/storage/disk.hpp"
#include "apiserver/storage/sqlite_file.hpp"
#include "apiserver/storage/sqlite_head.hpp"

namespace kubeloop::apiserver {

struct SqliteDiskOptions {
  int checkpoint_pages = 250;        // the size at which the write-ahead log is moved into the database
  bool erases_removed_rows = false;  // overwrites them with zeros, whatever the default of this SQLite is
  // For tests only.
  std::string vfs;
  std::string synchronous = "FULL";
};

class SqliteDisk final : public Disk {
 public:
  // Opens or creates DIRECTORY/kubeloop.db and reads its keys into `contents`. Errors are one line for the user.
  static Result<std::unique_ptr<SqliteDisk>> open(const std::string& directory, const SqliteDiskOptions& options,
                                                  DiskContents& contents);
  ~SqliteDisk() override;

  Result<bool> append(std::span<const Change> group) override;
  Result<void> checkpoint() override;
  Result<void> recover(Revision current) override;
  Result<Change> read(Revision revision) override;
  Result<std::vector<Change>> read_after(Revision revision, Revision last, std::size_t rows,
                                         std::size_t bytes) override;
  Result<Base> read_base() override;
  Result<bool> compact_step(Revision target, std::size_t rows) override;

  // As found when it was opened.
  bool has_encrypted_rows() const { return has_encrypted_rows_; }

 private:
  SqliteDisk() = default;

  Result<void> prepare();
  Result<void> load(Revision head, DiskContents& contents);
  Result<bool> compact_rows(Revision target, std::size_t rows);
  Result<void> set_meta(std::string_view name, Revision value);
  Result<Change> row(const SqliteStatement& statement) const;
  Result<void> overwrite_failed_commit();
  std::unexpected<Status> fail(Status status);

  std::unique_ptr<SqliteFile> file_;  // destroyed after the statements, which belong to it
  SqliteStatement insert_, read_, read_after_, read_range_, scan_, remove_, set_meta_;
  int checkpoint_pages_ = 0;
  bool has_encrypted_rows_ = false;
  std::unique_ptr<SqliteHead> head_;
  std::uint64_t keys_ = 0;  // how many exist
  Revision compacted_ = 0;
  Revision cursor_ = 0;  // rows superseded at or before this revision have been removed
  std::string error_;    // of the first failed write; "" while writing is possible
};

}  // namespace kubeloop::apiserver
