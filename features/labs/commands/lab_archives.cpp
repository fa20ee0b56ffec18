// `kubeloop lab pack`, and the unpacking of the archives that other commands get in place of folders. An archive is
// unpacked into the state folder under its digest, so that a lab goes on unchanged when the file is moved or replaced.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utime.h>

#include <filesystem>

#include "features/labs/archive/archive.hpp"
#include "features/labs/archive/unpack.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/course.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/run/run.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kArchivePrefix = "archive.";  // with a dot, so that no cluster can have such a name
constexpr std::size_t kArchiveDigestLength = 16;

std::unexpected<Status> error_in_archive(const std::string& path, const Status& error) {
  return failure(error.code(), error.reason(), path + ": " + error.message());
}

bool may_be_archive(const std::string& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored) && fs::path(path).filename() != "index.json";  // of a Killercoda scenario
}

// Returns the folder that has the labs.
Result<std::string> unpack_archive(const std::string& path) {
  const auto bytes = read_user_bytes(path, {.max_bytes = lab::kMaxArchiveBytes, .pipes = Pipes::kRefuse});
  if (!bytes) return bytes;
  const auto files = lab::read_archive(*bytes);
  if (!files) return error_in_archive(path, files.error());
  const fs::path root = fmt::format("{}/{}{}", lab::state_folder(), kArchivePrefix,
                                    crypto::sha256_hex(*bytes).substr(0, kArchiveDigestLength));
  const fs::path top = lab::top_of_archive(root, fs::path(path).filename(), *files);
  const bool is_new = !path_exists(top);
  auto written = lab::write_tree(top, *files);
  if (written && is_new) written = sync_tree(root);  // an attempt needs its lab after a power loss too
  const fs::path folder = written ? lab::folder_with_labs(top) : "";
  std::error_code ignored;
  if (folder.empty() && is_new) fs::remove_all(top, ignored);
  if (!written) return error_in_archive(path, written.error());
  if (folder.empty()) return failure(404, "NotFound", path + ": there is no lab in this archive");
  utime(root.c_str(), nullptr);  // it is in use
  remove_unused_folders(kArchivePrefix, root);
  return folder.string();
}

// `lab start ARCHIVE` means the only lab in it.
Result<void> start_from_archive(LabCommand& command) {
  const auto folder = unpack_archive(command.id);
  if (!folder) return failure(folder.error());
  const lab::Course course = lab::find_course({*folder});
  std::vector<std::string> ids;
  ids.reserve(course.entries.size());
  for (const auto& entry : course.entries) ids.push_back(entry.id);
  if (ids.empty()) return failure(404, "NotFound", command.id + ": its structure.json lists no scenario");
  if (ids.size() > 1) {
    return failure(400, "BadRequest",
                   fmt::format("{0} has several labs; start one with `kubeloop lab start ID --labs {0}`: {1}",
                               command.id, fmt::join(ids, ", ")));
  }
  command.id = ids.front();
  command.labs.push_back(*folder);
  return {};
}

// Each lab under its id, with the tracks.yaml and the structure.json that belong to them.
Result<lab::FileTree> files_to_pack(const LabCommand& command, const std::vector<lab::CourseEntry>& entries) {
  const auto tracks = tracks_for_lab(entries.front().directory);
  if (!tracks) return failure(tracks.error());
  lab::FileTree files;
  const fs::path tracks_file = fs::path(entries.front().directory + "/../tracks.yaml").lexically_normal();
  if (auto text = read_user_bytes(tracks_file, {.pipes = Pipes::kRefuse}))
    files["tracks.yaml"].bytes = std::move(*text);
  if (std::ranges::any_of(entries, &lab::CourseEntry::position)) {
    nlohmann::json structure;
    for (const auto& entry : entries) structure["items"].push_back({{"path", entry.id}, {"title", entry.title}});
    files["structure.json"].bytes = structure.dump(2) + "\n";
  }
  std::size_t bytes = 0;
  for (const auto& entry : entries) {
    const auto read = lab::load_lab(entry.directory, 1, &*tracks);
    auto contents = read ? lab::read_lab_contents(entry.directory) : failure(read.error());
    if (!contents) return contents;
    files.emplace(entry.id + "/", lab::WorkFile());
    for (auto& [path, file] : *contents) {
      bytes += file.bytes.size();
      files.emplace(concatenated({entry.id, "/", path}), std::move(file));
    }
    if (files.size() > lab::kMaxTreeEntries) return error_in_archive(command.archive, lab::too_many_entries().error());
    if (bytes > lab::kMaxTreeBytes) return error_in_archive(command.archive, lab::too_many_bytes().error());
  }
  return files;
}

}  // namespace

Result<LabCommand> with_archives_unpacked(LabCommand command, std::string_view verb) {
  std::vector<std::string*> paths;
  if (verb == "lint") paths.push_back(&command.folder);
  for (auto& path : command.labs) paths.push_back(&path);
  for (std::string* path : paths) {
    if (!may_be_archive(*path)) continue;
    auto folder = unpack_archive(*path);
    if (!folder) return failure(folder.error());
    *path = std::move(*folder);
  }
  if (verb == "start" && !lab::check_lab_id(command.id) && may_be_archive(command.id)) {
    if (auto chosen = start_from_archive(command); !chosen) return failure(chosen.error());
  }
  return command;
}

awaitable<Result<int>> lab_pack(LabCall& call) {
  const LabCommand& command = call.command;
  const std::string name = to_lower(command.archive);
  if (!name.ends_with(".zip") && !name.ends_with(".tar.gz") && !name.ends_with(".tgz"))
    co_return failure(400, "BadRequest", "the name of the archive must end in .zip, .tar.gz or .tgz");
  if (const auto checked = check_result_file(command.archive, ResultKind::kLabArchive); !checked)
    co_return failure(checked.error());
  const lab::Course course = lab::find_course({lab::directory_of_lab(command.folder)});
  for (const auto& warning : course.warnings) call.terminal.line("warning: " + warning);
  const auto& labs = course.entries;
  if (labs.empty())
    co_return failure(404, "NotFound", command.folder + ": there is no lab.yaml in it or in its subdirectories");
  const auto files = files_to_pack(command, labs);
  if (!files) co_return failure(files.error());
  const std::string bytes = name.ends_with(".zip") ? lab::write_zip(*files) : lab::write_tar_gz(*files);
  // What learners could not open is not written.
  if (const auto read = lab::read_archive(bytes); !read) co_return error_in_archive(command.archive, read.error());
  if (auto written = write_result_file(command.archive, ResultKind::kLabArchive, bytes); !written)
    co_return failure(written.error());
  print_text(fmt::format("{0} has {1} lab{2}, with solutions. Learners use it with: kubeloop lab list --labs {0}\n",
                         shell_word(command.archive), labs.size(), labs.size() == 1 ? "" : "s"));
  co_return 0;
}

}  // namespace kubeloop::cli
