// All files of a lab as they are written, and their digest, by which a teacher recognises the lab in a result.
#pragma once
#include <map>
#include <string>

#include "features/labs/lab.hpp"

namespace kubeloop::lab {

// By relative path. That of a folder ends in "/".
using FileTree = std::map<std::string, WorkFile>;

// These hold for one lab, and for all labs of an archive together.
inline constexpr std::size_t kMaxTreeEntries = 10'000;
inline constexpr std::size_t kMaxTreeBytes = 64U << 20U;
inline constexpr std::size_t kMaxTreePathBytes = 1024;

// Follows links, and leaves out what editors and file managers leave behind. 400 for a link that leads out of the
// folder, 413 beyond the limits, 404 for a file that cannot be read.
Result<FileTree> read_lab_contents(const std::string& folder);

// "sha256:...". It covers the paths and contents of the files. It ignores what changes when a lab is copied: folders
// without files, modes, and the encoding, line ends and final newlines of text. It also ignores the files in
// solutions/ that `lab lint` reads. Results keep digests, so this definition must not change. Pure.
std::string digest_of(const FileTree& files);
// "" when the lab cannot be read.
std::string digest_of_lab(const std::string& folder);

}  // namespace kubeloop::lab
