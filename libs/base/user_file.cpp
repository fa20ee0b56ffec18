// Reads the bytes of users' files and pipes. user_text.cpp decodes them.
#include "libs/base/user_file.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "libs/base/files_read.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"

namespace kubeloop {
namespace {

// A named pipe that nobody opens for writing would block for ever. Once it has a writer, that may take its time.
constexpr int kWaitForWriterMs = 5000;

bool is_standard_input(const std::string& path) {
  return path == "-" || path == "/dev/stdin";
}

std::unexpected<Status> unreadable_file(const std::string& path) {
  return failure(404, "NotFound", path + ": no such file, or it cannot be read");
}

std::unexpected<Status> oversized_file(const std::string& path, std::size_t max_bytes) {
  const std::size_t mebibytes = max_bytes >> 20;
  const std::string limit =
      mebibytes >= 1024 ? fmt::format("{} GiB", mebibytes / 1024) : fmt::format("{} MiB", mebibytes);
  return failure(413, "RequestEntityTooLarge", path + ": larger than " + limit);
}

// Returns false when the time is up.
bool wait_until_readable(int descriptor, int timeout_ms) {
  pollfd wanted{.fd = descriptor, .events = POLLIN, .revents = 0};
  return ::poll(&wanted, 1, timeout_ms) != 0;
}

struct FilesRead {
  std::mutex mutex;
  std::set<std::pair<dev_t, ino_t>> identities;
};

FilesRead& files_read() {
  static FilesRead files;
  return files;
}

void note_as_read(int descriptor) {
  struct stat file{};
  if (fstat(descriptor, &file) != 0 || !S_ISREG(file.st_mode)) return;
  const std::scoped_lock lock(files_read().mutex);
  files_read().identities.emplace(file.st_dev, file.st_ino);
}

Result<std::string> read_descriptor(int descriptor, const std::string& path, std::size_t max_bytes) {
  note_as_read(descriptor);
  std::string bytes;
  std::string piece(std::size_t{1} << 16, '\0');
  for (;;) {
    const ssize_t count = ::read(descriptor, piece.data(), piece.size());
    if (count == 0) return bytes;
    if (count > 0) {
      bytes.append(piece, 0, static_cast<std::size_t>(count));
    } else if (errno == EAGAIN) {
      wait_until_readable(descriptor, -1);
    } else if (errno != EINTR) {
      return unreadable_file(path);
    }
    if (bytes.size() > max_bytes) return oversized_file(path, max_bytes);
  }
}

Result<std::string> open_and_read(const std::string& path, std::size_t max_bytes) {
  const int descriptor = ::open(path_on_host(path).c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  if (descriptor < 0) return unreadable_file(path);
  const bool has_answered = wait_until_readable(descriptor, kWaitForWriterMs);
  auto bytes = read_descriptor(descriptor, path, max_bytes);
  ::close(descriptor);
  if (!has_answered && bytes && bytes->empty())
    return failure(400, "BadRequest", path + ": nothing writes to this pipe");
  return bytes;
}

Result<std::string> read_user_pipe(const std::string& path, const UserFileOptions& options) {
  auto read = [&] {
    if (is_standard_input(path)) return read_descriptor(STDIN_FILENO, path, options.max_bytes);
    return open_and_read(path, options.max_bytes);
  };
  static std::mutex mutex;
  static std::map<std::string, Result<std::string>> remembered;  // by path: as many as the command line names
  const std::scoped_lock lock(mutex);
  if (const auto known = remembered.find(path); known != remembered.end()) return known->second;
  if (options.pipes == Pipes::kReadOnce) return read();
  return remembered.emplace(path, read()).first->second;
}

// A node has no pipes, and its programs speak as Go's do.
Result<std::string> read_node_file(const std::string& path, std::size_t max_bytes) {
  bool is_directory = false;
  if (const NodeMemory* memory = node_memory()) {
    if (const auto file = memory->files.find(path_on_node(path)); file != memory->files.end()) {
      if (file->second.size() > max_bytes) return oversized_file(path, max_bytes);
      return file->second;
    }
    is_directory = memory->has_directory(path_on_node(path));
  } else {
    std::error_code error;
    const auto found = std::filesystem::symlink_status(path_on_host(path), error);
    if (std::filesystem::is_regular_file(found)) return open_and_read(path, max_bytes);
    is_directory = std::filesystem::is_directory(found);
  }
  if (is_directory) return failure(400, "BadRequest", "read " + path + ": is a directory");
  return failure(404, "NotFound", "open " + path + ": no such file or directory");
}

}  // namespace

Result<std::string> read_user_bytes(const std::string& path, const UserFileOptions& options) {
  if (node_mode()) return read_node_file(path, options.max_bytes);
  note_public(path);
  using std::filesystem::file_type;
  std::error_code error;
  const file_type type = std::filesystem::status(path, error).type();
  const bool is_pipe = is_standard_input(path) || type == file_type::fifo;
  if (is_pipe && options.pipes != Pipes::kRefuse) return read_user_pipe(path, options);
  if (error) return unreadable_file(path);
  if (type == file_type::directory) return failure(400, "BadRequest", path + ": is a directory, not a file");
  if (path == "/dev/null") return std::string();
  if (type != file_type::regular) return failure(400, "BadRequest", path + ": is not a regular file");
  const auto size = std::filesystem::file_size(path, error);
  if (!error && size > options.max_bytes) return oversized_file(path, options.max_bytes);
  return open_and_read(path, options.max_bytes);
}

Result<std::string> read_user_file(const std::string& path, const UserFileOptions& options) {
  auto bytes = read_user_bytes(path, options);
  if (!bytes) return bytes;
  return decode_user_text(std::move(*bytes), path);
}

bool has_read_file(const std::string& path) {
  struct stat file{};
  const std::scoped_lock lock(files_read().mutex);
  return stat(path.c_str(), &file) == 0 && files_read().identities.contains({file.st_dev, file.st_ino});
}

std::string path_beside(const std::string& from, const std::string& name) {
  const bool has_no_folder = from == "/dev/stdin" || from.starts_with("/dev/fd/") || from.starts_with("/proc/self/fd/");
  return has_no_folder ? name : (std::filesystem::path(from).parent_path() / name).string();
}

bool is_folder_clutter(std::string_view name) {
  static constexpr std::array<std::string_view, 12> kNames = {".ds_store",   "__macosx",   "icon\r", "thumbs.db",
                                                              "desktop.ini", ".directory", ".git",   ".gitkeep",
                                                              ".hg",         ".svn",       ".idea",  ".vscode"};
  const bool is_from_editor = name.ends_with('~') || name.starts_with(".#") || name.starts_with(".~lock.") ||
                              (name.starts_with('.') && name.ends_with(".swp"));
  const bool holds_attributes = name.starts_with("._") || name.ends_with(":Zone.Identifier");
  return is_from_editor || holds_attributes || std::ranges::count(kNames, to_lower(name)) > 0;
}

}  // namespace kubeloop
