// Packs labs into one archive, and reads one that may come from a stranger. Pure: the result of reading is a tree of
// plain files whose paths all lie inside it, so whoever writes that tree to a disk creates no link.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/contents/lab_contents.hpp"
#include "libs/os/archive/tar_format.hpp"

namespace kubeloop::lab {

inline constexpr std::size_t kMaxArchiveBytes = 32U << 20U;  // as a file; lab_contents.hpp has the other limits

// Reads a zip, tar or tar.gz file. A link to a file in the archive becomes a copy. Errors, without the name of the
// archive: 413 beyond a limit, 400 for anything else.
Result<FileTree> read_archive(std::string_view bytes);

// The same tree always gives the same bytes.
std::string write_zip(const FileTree& files);
std::string write_tar_gz(const FileTree& files);

// ---- For the files of this directory.
using archive::ArchiveEntry;

// Keeps to kMaxTreeEntries and kMaxTreeBytes.
Result<std::vector<ArchiveEntry>> read_zip_entries(std::string_view bytes);
std::unexpected<Status> too_many_entries();
std::unexpected<Status> too_many_bytes();

}  // namespace kubeloop::lab
