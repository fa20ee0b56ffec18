// Implements AuditFile.
#include "apiserver/audit/audit_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <map>

#include "libs/api/time.hpp"
#include "libs/base/node_mode.hpp"

namespace kubeloop::apiserver {
namespace {

// audit.log becomes audit-2026-01-01T09-30-00.000.log, as with kube-apiserver.
std::filesystem::path backup_path(const std::filesystem::path& log, WallTime time) {
  std::string stamp = api::format_micro_time(time).substr(0, 23);
  std::ranges::replace(stamp, ':', '-');
  return log.parent_path() / (log.stem().string() + "-" + stamp + log.extension().string());
}

std::map<WallTime, std::filesystem::path> find_backups(const std::filesystem::path& log) {
  std::map<WallTime, std::filesystem::path> backups;
  const std::size_t stamp_at = log.stem().string().size() + 1;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(log.parent_path(), ignored)) {
    const std::string name = entry.path().filename();
    if (name.size() < stamp_at + 23) continue;
    std::string stamp = name.substr(stamp_at, 23) + "Z";
    stamp[13] = stamp[16] = ':';
    const auto time = api::parse_time(stamp);
    if (time && backup_path(log, *time) == entry.path()) backups[*time] = entry.path();
  }
  return backups;
}

}  // namespace

AuditFile::AuditFile(AuditLogOptions options)
    : options_(std::move(options)), path_(std::filesystem::absolute(path_on_host(options_.path))) {}

AuditFile::~AuditFile() {
  if (file_ >= 0) close(file_);
}

int AuditFile::open(WallTime now) {
  return open_file(now) ? 0 : errno;
}

int AuditFile::write(std::string_view lines, WallTime now) {
  unwritten_ += lines;
  while (!unwritten_.empty()) {
    if (!write_some(now)) return errno != 0 ? errno : EIO;
  }
  return 0;
}

bool AuditFile::open_file(WallTime now) {
  constexpr int kFlags = O_APPEND | O_NONBLOCK | O_CLOEXEC;
  struct stat status{};
  if (options_.path == "-") {
    // A pipe is opened anew, because O_NONBLOCK would change it for the other processes that share it.
    const bool is_pipe = fstat(STDOUT_FILENO, &status) == 0 && S_ISFIFO(status.st_mode);
    file_ = is_pipe ? ::open("/dev/stdout", O_WRONLY | kFlags) : fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
    return file_ >= 0;
  }
  std::error_code ignored;
  std::filesystem::create_directories(path_.parent_path(), ignored);
  file_ = ::open(path_.c_str(), O_RDWR | O_CREAT | kFlags, 0600);
  if (file_ < 0 || fstat(file_, &status) != 0) return false;
  rotates_ = S_ISREG(status.st_mode) && !std::filesystem::is_symlink(path_, ignored);
  size_ = static_cast<std::size_t>(status.st_size);
  char last = '\n';
  is_within_line_ = size_ > 0 && pread(file_, &last, 1, status.st_size - 1) == 1 && last != '\n';
  if (is_within_line_) unwritten_.insert(0, "\n");  // an earlier process has ended while the disk was full
  remove_old_backups(now);
  return true;
}

// Writes the lines that fit into the file, or rotates it if none does.
bool AuditFile::write_some(WallTime now) {
  if (file_ < 0) return open_file(now);
  const std::size_t limit = static_cast<std::size_t>(options_.max_megabytes) << 20;
  const std::size_t room = rotates_ ? limit - std::min(limit, size_) : unwritten_.size();
  std::size_t bytes = std::string_view(unwritten_).substr(0, room).rfind('\n') + 1;
  if (bytes == 0 && size_ > 0 && !is_within_line_) return rotate(now);
  if (bytes == 0) bytes = unwritten_.find('\n') + 1;
  const ssize_t written = ::write(file_, unwritten_.data(), bytes);
  if (written <= 0) return false;
  bytes = static_cast<std::size_t>(written);
  size_ += bytes;
  is_within_line_ = unwritten_[bytes - 1] != '\n';
  unwritten_.erase(0, bytes);
  return true;
}

bool AuditFile::rotate(WallTime now) {
  const auto backups = find_backups(path_);
  const WallTime time = backups.empty() ? now : std::max(now, backups.rbegin()->first + 1ms);
  if (rename(path_.c_str(), backup_path(path_, time).c_str()) != 0 && errno != ENOENT) return false;
  close(file_);
  return open_file(now);
}

void AuditFile::remove_old_backups(WallTime now) const {
  const auto backups = find_backups(path_);
  auto left = std::ssize(backups);
  for (const auto& [time, path] : backups) {
    const bool is_surplus = options_.max_backups > 0 && left-- > options_.max_backups;
    const bool is_old = options_.max_days > 0 && (now - time) / 24h >= options_.max_days;
    if (is_surplus || is_old) unlink(path.c_str());
  }
}

}  // namespace kubeloop::apiserver
