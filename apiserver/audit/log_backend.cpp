// Appends audit events to a file, one per line, and rotates it. What a full disk or a full pipe does not take stays in
// memory and is written later, so that no line is torn.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <map>

#include "apiserver/audit/backends.hpp"
#include "libs/api/time.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// A system call costs more than an event, so events that are not urgent are written together.
constexpr Duration kAuditWriteDelay = 1ms;
constexpr Duration kAuditWriteRetry = 100ms;
// A manifest must not fill the host's disk.
constexpr int kMostNodeAuditMegabytes = 100, kMostNodeAuditBackups = 10;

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

class AuditLog final : public AuditBackend {
 public:
  AuditLog(Env env, AuditLogOptions options)
      : env_(std::move(env)),
        options_(std::move(options)),
        path_(std::filesystem::absolute(path_on_host(options_.path))) {}
  ~AuditLog() override {
    if (timer_) env_.clock.disarm(*timer_);
    if (file_ >= 0) close(file_);
  }

  std::string_view name() const override { return "log"; }

  bool add(std::string_view event, bool is_urgent) override {
    const bool is_strict = options_.mode == "blocking-strict";
    if (waiting_.size() + event.size() < kMaxWaitingAuditBytes) {
      waiting_.append(event).push_back('\n');
    } else {
      ++lost_events;
    }
    if (is_strict || (is_urgent && options_.mode == "blocking" && !is_failing_)) write_waiting();
    write_later();
    return !is_strict || !is_failing_;
  }

  awaitable<void> stop() override {
    write_waiting();
    co_return;
  }

  // Sets errno when it fails.
  bool open_file() {
    constexpr int kFlags = O_APPEND | O_NONBLOCK | O_CLOEXEC;
    struct stat status{};
    if (options_.path == "-") {
      // A pipe is opened anew, because O_NONBLOCK would change it for the other processes that share it.
      const bool is_pipe = fstat(STDOUT_FILENO, &status) == 0 && S_ISFIFO(status.st_mode);
      file_ = is_pipe ? open("/dev/stdout", O_WRONLY | kFlags) : fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
      return file_ >= 0;
    }
    std::error_code ignored;
    std::filesystem::create_directories(path_.parent_path(), ignored);
    file_ = open(path_.c_str(), O_RDWR | O_CREAT | kFlags, 0600);
    if (file_ < 0 || fstat(file_, &status) != 0) return false;
    rotates_ = S_ISREG(status.st_mode) && !std::filesystem::is_symlink(path_, ignored);
    size_ = static_cast<std::size_t>(status.st_size);
    char last = '\n';
    is_within_line_ = size_ > 0 && pread(file_, &last, 1, status.st_size - 1) == 1 && last != '\n';
    if (is_within_line_) waiting_.insert(0, "\n");  // an earlier process has ended while the disk was full
    remove_old_backups();
    return true;
  }

 private:
  void write_later() {
    if (timer_ || waiting_.empty()) return;
    timer_ = env_.clock.arm(env_.clock.now() + (is_failing_ ? kAuditWriteRetry : kAuditWriteDelay), [this] {
      timer_.reset();
      write_waiting();
      write_later();
    });
  }

  void write_waiting() {
    while (!waiting_.empty()) {
      if (write_some()) continue;
      if (!is_failing_) env_.log.error("the audit log {} cannot be written: {}", options_.path, std::strerror(errno));
      is_failing_ = true;
      return;
    }
    if (is_failing_) env_.log.info("the audit log can be written again; {} events were lost so far", lost_events);
    is_failing_ = false;
  }

  // Writes the lines that fit into the file, or rotates it if none does.
  bool write_some() {
    if (file_ < 0) return open_file();
    const std::size_t limit = static_cast<std::size_t>(options_.max_megabytes) << 20;
    const std::size_t room = rotates_ ? limit - std::min(limit, size_) : waiting_.size();
    std::size_t bytes = std::string_view(waiting_).substr(0, room).rfind('\n') + 1;
    if (bytes == 0 && size_ > 0 && !is_within_line_) return rotate();
    if (bytes == 0) bytes = waiting_.find('\n') + 1;
    const ssize_t written = write(file_, waiting_.data(), bytes);
    if (written <= 0) return false;
    bytes = static_cast<std::size_t>(written);
    size_ += bytes;
    is_within_line_ = waiting_[bytes - 1] != '\n';
    waiting_.erase(0, bytes);
    return true;
  }

  bool rotate() {
    const auto backups = find_backups(path_);
    const WallTime now = env_.clock.wall();
    const WallTime time = backups.empty() ? now : std::max(now, backups.rbegin()->first + 1ms);
    if (rename(path_.c_str(), backup_path(path_, time).c_str()) != 0 && errno != ENOENT) return false;
    close(file_);
    return open_file();
  }

  void remove_old_backups() {
    const auto backups = find_backups(path_);
    auto left = std::ssize(backups);
    for (const auto& [time, path] : backups) {
      const bool is_surplus = options_.max_backups > 0 && left-- > options_.max_backups;
      const bool is_old = options_.max_days > 0 && (env_.clock.wall() - time) / 24h >= options_.max_days;
      if (is_surplus || is_old) unlink(path.c_str());
    }
  }

  Env env_;
  AuditLogOptions options_;
  std::filesystem::path path_;
  int file_ = -1;
  std::size_t size_ = 0;
  bool rotates_ = false, is_within_line_ = false, is_failing_ = false;
  std::string waiting_;
  std::optional<TimerId> timer_;
};

}  // namespace

Result<std::unique_ptr<AuditBackend>> open_audit_log(Env env, AuditLogOptions options) {
  if (options.max_megabytes == 0) options.max_megabytes = AuditLogOptions().max_megabytes;
  if (node_mode()) {
    options.max_megabytes = std::min(options.max_megabytes, kMostNodeAuditMegabytes);
    if (options.max_backups == 0 || options.max_backups > kMostNodeAuditBackups)
      options.max_backups = kMostNodeAuditBackups;
  }
  auto log = std::make_unique<AuditLog>(std::move(env), options);
  if (log->open_file()) return log;
  if (node_mode()) return failure(400, "BadRequest", "open " + options.path + ": " + to_lower(std::strerror(errno)));
  return failure(400, "BadRequest", "the audit log " + options.path + " cannot be opened: " + std::strerror(errno));
}

}  // namespace kubeloop::apiserver
