// Finds the changes of both sides by the stamps of their files, and repeats each on the other side.
#include "features/labs/commands/exam-machine/folder_mirror.hpp"

#include <ranges>

#include "libs/base/whole_files.hpp"
#include "libs/os/kernel/saved_files.hpp"

namespace kubeloop::cli {
namespace {

namespace fs = std::filesystem;
using kubelet_sim::File;

constexpr std::uint64_t kNoEntry = 0, kFolderStamp = 1;
constexpr std::size_t kMaxMirroredBytes = 32 << 20;
constexpr int kOwnerMayExecute = 0100;

std::uint64_t stamp_in(const std::map<std::string, std::uint64_t>& stamps, const std::string& path) {
  const auto found = stamps.find(path);
  return found == stamps.end() ? kNoEntry : found->second;
}

std::uint64_t stamp_on_machine(const File& file) {
  if (file.is_folder()) return kFolderStamp;
  if (file.kind != File::Kind::kRegular) return kNoEntry;
  return kFolderStamp + 1 + 2 * file.version() + ((file.mode & kOwnerMayExecute) != 0 ? 1 : 0);
}

std::uint64_t stamp_on_host(const fs::path& path) {
  std::error_code ignored;
  const auto status = fs::symlink_status(path, ignored);
  if (!fs::is_regular_file(status)) return fs::is_directory(status) ? kFolderStamp : kNoEntry;
  const auto time = static_cast<std::uint64_t>(fs::last_write_time(path, ignored).time_since_epoch().count());
  return kubelet_sim::mixed_hash(kubelet_sim::mixed_hash(1, time), fs::file_size(path, ignored)) | 2U;
}

}  // namespace

void FolderMirror::list_simulated(File& folder, const std::string& prefix, Stamps& stamps) const {
  for (const auto& [name, file] : folder.entries()) {
    const std::string path = prefix + name;
    const std::uint64_t stamp = stamp_on_machine(*file);
    if (stamp == kNoEntry || path.size() > kubelet_sim::kMaxPathBytes || simulated_ + "/" + path == left_out_) continue;
    stamps[path] = stamp;
    if (file->is_folder()) list_simulated(*file, path + "/", stamps);
  }
}

FolderMirror::Stamps FolderMirror::list_real() const {
  Stamps stamps;
  std::error_code error;
  fs::recursive_directory_iterator entry(real_, fs::directory_options::skip_permission_denied, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    if (const std::uint64_t stamp = stamp_on_host(entry->path()); stamp != kNoEntry)
      stamps[entry->path().lexically_relative(real_)] = stamp;
  }
  return stamps;
}

bool FolderMirror::is_inside(const std::string& path) const {
  std::error_code error;
  const fs::path direct = fs::canonical(real_, error) / path;
  return !error && !fs::is_symlink(fs::symlink_status(direct, error)) && fs::weakly_canonical(direct, error) == direct;
}

std::string FolderMirror::copy_to_host(const std::string& path, const File& file) {
  if (!is_inside(path)) return "a link is in its way";
  const fs::path place = real_ / path;
  std::error_code error;
  if (file.is_folder()) {
    fs::create_directory(place, error);
  } else {
    if (auto written = write_file(place, file.text(), 0600, Durability::kNone); !written)
      return written.error().message();
    const auto change = (file.mode & kOwnerMayExecute) != 0 ? fs::perm_options::add : fs::perm_options::remove;
    fs::permissions(place, fs::perms::owner_exec, change, error);
  }
  known_real_[path] = stamp_on_host(place);
  return error ? error.message() : "";
}

std::string FolderMirror::copy_to_machine(const std::string& path, const kubelet_sim::FilePointer& folder,
                                          WallTime now) {
  const fs::path place = real_ / path;
  std::error_code ignored;
  if (stamp_in(known_real_, path) == kFolderStamp) {
    known_simulated_[path] = stamp_on_machine(*folder->add(path, File::Kind::kFolder));
    return "";
  }
  if (fs::file_size(place, ignored) > kMaxMirroredBytes) return "it is larger than 32 MiB";
  auto text = read_file(place);
  if (!text) return text.error().message();
  auto file = kubelet_sim::FileSystem(folder).find("/" + path, false);  // a process may have it open
  if (!file || file->kind != File::Kind::kRegular) file = folder->add(path, File::Kind::kRegular);
  file->restore_text(std::move(*text), now);
  file->mode = static_cast<int>(fs::status(place, ignored).permissions() & fs::perms::all);
  known_simulated_[path] = stamp_on_machine(*file);
  return "";
}

std::vector<std::string> FolderMirror::synchronize(File& root, WallTime now) {
  std::vector<std::string> problems;
  if (std::error_code ignored; !fs::is_directory(real_, ignored)) return problems;
  const auto folder = root.add(simulated_, File::Kind::kFolder);
  kubelet_sim::FileSystem files(folder);
  Stamps simulated;
  list_simulated(*folder, "", simulated);
  const Stamps real = list_real();
  std::map<std::string, bool> changes;  // true: from the machine to the host
  for (const Stamps* side : {&std::as_const(simulated), &real, &std::as_const(known_real_)}) {
    for (const auto& path : std::views::keys(*side)) {
      const bool is_new_here = stamp_in(simulated, path) != stamp_in(known_simulated_, path);
      const bool is_new_there = stamp_in(real, path) != stamp_in(known_real_, path);
      const bool does_host_win = is_new_there && (!simulated.contains(path) || !known_real_.contains(path));
      if (is_new_here || is_new_there) changes[path] = is_new_here && !does_host_win;
    }
  }
  known_simulated_ = simulated;
  known_real_ = real;
  // What a directory contains goes before it does, and comes after it.
  for (const auto& [path, is_to_host] : std::views::reverse(changes)) {
    if (std::min<std::uint64_t>(stamp_in(simulated, path), 2) == std::min<std::uint64_t>(stamp_in(real, path), 2))
      continue;
    if (std::error_code ignored; is_to_host && is_inside(path) && fs::remove(real_ / path, ignored))
      known_real_.erase(path);
    if (!is_to_host && files.remove("/" + path, kubelet_sim::Credentials())) known_simulated_.erase(path);
  }
  for (const auto& [path, is_to_host] : changes) {
    const auto file = files.find("/" + path, false);
    std::string problem;
    if (is_to_host && file && simulated.contains(path)) problem = copy_to_host(path, *file);
    if (!is_to_host && real.contains(path)) problem = copy_to_machine(path, folder, now);
    if (problem.empty()) continue;
    problems.push_back(simulated_ + "/" + path + (is_to_host ? " is not saved: " : " is not loaded: ") + problem);
  }
  return problems;
}

}  // namespace kubeloop::cli
