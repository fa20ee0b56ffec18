// Writes the files of an archive, and looks for its labs.
#include "features/labs/archive/unpack.hpp"

#include "features/labs/course.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::lab {

namespace fs = std::filesystem;

fs::path top_of_archive(const fs::path& root, const std::string& name, const FileTree& files) {
  const bool is_one_lab = files.contains("lab.yaml") || files.contains("index.json");
  // A browser calls a second download "web (1).zip" or "web(1).zip".
  std::string_view stem = std::string_view(name).substr(0, name.find('.'));
  const std::size_t open = stem.rfind('(');
  if (open != stem.npos && stem.ends_with(')') && parse_number<int>(stem.substr(open + 1, stem.size() - open - 2)))
    stem = trim(stem.substr(0, open));
  return root / (is_one_lab ? id_of_name(std::string(stem)) : "labs");
}

Result<void> write_tree(const fs::path& root, const FileTree& files) {
  std::error_code error;
  fs::create_directories(root, error);
  for (auto entry = files.begin(); !error && entry != files.end(); ++entry) {
    const auto& [name, file] = *entry;
    if (name.ends_with('/')) {
      fs::create_directories(root / name, error);
    } else if (read_file(root / name) != file.bytes) {
      auto written = write_file(root / name, file.bytes, file.is_executable ? 0700 : 0600, Durability::kNone);
      if (!written) return written;
    }
  }
  if (error) return failure(500, "InternalError", root.string() + ": " + error.message());
  return {};
}

fs::path folder_with_labs(fs::path folder) {
  while (lab_folders(folder).empty()) {
    std::vector<fs::path> inner;
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(folder, ignored)) {
      if (entry.is_directory(ignored) && !entry.path().filename().string().starts_with('.'))
        inner.push_back(entry.path());
    }
    if (inner.size() != 1) return "";
    folder = inner.front();
  }
  return folder;
}

}  // namespace kubeloop::lab
