// Recognises the format of an archive, and turns its entries into a tree that is safe to write.
#include "features/labs/archive/archive.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/os/archive/gzip.hpp"

namespace kubeloop::lab {
namespace {

using EntryKind = ArchiveEntry::Kind;

std::unexpected<Status> bad_entry(const std::string& path, std::string_view why) {
  return failure(400, "BadRequest", fmt::format("the entry \"{}\" {}", path.substr(0, kMaxTreePathBytes), why));
}

Result<std::vector<ArchiveEntry>> tar_entries_of(std::string_view bytes) {
  auto entries = archive::read_tar_entries(bytes, kMaxTreeEntries);
  if (!entries && entries.error().code() == 413) return too_many_entries();
  return entries;
}

Result<std::vector<ArchiveEntry>> entries_of(std::string_view bytes) {
  if (archive::is_tar(bytes)) return tar_entries_of(bytes);
  if (bytes.starts_with("PK")) return read_zip_entries(bytes);
  if (bytes.starts_with("\x1f\x8b")) {
    const auto tar = archive::gunzip(bytes, kMaxTreeBytes);
    if (!tar && tar.error().code() == 413) return too_many_bytes();
    if (!tar) return failure(tar.error());
    if (archive::is_tar(*tar)) return tar_entries_of(*tar);
  }
  return failure(400, "BadRequest", "this is neither a directory of labs nor a zip, tar or tar.gz archive");
}

// Without "." and empty parts. "" for the top folder, and for clutter such as .git.
Result<std::string> checked_path(const std::string& path) {
  if (path.size() > kMaxTreePathBytes)
    return bad_entry(path, fmt::format("has a path of more than {} bytes", kMaxTreePathBytes));
  auto parts = split(path, '/');
  const bool is_absolute = path.starts_with('/') || (path.size() > 2 && path.substr(1, 2) == ":/");
  if (is_absolute || path.contains('\0') || std::ranges::count(parts, "..") > 0)
    return bad_entry(path, "has an absolute path, or one with \"..\"");
  std::erase_if(parts, [](std::string_view part) { return part.empty() || part == "."; });
  if (std::ranges::any_of(parts, is_folder_clutter)) return "";
  return fmt::format("{}", fmt::join(parts, "/"));
}

class TreeBuilder {
 public:
  // Also adds the folders above `path`, since archives need not list them.
  Result<void> add(const std::string& path, WorkFile file) {
    for (auto slash = path.find('/'); slash != std::string::npos; slash = path.find('/', slash + 1)) {
      if (files.contains(path.substr(0, slash))) return bad_entry(path, "lies below a file");
      files.emplace(path.substr(0, slash + 1), WorkFile());
    }
    if (files.size() >= kMaxTreeEntries) return too_many_entries();
    if (path.ends_with('/')) return {};
    if (files.contains(path) || files.contains(path + "/")) return bad_entry(path, "occurs twice");
    if (file.bytes.size() > kMaxUserFileBytes)
      return bad_entry(path, fmt::format("has more than {} MiB", kMaxUserFileBytes >> 20U));
    bytes_ += file.bytes.size();
    if (bytes_ > kMaxTreeBytes) return too_many_bytes();
    files.emplace(path, std::move(file));
    return {};
  }

  Result<void> add_copy(const ArchiveEntry& link) {
    std::filesystem::path target = link.bytes.substr(0, kMaxTreePathBytes + 1);
    if (link.kind == EntryKind::kSymbolicLink) target = std::filesystem::path(link.path).parent_path() / target;
    const auto found = files.find(target.lexically_normal());
    if (found == files.end() || found->first.ends_with('/'))
      return bad_entry(link.path, "is a link that does not lead to a file in the archive");
    return add(link.path, found->second);
  }

  FileTree files;

 private:
  std::size_t bytes_ = 0;
};

}  // namespace

std::unexpected<Status> too_many_entries() {
  return failure(413, "RequestEntityTooLarge",
                 fmt::format("it has more than {} files and directories", kMaxTreeEntries));
}

std::unexpected<Status> too_many_bytes() {
  return failure(413, "RequestEntityTooLarge", fmt::format("unpacked, it has more than {} MiB", kMaxTreeBytes >> 20U));
}

Result<FileTree> read_archive(std::string_view bytes) {
  if (bytes.size() > kMaxArchiveBytes)
    return failure(413, "RequestEntityTooLarge", fmt::format("it has more than {} MiB", kMaxArchiveBytes >> 20U));
  auto entries = entries_of(bytes);
  if (!entries) return failure(entries.error());
  // Links come last, since they may precede their targets.
  std::ranges::stable_partition(*entries, [](const ArchiveEntry& entry) {
    return entry.kind != EntryKind::kSymbolicLink && entry.kind != EntryKind::kHardLink;
  });
  TreeBuilder tree;
  for (auto& entry : *entries) {
    auto path = checked_path(entry.path);
    if (!path) return failure(path.error());
    if (path->empty()) continue;
    entry.path = std::move(*path);
    if (entry.kind == EntryKind::kSpecial) return bad_entry(entry.path, "is neither a regular file nor a directory");
    Result<void> added;
    if (entry.kind == EntryKind::kFolder) {
      added = tree.add(entry.path + "/", WorkFile());
    } else if (entry.kind == EntryKind::kFile) {
      added = tree.add(entry.path, {std::move(entry.bytes), entry.is_executable});
    } else {
      added = tree.add_copy(entry);
    }
    if (!added) return failure(added.error());
  }
  return std::move(tree.files);
}

std::string write_tar_gz(const FileTree& files) {
  std::vector<ArchiveEntry> entries;
  for (const auto& [path, file] : files)
    entries.push_back(
        {path.ends_with('/') ? EntryKind::kFolder : EntryKind::kFile, path, file.bytes, file.is_executable});
  return archive::gzip(archive::write_tar(entries));
}

}  // namespace kubeloop::lab
