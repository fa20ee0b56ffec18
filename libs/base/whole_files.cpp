// Reads a file, and replaces one so that it is never seen half written.
#include "libs/base/whole_files.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace kubeloop {
namespace {

constexpr int kDraftNames = 100;  // tried until one is free

std::unexpected<Status> file_failure(const std::string& path) {
  return failure(500, "InternalError", path + ": " + std::strerror(errno));
}

// Creates a file beside `target`, under a name that no other file has. Returns its descriptor, or -1.
int create_draft(const std::filesystem::path& target, mode_t mode, std::string& draft) {
  for (int number = 0; number < kDraftNames; ++number) {
    draft = target.parent_path() / fmt::format("{}{}-{}", kDraftPrefix, getpid(), number);
    const int file = open(draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (file >= 0 || errno != EEXIST) return file;
  }
  return -1;
}

bool write_whole_text(int file, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(file, text.data(), text.size());
    if (written <= 0) return false;
    text.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

}  // namespace

Result<void> write_file(const std::string& path, const std::string& text, int mode, Durability durability) {
  std::error_code error;
  std::filesystem::path target = std::filesystem::weakly_canonical(path, error);
  if (error) target = path;
  struct stat before{};
  const bool exists = stat(target.c_str(), &before) == 0;
  std::string draft;
  const int file = create_draft(target, exists ? 0600 : static_cast<mode_t>(mode), draft);
  if (file < 0) return file_failure(path);
  if (exists) {
    // Both fail where they do not apply: for a user who may not give files away, on a file system without modes.
    [[maybe_unused]] const int owned = fchown(file, before.st_uid, before.st_gid);
    fchmod(file, before.st_mode & 0777U);
  }
  // A full disk may be noticed only by fsync. The old file stays unless the new one is complete.
  const bool is_complete = write_whole_text(file, text) && (durability == Durability::kNone || fsync(file) == 0);
  Result<void> result;
  if (!is_complete || rename(draft.c_str(), target.c_str()) != 0) result = file_failure(path);
  ::close(file);
  if (!result) unlink(draft.c_str());
  return result;
}

Result<std::string> read_file(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored)) return failure(500, "InternalError", path + ": is a directory");
  std::ifstream in(path, std::ios::binary);
  if (!in) return file_failure(path);
  std::string text;
  for (std::array<char, 4096> piece{}; in.read(piece.data(), piece.size()).gcount() > 0;)
    text.append(piece.data(), static_cast<std::size_t>(in.gcount()));
  if (in.bad()) return file_failure(path);
  return text;
}

Result<void> sync_path(const std::string& path) {
  const int file = open(path.empty() ? "." : path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return file_failure(path);
  Result<void> result;
  if (fsync(file) != 0 && errno != EINVAL) result = file_failure(path);  // some file systems cannot sync directories
  ::close(file);
  return result;
}

Result<void> sync_tree(const std::string& path) {
  if (!path_exists(path)) return {};
  std::error_code is_file;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(path, is_file)) {
    if (auto synced = sync_path(entry.path()); !synced) return synced;
  }
  const auto synced = sync_path(path);
  return synced ? sync_path(std::filesystem::path(path).parent_path()) : synced;
}

Result<void> rename_durably(const std::string& from, const std::string& to) {
  if (rename(from.c_str(), to.c_str()) != 0) return file_failure(to);
  return sync_path(std::filesystem::path(to).parent_path());
}

bool path_exists(const std::string& path) {
  return access(path.c_str(), F_OK) == 0;
}

}  // namespace kubeloop
