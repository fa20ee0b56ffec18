// Compares two lists of files, and writes the difference as the OCI's layers have it.
#include "features/toolbox/docker/layers.hpp"

#include <fmt/format.h>

#include "libs/os/archive/tar_header.hpp"

namespace kubeloop::kubelet_sim::docker {

FileList list_files(const Engine& engine, File& top, bool is_system) {
  FileList files;
  for (std::vector<std::pair<std::string, File*>> folders = {{"", &top}}; !folders.empty();) {
    const auto [above, folder] = std::move(folders.back());
    folders.pop_back();
    for (const auto& [name, file] : folder->entries()) {
      const std::string path = above + "/" + name;
      if (is_system && (path == "/dev" || path == "/proc" || path == "/sys")) continue;
      if (path.size() > kMaxPathBytes) engine.give_up("File name too long");
      if (file->kind == File::Kind::kDevice) continue;
      files[path] = {file, {static_cast<std::int64_t>(file->version()), file->mode, file->user, file->group}};
      if (file->is_folder()) folders.emplace_back(path, file.get());
    }
  }
  engine.shell.process().work(kCommandCost * std::ssize(files));
  return files;
}

std::string pack_changes(const Engine& engine, const FileList& before, const FileList& after) {
  std::string bytes;
  for (const auto& [path, listed] : before) {
    const std::string above = path.substr(0, path.rfind('/'));
    const bool has_parent = above.empty() || (after.contains(above) && after.at(above).file->is_folder());
    if (has_parent && !after.contains(path))
      bytes += tar_entry_bytes({fmt::format("{}/{}{}", above, kWhiteout, base_name(path)).substr(1)}, "");
  }
  for (const auto& [path, listed] : after) {
    if (before.contains(path) && before.at(path).state == listed.state) continue;
    const File& file = *listed.file;
    TarHeader header{path.substr(1), TarHeader::kPlain, file.mode, file.user, file.group, file.modified};
    std::string data = file.kind == File::Kind::kProgram ? std::string(kProgramMark) + file.text() : file.text();
    if (file.is_folder()) header.type = TarHeader::kFolder;
    if (file.kind == File::Kind::kFifo) header.type = TarHeader::kFifo;
    if (file.kind == File::Kind::kLink) {
      header.type = TarHeader::kLink;
      header.target.swap(data);
    }
    bytes += tar_entry_bytes(header, data);
    check_image_size(engine, bytes.size());
  }
  return bytes;
}

void check_image_size(const Engine& engine, std::size_t bytes) {
  if (bytes > kMaxImageBytes)
    engine.give_up(fmt::format("the files of a simulated image may have at most {} MiB", kMaxImageBytes >> 20));
}

}  // namespace kubeloop::kubelet_sim::docker
