// Checks and writes the paths that users name for results.
#include "kubeloop/results/result_file.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <system_error>
#include <utility>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/results/named_paths.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "libs/base/files_read.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kModeOfResults = 0666;
constexpr int kModeOfScenarios = 0600;  // they may hold Secrets

std::unexpected<Status> unwritable_result(const std::string& path, int error) {
  return failure(500, "InternalError", path + " cannot be written: " + std::generic_category().message(error));
}

std::unexpected<Status> protected_file(const std::string& path, const std::string& why) {
  return failure(409, "Conflict", path + " cannot be written: " + why);
}

Result<void> check_may_create_in(const std::filesystem::path& directory, const std::string& path) {
  if (access((directory / ".").c_str(), W_OK) != 0) return unwritable_result(path, errno);
  return {};
}

Result<void> check_file_is_writable(const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) return unwritable_result(path, EISDIR);
  const bool is_direct = is_device_or_pipe(path);
  if ((is_direct || path_exists(path)) && access(path.c_str(), W_OK) != 0) return unwritable_result(path, errno);
  if (is_direct) return {};
  // The file is first written under another name in its directory.
  const auto target = std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  if (error) return unwritable_result(path, error.value());
  return check_may_create_in(target.parent_path(), path);
}

Result<void> check_is_named_once(const std::string& path) {
  if (is_named_elsewhere(path)) return protected_file(path, "it is also an input or another result of this command");
  return {};
}

Result<void> check_was_not_read(const std::string& path) {
  if (has_read_file(path)) return protected_file(path, "it is an input of this command");
  return {};
}

// The first bytes; "" if there is no such file. A file that cannot be read is not taken for an empty one.
std::string beginning_of_file(const std::string& path) {
  if (!path_exists(path)) return "";
  std::string bytes(kTellingBytes, '\0');
  std::ifstream file(path, std::ios::binary);
  if (!file) return "?";
  bytes.resize(static_cast<std::size_t>(file.read(bytes.data(), std::ssize(bytes)).gcount()));
  return bytes;
}

// Helm, Kustomize and our workers read files too, and has_read_file() does not know those.
bool looks_like_input(const std::string& path) {
  std::error_code ignored;
  const auto file = std::filesystem::canonical(path, ignored);
  for (auto inner = file; inner.has_relative_path(); inner = inner.parent_path()) {
    if (simulator::package_at(inner.parent_path())) return true;
  }
  return file.extension() == ".yaml" || file.extension() == ".yml" || beginning_of_file(path).contains("apiVersion");
}

// `shown` stands for `path` in the error.
Result<void> replace_whole_file(const std::string& path, const std::string& shown, const std::string& text, int mode) {
  auto written = write_file(path, text, mode);
  if (!written) written.error().message().replace(0, path.size(), shown + " cannot be written");
  return written;
}

struct PostponedFile {
  std::string path;
  std::string text;
  std::string message;
};

std::vector<PostponedFile> postponed_files;

Result<void> check_new_file(const std::string& path) {
  if (path_exists(path)) return protected_file(path, "it already exists; remove it, or choose another name");
  return check_edited_file(path);
}

// The files of one directory, under other names. Removes them and the directories made for them, unless commit() has
// succeeded.
class DirectoryDraft {
 public:
  DirectoryDraft() = default;
  DirectoryDraft(const DirectoryDraft&) = delete;
  DirectoryDraft& operator=(const DirectoryDraft&) = delete;
  ~DirectoryDraft() {
    std::error_code ignored;
    for (const auto& path : made_ | std::views::reverse) std::filesystem::remove(path, ignored);
  }

  Result<void> add(const std::string& path, const std::string& text, int mode) {
    std::error_code error;
    const auto target = std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
    if (error) return unwritable_result(path, error.value());
    if (const int problem = make_directory(target.parent_path())) return unwritable_result(path, problem);
    if (auto writable = check_file_is_writable(path); !writable) return writable;
    const auto draft = target.parent_path() / fmt::format("{}{}-part-{}", kDraftPrefix, getpid(), renames_.size());
    if (auto written = replace_whole_file(draft, path, text, mode); !written) return written;
    if (path_exists(target)) std::filesystem::permissions(draft, std::filesystem::status(target).permissions(), error);
    made_.push_back(draft);
    renames_.emplace_back(draft, target);
    return {};
  }

  Result<void> commit() {
    for (const auto& [draft, target] : renames_) {
      if (auto renamed = rename_durably(draft, target); !renamed) return renamed;
    }
    made_.clear();
    return {};
  }

 private:
  // Returns 0 or the number of the error.
  int make_directory(const std::filesystem::path& directory) {
    if (path_exists(directory)) return 0;
    if (const int problem = make_directory(directory.parent_path())) return problem;
    std::error_code error;
    if (std::filesystem::create_directory(directory, error)) made_.push_back(directory);
    return error.value();
  }

  std::vector<std::filesystem::path> made_;
  std::vector<std::pair<std::filesystem::path, std::filesystem::path>> renames_;
};

}  // namespace

bool is_stdout_path(const std::string& path) {
  return path == "-" || path == "/dev/stdout";
}

bool is_device_or_pipe(const std::string& path) {
  struct stat found{};
  if (is_stdout_path(path) || path == "/dev/stderr" || path.starts_with("/dev/fd/")) return true;
  return stat(path.c_str(), &found) == 0 && !S_ISREG(found.st_mode) && !S_ISDIR(found.st_mode);
}

Result<void> check_result_file(const std::string& path, ResultKind kind) {
  if (is_stdout_path(path)) return {};
  if (auto writable = check_file_is_writable(path); !writable || is_device_or_pipe(path)) return writable;
  if (auto once = check_is_named_once(path); !once) return once;
  const bool is_earlier = holds_at_most_earlier_result(path, kind);
  // A search of a directory reads earlier results too. But any archive looks like one of ours.
  if (is_earlier && kind != ResultKind::kLabArchive) return {};
  if (auto unread = check_was_not_read(path); !unread) return unread;
  if (!is_earlier && begins_like_result(beginning_of_file(path), ResultKind::kRecording))
    return protected_file(path, "it is a recording of `kubeloop sched record`; remove it, or choose another name");
  if (is_earlier || (!is_in_named_directory(path) && !looks_like_input(path))) return {};
  return protected_file(path, fmt::format("it is not {}, and may be an input of this command", name_of_result(kind)));
}

Result<void> write_result_file(const std::string& path, ResultKind kind, const std::string& text) {
  if (is_stdout_path(path)) {
    print_document(text, Syntax::kJson);
    return check_stdout();
  }
  if (auto checked = check_result_file(path, kind); !checked) return checked;
  const int mode = kind == ResultKind::kShrunkScenario ? kModeOfScenarios : kModeOfResults;
  if (!is_device_or_pipe(path)) return replace_whole_file(path, path, text, mode);
  if (std::ofstream(path, std::ios::binary | std::ios::app) << text << std::flush) return {};
  return unwritable_result(path, errno);
}

bool holds_at_most_earlier_result(const std::string& path, ResultKind kind) {
  if (is_device_or_pipe(path)) return true;
  const std::string beginning = beginning_of_file(path);
  return beginning.empty() || begins_like_result(beginning, kind);
}

Result<void> check_edited_file(const std::string& path) {
  if (is_device_or_pipe(path)) return protected_file(path, "it is not a regular file");
  const auto writable = check_file_is_writable(path);
  return writable ? check_is_named_once(path) : writable;
}

Result<void> write_edited_file(const std::string& path, const std::string& text) {
  const auto checked = check_edited_file(path);
  return checked ? replace_whole_file(path, path, text, kModeOfResults) : checked;
}

Result<void> postpone_new_file(const std::string& path, std::string text, std::string message) {
  auto checked = check_new_file(path);
  if (checked) postponed_files.push_back({path, std::move(text), std::move(message)});
  return checked;
}

Result<void> write_postponed_files() {
  for (const PostponedFile& file : std::exchange(postponed_files, {})) {
    auto written = check_new_file(file.path);
    if (written) written = replace_whole_file(file.path, file.path, file.text, kModeOfScenarios);
    if (!written) return written;
    Terminal().line(file.message);
  }
  return {};
}

Result<void> check_result_directory(const std::string& path) {
  std::error_code error;
  std::filesystem::path existing = std::filesystem::absolute(path, error);
  if (error) return unwritable_result(path, error.value());
  while (!path_exists(existing) && existing.has_relative_path()) existing = existing.parent_path();
  return check_may_create_in(existing, path);
}

Result<void> write_result_directory(const std::string& path, const std::vector<DirectoryFile>& files, int mode) {
  using enum DirectoryFile::IfItExists;
  DirectoryDraft draft;
  for (const DirectoryFile& file : files) {
    const std::string target = std::filesystem::path(path) / file.name;
    if (path_exists(target) && file.if_it_exists == kKeep) continue;
    if (path_exists(target) && file.if_it_exists == kRefuse)
      return failure(409, "AlreadyExists", target + " already exists; remove it, or choose another directory");
    if (is_device_or_pipe(target)) return protected_file(target, "it is not a regular file");
    auto added = check_was_not_read(target);
    if (added) added = check_is_named_once(target);
    if (added) added = draft.add(target, file.text, mode);
    if (!added) return added;
  }
  return draft.commit();
}

}  // namespace kubeloop::cli
