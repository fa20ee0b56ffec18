// Puts the checked files of an archive (archive.hpp) into a folder.
#pragma once
#include <filesystem>
#include <string>

#include "features/labs/contents/lab_contents.hpp"

namespace kubeloop::lab {

// Where the files belong, below `root`. If those of a lab lie at the top, the `name` of the archive is its id.
std::filesystem::path top_of_archive(const std::filesystem::path& root, const std::string& name, const FileTree& files);
// Writes the files that are missing or differ, so it also completes what an interruption has left.
Result<void> write_tree(const std::filesystem::path& root, const FileTree& files);
// An archive may have its labs below a folder or two, as GitHub's have. Empty if there is no lab.
std::filesystem::path folder_with_labs(std::filesystem::path folder);

}  // namespace kubeloop::lab
