// Recognises the format of an archive, and turns its entries into a tree that is safe to write.
#include "lab-runner/archive/archive.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <zlib.h>

#include <algorithm>
#include <filesystem>

#include "clusters/import/inflate.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::lab {
namespace {

using EntryKind = ArchiveEntry::Kind;

std::unexpected<Status> bad_entry(const std::string& path, std::string_view why) {
  return failure(400, "BadRequest", fmt::format("the entry \"{}\" {}", path.substr(0, kMaxTreePathBytes), why));
}

Result<std::vector<ArchiveEntry>> entries_of(std::string_view bytes) {
  if (is_tar(bytes)) return read_tar_entries(bytes);
  if (bytes.starts_with("PK")) return read_zip_entries(bytes);
  if (bytes.starts_with("\x1f\x8b")) {
    const auto tar = simulator::inflate_bytes(bytes, simulator::Framing::kGzip, kMaxTreeBytes);
    if (!tar && tar.error().code() == 413) return too_many_bytes();
    if (!tar) return failure(tar.error());
    if (is_tar(*tar)) return read_tar_entries(*tar);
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
    std::filesystem::path target = link.file.bytes.substr(0, kMaxTreePathBytes + 1);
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
      added = tree.add(entry.path, std::move(entry.file));
    } else {
      added = tree.add_copy(entry);
    }
    if (!added) return failure(added.error());
  }
  return std::move(tree.files);
}

std::string deflate_bytes(std::string_view bytes, bool is_gzip) {
  constexpr int kMemoryLevel = 8;  // zlib's default
  z_stream stream{};
  deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, is_gzip ? 16 + MAX_WBITS : -MAX_WBITS, kMemoryLevel,
               Z_DEFAULT_STRATEGY);
  std::string packed(deflateBound(&stream, bytes.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int state = deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  must_hold(state == Z_STREAM_END, "deflateBound() leaves room for all of the data");
  return packed;
}

}  // namespace kubeloop::lab
