// Walks the folder of a lab within limits, and hashes its files.
#include "features/labs/contents/lab_contents.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "features/labs/contents/confinement.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

// Hidden files and backups count further down, since files/ and nodes/ may have a .bashrc or a config.bak on purpose.
bool is_litter(const std::string& name, bool is_at_top) {
  const bool is_autosave = name.starts_with('#') && name.ends_with('#');
  const bool is_swap = name.starts_with('.') && (name.ends_with(".swo") || name.ends_with("-swp"));
  const bool is_backup = name.ends_with(".bak") || name.ends_with(".orig") || name.ends_with(".save");
  return is_folder_clutter(name) || is_autosave || is_swap || (is_at_top && (name.starts_with('.') || is_backup));
}

// Only `lab lint` reads these, so a teacher may add some after handing the lab out.
bool is_only_for_lint(const std::string& path) {
  const bool is_trial = path.starts_with("solutions/right-") || path.starts_with("solutions/wrong-");
  return (is_trial && path.ends_with(".sh")) || path == "solutions/mutants.yaml";
}

}  // namespace

Result<FileTree> read_lab_contents(const std::string& folder) {
  if (const auto links = find_outward_links(folder); !links.empty()) return failure(400, "BadRequest", links.front());
  FileTree files;
  std::size_t bytes = 0;
  std::error_code error, ignored;
  fs::recursive_directory_iterator entry(folder, fs::directory_options::follow_directory_symlink, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    if (is_litter(entry->path().filename(), entry.depth() == 0)) {
      entry.disable_recursion_pending();
      continue;
    }
    const std::string path = entry->path().lexically_relative(folder);
    if (entry->is_directory(ignored)) {
      files.emplace(path + "/", WorkFile());
    } else {
      auto read = read_user_bytes(entry->path(), {.pipes = Pipes::kRefuse});
      if (!read) return failure(read.error());
      bytes += read->size();
      const bool has_x_bit = (entry->status(ignored).permissions() & fs::perms::owner_exec) != fs::perms::none;
      files.emplace(path, WorkFile{.bytes = std::move(*read), .is_executable = has_x_bit});
    }
    if (files.size() > kMaxTreeEntries || bytes > kMaxTreeBytes || path.size() > kMaxTreePathBytes) {
      return failure(413, "RequestEntityTooLarge",
                     fmt::format("{}: a lab has at most {} files and directories, {} MiB, and paths of {} bytes",
                                 folder, kMaxTreeEntries, kMaxTreeBytes >> 20U, kMaxTreePathBytes));
    }
  }
  if (error) return failure(404, "NotFound", folder + ": " + error.message());
  return files;
}

std::string digest_of(const FileTree& files) {
  std::string listing;
  for (const auto& [path, file] : files) {
    if (path.ends_with('/') || is_only_for_lint(path)) continue;
    auto text = decode_user_text(file.bytes, path);
    if (text) text->erase(text->find_last_not_of('\n') + 1);
    listing += concatenated({crypto::sha256_hex(text ? *text : file.bytes), path});
    listing += '\0';
  }
  return "sha256:" + crypto::sha256_hex(listing);
}

std::string digest_of_lab(const std::string& folder) {
  const auto files = read_lab_contents(folder);
  return files ? digest_of(*files) : "";
}

}  // namespace kubeloop::lab
