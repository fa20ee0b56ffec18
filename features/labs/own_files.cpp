// Tells the learner's files from the lab's by their content, and never follows a link.
#include "features/labs/own_files.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "libs/base/whole_files.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

bool is_real_directory(const fs::path& path) {
  std::error_code ignored;
  return fs::is_directory(fs::symlink_status(path, ignored));
}

// The list is complete before the caller changes the directory.
std::vector<fs::path> entries_of_directory(const fs::path& directory) {
  std::error_code error;
  std::vector<fs::path> entries;
  if (!is_real_directory(directory)) return entries;
  for (const auto& entry : fs::directory_iterator(directory, error)) entries.push_back(entry.path());
  return entries;
}

bool holds_current_directory(const fs::path& directory) {
  std::error_code ignored;
  return is_real_directory(directory) &&
         (fs::current_path(ignored) / "").string().starts_with((fs::canonical(directory, ignored) / "").string());
}

void remove_lab_files_below(const fs::path& directory, const std::string& prefix, const Lab& lab) {
  std::error_code ignored;
  for (const fs::path& path : entries_of_directory(directory)) {
    const std::string name = prefix + path.filename().string();
    const auto original = lab.files.find(name);
    if (is_real_directory(path)) {
      if (!lab.files.contains(name + "/")) continue;
      remove_lab_files_below(path, name + "/", lab);
      if (!holds_current_directory(path)) fs::remove(path, ignored);
    } else if (original != lab.files.end() && fs::is_regular_file(fs::symlink_status(path, ignored)) &&
               fs::file_size(path, ignored) == original->second.bytes.size() &&
               read_file(path) == original->second.bytes) {
      fs::remove(path, ignored);
    }
  }
}

Result<void> move_entries(const fs::path& from, const fs::path& to) {
  for (const fs::path& path : entries_of_directory(from)) {
    if (holds_current_directory(path)) {
      if (auto moved = move_entries(path, to / path.filename()); !moved) return moved;
      continue;
    }
    std::error_code error;
    fs::create_directories(to, error);
    if (!error) fs::rename(path, to / path.filename(), error);
    if (error) return failure(500, "InternalError", path.string() + " cannot be kept: " + error.message());
  }
  return {};
}

}  // namespace

void remove_lab_files(const std::string& work, const Lab& lab) {
  remove_lab_files_below(work, "", lab);
  if (std::error_code ignored; !holds_current_directory(work)) fs::remove(work, ignored);
}

Result<void> set_own_files_aside(const Attempt& attempt) {
  remove_lab_files_below(attempt.work_folder(), "", attempt.lab);
  const fs::path all = attempt.directory.file(kKeptDirectory);
  int number = 1;
  while (path_exists(all / std::to_string(number))) ++number;
  return move_entries(attempt.work_folder(), all / std::to_string(number));
}

bool has_files_below(const std::string& directory) {
  return std::ranges::any_of(entries_of_directory(directory),
                             [](const fs::path& path) { return !is_real_directory(path) || has_files_below(path); });
}

}  // namespace kubeloop::lab
