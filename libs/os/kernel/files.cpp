// Keeps the files of a simulated container in memory: creates, changes and removes them, follows paths through folders,
// links and mounts, and checks permissions.
#include "libs/os/kernel/files.hpp"

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/kernel/repeatable_run.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kEmptyFileBytes = 4096;  // what each file takes of its disk, so that their number is limited too
constexpr int kMaxLinks = 20;
constexpr int kInheritsGroup = 02000;

std::uint64_t next_file_version() {
  static thread_local std::uint64_t last = 0;
  note_unrepeatable();
  return ++last;
}

}  // namespace

File::File(Kind k, std::shared_ptr<Space> disk, WallTime now)
    : kind(k), modified(now), version_(next_file_version()), allocation_(std::move(disk)) {
  mode = k == Kind::kLink ? 0777 : k == Kind::kDevice ? 0666 : k == Kind::kFolder || k == Kind::kProgram ? 0755 : 0644;
}

// Without recursion, because with chroot a tree can grow deeper than the stack.
File::~File() {
  if (padding_ > 0) disk()->padding -= padding_;
  std::vector<FilePointer> doomed;
  for (auto& [name, entry] : entries_) doomed.push_back(std::move(entry));
  while (!doomed.empty()) {
    const FilePointer file = std::move(doomed.back());
    doomed.pop_back();
    if (file.use_count() != 1) continue;
    for (auto& [name, entry] : file->entries_) doomed.push_back(std::move(entry));
  }
}

bool File::allows(const Credentials& who, Access access) const {
  if (who.can(Capability::kDacOverride)) return access != kExecute || is_folder() || (mode & 0111) != 0;
  const bool is_in_group = who.group == group || std::ranges::count(who.other_groups, group) > 0;
  return (mode >> (who.user == user ? 6 : is_in_group ? 3 : 0) & access) != 0;
}

bool File::set_text(std::string text, WallTime now) {
  if (!allocation_.resize(kEmptyFileBytes + text.size())) return false;
  text_.swap(text);
  if (padding_ > 0) disk()->padding -= std::exchange(padding_, 0);
  return append("", now);
}

bool File::append(std::string_view text, WallTime now) {
  if (!allocation_.resize(kEmptyFileBytes + text_.size() + text.size())) return false;
  text_ += text;
  version_ = next_file_version();
  note_use(disk());
  modified = now;
  changed.notify();
  return true;
}

void File::restore_text(std::string text, WallTime now) {
  set_text("", now);
  allocation_.resize(kEmptyFileBytes + text.size());
  text_ = std::move(text);
  version_ = next_file_version();
  modified = now;
}

void File::pad(std::size_t bytes) {
  padding_ += bytes;
  disk()->padding += bytes;
}

File::Entries& File::entries() {
  if (refresh) note_unrepeatable();
  note_use(disk());
  if (auto once = std::exchange(fill, nullptr)) once(*this);
  if (auto each = std::exchange(refresh, nullptr)) {
    each(*this);
    refresh = std::move(each);
  }
  return entries_;
}

FilePointer File::add(std::string_view path, Kind k, std::string text) {
  File* folder = this;
  FilePointer file;
  auto names = split(path.substr(0, kMaxPathBytes), '/');
  std::erase_if(names, [](std::string_view name) { return name.empty() || name == "."; });
  for (std::size_t i = 0; i < names.size(); ++i) {
    const Kind wanted = i + 1 == names.size() ? k : Kind::kFolder;
    auto& entry = folder->entries()[std::string(names[i])];
    if (!entry || !entry->is_folder() || wanted != Kind::kFolder) {
      entry = std::make_shared<File>(wanted, disk(), modified);
      folder->changed.notify();
    }
    file = entry;
    folder = file.get();
  }
  if (!file) file = std::make_shared<File>(k, disk(), modified);
  file->text_ = std::move(text);
  return file;
}

std::string absolute_path(std::string_view folder, std::string_view path) {
  std::string result(path.starts_with('/') || folder == "/" ? "" : folder);
  for (auto name : split(path.substr(0, 2 * kMaxPathBytes), '/')) {
    if (name == "..") {
      result.resize(result.empty() ? 0 : result.rfind('/'));
    } else if (!name.empty() && name != ".") {
      result.append("/").append(name);
    }
  }
  return result.empty() ? "/" : result;
}

std::string_view base_name(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

bool is_within(std::string_view path, std::string_view folder) {
  return folder == "/" || path == folder || (path.starts_with(folder) && path[folder.size()] == '/');
}

void FileSystem::mount(const std::string& path, FilePointer root, bool is_read_only, bool is_in_memory) {
  mounts_[path] = Mount{std::move(root), is_read_only, is_in_memory};
}

const FileSystem::Mount& FileSystem::mount_of(std::string_view path) const {
  return std::find_if(mounts_.rbegin(), mounts_.rend(), [&](const auto& one) { return is_within(path, one.first); })
      ->second;
}

bool FileSystem::is_in_volume(std::string_view path) const {
  return std::ranges::any_of(mounts_, [&](const auto& one) { return one.first != "/" && is_within(path, one.first); });
}

void FileSystem::change_when_used(std::function<void(FileSystem&)> change) {
  if (is_used_) return change(*this);
  waiting_change_ = std::move(change);
}

// Gives each mount an entry in the tree above it, so that `ls` shows it.
void FileSystem::add_mount_points() {
  make_roots();
  for (auto mount = std::next(mounts_.begin()); mount != mounts_.end(); ++mount) {
    auto above = std::prev(mount);
    while (!is_within(mount->first, above->first)) --above;
    const std::string inner = absolute_path("/", mount->first.substr(above->first.size()));
    const auto hidden = FileSystem(above->second.root).look_up(inner, false);
    if (!hidden || !hidden->file || hidden->path != inner) above->second.root->add(inner, mount->second.root->kind);
  }
}

FileResult<FileSystem::Entry> FileSystem::follow(std::string_view given, bool follows_link, int links,
                                                 const Credentials* who) {
  if (!std::exchange(is_used_, true)) {
    add_mount_points();
    if (const auto change = std::exchange(waiting_change_, nullptr)) change(*this);
  }
  const Mount& root = mounts_.begin()->second;
  const Entry top{nullptr, root.root, std::string(given), root.is_read_only};
  Entry entry = top;
  for (std::size_t at = 1; at < entry.path.size();) {
    ++unpaid_names;
    const std::string_view path = entry.path;
    if (path.size() > kMaxPathBytes) return std::unexpected("File name too long");
    if (!entry.file) return std::unexpected(kNoSuchFile);
    if (!entry.file->is_folder()) return std::unexpected(kNotFolder);
    if (who && !entry.file->allows(*who, File::kExecute)) return std::unexpected(kDenied);
    const std::size_t end = std::min(path.find('/', at), path.size());
    entry.folder = std::exchange(entry.file, nullptr);
    const auto& entries = entry.folder->entries();
    if (auto mount = mounts_.find(path.substr(0, end)); mount != mounts_.end()) {
      entry.file = mount->second.root;
      entry.is_read_only = mount->second.is_read_only;
      has_used_volume |= !entry.is_read_only;
    } else if (auto found = entries.find(path.substr(at, end - at)); found != entries.end()) {
      entry.file = found->second;
    }
    if (!entry.file || entry.file->kind != File::Kind::kLink || (end == path.size() && !follows_link)) {
      at = end + 1;
      continue;
    }
    if (++links > kMaxLinks) return std::unexpected("Too many levels of symbolic links");
    std::string target = absolute_path(path.substr(0, at - 1), entry.file->text() + std::string(path.substr(end)));
    if (const auto other = entry.file->other_root.lock()) return other->follow(target, follows_link, links, who);
    entry = top;
    entry.path = std::move(target);
    at = 1;
  }
  if (entry.file) note_use(entry.file->disk());  // which may be that of a mount
  // What is changed before a directory is filled would count as original (saved_files.hpp).
  if (entry.file && entry.file->fill && entry.file->original != 0) entry.file->entries();
  if (entry.path.starts_with("/dev/")) entry.is_read_only = false;
  return entry;
}

FilePointer FileSystem::find(std::string_view path, bool follows_link) {
  auto entry = look_up(path, follows_link);
  return entry ? entry->file : nullptr;
}

FileResult<FileSystem::Entry> FileSystem::writable(std::string_view path, const Credentials& who) {
  auto entry = look_up_as(who, path);
  if (!entry || (entry->file && entry->file->kind == File::Kind::kDevice)) return entry;
  if (entry->file && entry->file->is_folder()) return std::unexpected(kIsFolder);
  const bool is_pipe = entry->file && entry->file->kind == File::Kind::kFifo;
  if (entry->is_read_only && !is_pipe) return std::unexpected(kReadOnly);
  if (!(entry->file ? entry->file : entry->folder)->allows(who, File::kWrite)) return std::unexpected(kDenied);
  return entry;
}

FileResult<FilePointer> FileSystem::create(std::string_view path, File::Kind kind, const Credentials& who,
                                           WallTime now) {
  if (kind != File::Kind::kRegular) {
    if (const auto present = look_up_as(who, path, false); present && present->file)
      return std::unexpected(kFileExists);
  }
  auto entry = writable(path, who);
  if (!entry) return std::unexpected(entry.error());
  if (kind != File::Kind::kFifo) note_change(*entry);  // its other end would not be in the same view
  if (entry->file) return entry->file;
  File& folder = *entry->folder;
  auto file = std::make_shared<File>(kind, folder.disk(), now);
  if (!file->set_text("", now)) return std::unexpected(kNoSpace);
  file->user = who.user;
  file->group = folder.mode & kInheritsGroup ? folder.group : who.group;
  if (file->is_folder()) file->mode |= folder.mode & kInheritsGroup;
  folder.entries()[std::string(base_name(entry->path))] = file;
  folder.changed.notify();
  return file;
}

FileResult<void> FileSystem::remove(std::string_view path, const Credentials& who) {
  auto entry = look_up_as(who, path, false);
  if (!entry || !entry->file) return std::unexpected(entry ? kNoSuchFile : entry.error());
  if (entry->is_read_only) return std::unexpected(kReadOnly);
  if (std::ranges::any_of(mounts_, [&](const auto& mount) { return is_within(mount.first, entry->path); })) {
    return std::unexpected("Device or resource busy");
  }
  if (!entry->folder->allows(who, File::kWrite)) return std::unexpected(kDenied);
  note_change(*entry);
  entry->folder->entries().erase(std::string(base_name(entry->path)));
  entry->folder->changed.notify();
  return {};
}

}  // namespace kubeloop::kubelet_sim
