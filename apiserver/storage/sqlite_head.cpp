// Reads and writes the head file, which notes the last committed revision outside the database to reveal lost commits.
// Uses SQLite's file system, so that simulated disks hold the file too.
#include "apiserver/storage/sqlite_head.hpp"

#include <fmt/format.h>
#include <sqlite3.h>
#include <zlib.h>

#include <array>
#include <cstddef>
#include <vector>

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kSize = 48;

// A line of kSize bytes, with a checksum: "revision 00000000000000000123 checksum 1a2b3c4d\n".
std::string line_of(Revision revision) {
  std::string text = fmt::format("revision {:020}", revision);
  auto sum = crc32_z(0, reinterpret_cast<const Bytef*>(text.data()), text.size());
  return fmt::format("{} checksum {:08x}\n", text, sum);
}

}  // namespace

struct SqliteHead::File {
  File(const std::string& path, sqlite3_vfs* vfs)
      : path_(path + '\0'), memory_(static_cast<std::size_t>(vfs->szOsFile) / sizeof(std::max_align_t) + 1) {
    // The type of file only decides about locks and permissions; this one has neither.
    constexpr int kFlags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_SUPER_JOURNAL;
    int out = 0;
    is_open = vfs->xOpen(vfs, path_.c_str(), file(), kFlags, &out) == SQLITE_OK;
  }
  ~File() {
    if (file()->pMethods) file()->pMethods->xClose(file());
  }
  File(const File&) = delete;

  sqlite3_file* file() { return reinterpret_cast<sqlite3_file*>(memory_.data()); }
  bool is_open = false;

 private:
  std::string path_;  // SQLite keeps a pointer to it
  std::vector<std::max_align_t> memory_;
};

SqliteHead::SqliteHead(const std::string& directory, const std::string& vfs) {
  auto* system = sqlite3_vfs_find(vfs.empty() ? nullptr : vfs.c_str());
  if (system) file_ = std::make_unique<File>(directory + "/head", system);
  if (file_ && !file_->is_open) file_.reset();
}

SqliteHead::~SqliteHead() = default;

Revision SqliteHead::read() const {
  std::array<char, kSize> text{};
  if (!file_ || file_->file()->pMethods->xRead(file_->file(), text.data(), kSize, 0) != SQLITE_OK) return 0;
  Revision revision = 0;
  for (char digit : std::string_view(text.data(), kSize).substr(9, 20)) {
    revision = revision * 10 + static_cast<Revision>(digit - '0');
  }
  return std::string_view(text.data(), kSize) == line_of(revision) ? revision : 0;
}

void SqliteHead::write(Revision revision) {
  if (!file_) return;
  const std::string line = line_of(revision);
  file_->file()->pMethods->xWrite(file_->file(), line.data(), static_cast<int>(line.size()), 0);
}

}  // namespace kubeloop::apiserver
