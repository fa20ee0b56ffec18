// How commands find, read and change the files of their container, and which files are assumed to exist in an image
// whose content is not known.
#include <fmt/format.h>

#include <algorithm>

#include "libs/os/images/contents.hpp"
#include "libs/os/kernel/confinement.hpp"
#include "libs/os/kernel/proc_files.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxKnownPaths = 1000;

void remember_path(Container& container, const std::string& path) {
  if (container.known_paths.size() < kMaxKnownPaths) container.known_paths.insert(path);
}

// Whether the container's profiles allow it.
FileResult<void> check_creation(Shell& shell, const std::string& path, File::Kind kind) {
  if (!shell.container().confinement) return {};
  std::string_view call;
  if (kind == File::Kind::kFolder) call = "mkdir";
  if (kind == File::Kind::kFifo) call = "mknodat";
  if (kind == File::Kind::kLink) call = shell.has_busybox() ? "symlink" : "symlinkat";
  if (const auto made = call.empty() ? FileResult<void>() : check_system_call(shell.process(), call); !made)
    return made;
  return check_file_access(shell.process(), path, 'w', kind == File::Kind::kFolder);
}

FileResult<void> check_removal(Shell& shell, const std::string& path, std::string_view program) {
  const auto file = shell.container().confinement ? shell.find_file(path, false) : nullptr;
  if (!file) return {};
  std::string_view call = file->is_folder() ? "rmdir" : "unlink";
  if (!shell.has_busybox() && program != "rmdir") call = "unlinkat";
  if (const auto made = program == "mv" ? FileResult<void>() : check_system_call(shell.process(), call); !made)
    return made;
  return check_file_access(shell.process(), path, 'w', false, false);
}

}  // namespace

FilePointer Shell::find_file(std::string_view path, bool follows_link) const {
  process_->work(kCommandCost / 5 + kScanCost * std::ssize(path));
  if (path.empty()) return nullptr;
  const auto entry = process_->files->look_up_as(container().credentials, absolute(path), follows_link);
  return entry ? entry->file : nullptr;
}

std::string_view Shell::why_missing(std::string_view path) const {
  FileSystem& files = *process_->files;
  const auto unpaid = files.unpaid_names;  // find_file() has paid for this path
  const auto entry = files.look_up_as(container().credentials, absolute(path));
  files.unpaid_names = unpaid;
  return !entry && entry.error() == kDenied ? kDenied : kNoSuchFile;
}

bool Shell::is_assumed(std::string_view given) const {
  const std::string path = absolute(given);
  if (given.empty() || path.size() > kMaxPathBytes || find_file(path) || why_missing(path) == kDenied) return false;
  // Only the kubelet puts a token there, whatever the image is.
  if (is_within(path, "/var/run/secrets/kubernetes.io") || is_within(path, "/run/secrets/kubernetes.io")) return false;
  doubt_absence(*process_, path);
  for (std::string_view above = path; !above.empty(); above = above.substr(0, above.rfind('/'))) {
    if (container().known_paths.contains(above) || process_->files->mounts().contains(above)) return false;
  }
  if (!container().runs_unknown_program && !is_assumed_proc_file(path) && !may_contain(container().image, path))
    return false;
  assume(*process_, path + " is assumed to exist");
  return true;
}

bool Shell::has_folder(std::string_view path) const {
  const auto file = find_file(path);
  return file && file->is_folder();
}

bool Shell::is_text_known(std::string_view path) const {
  const auto file = find_file(path);
  return file && file->kind != File::Kind::kProgram;
}

bool Shell::is_executable(std::string_view path) const {
  const auto file = find_file(path);
  return file ? file->allows(container().credentials, File::kExecute) : is_assumed(path);
}

Words Shell::names_in(std::string_view folder) const {
  Words names;
  if (const auto file = find_file(folder); file && file->allows(container().credentials, File::kRead)) {
    for (const auto& [name, entry] : file->entries()) names.push_back(name);
  }
  process_->work(kCommandCost * std::ssize(names) / 10);
  return names;
}

// A folder that is only assumed becomes real when somebody puts a file into it.
void Shell::make_assumed_parent(const std::string& path) {
  const std::string parent = path.substr(0, path.rfind('/'));
  if (!is_assumed(parent)) return;
  make_assumed_parent(parent);
  auto folder = process_->files->create(parent, File::Kind::kFolder, Credentials(), process_->wall());
  if (folder) (*folder)->user = container().credentials.user;
}

FileResult<StreamPointer> Shell::open(std::string_view path, Process::Open how) {
  if (path.empty()) return std::unexpected(kNoSuchFile);
  if (how != Process::Open::kRead && !find_file(path)) std::ignore = create(path, File::Kind::kRegular);
  auto stream = process_->open(absolute(path), how);
  if (stream || how != Process::Open::kRead || !is_assumed(path)) return stream;
  Pipe unknown;
  unknown.writer->mark_unknown();
  return unknown.reader;
}

std::string Shell::text_of_file(std::string_view path) {
  const auto stream = open(path);
  return stream ? read_all(**stream) : "";
}

bool Shell::write_file(std::string_view path, std::string_view text, Process::Open how) {
  const auto stream = open(path, how);
  if (stream) return write(**stream, text), true;
  fail(fmt::format("{}: {} create '{}': {}", name_, has_busybox() ? "can't" : "cannot", path, stream.error()));
  return false;
}

FileResult<FilePointer> Shell::create(std::string_view given, File::Kind kind) {
  const std::string path = absolute(given);
  if (const auto allowed = check_creation(*this, path, kind); !allowed) return std::unexpected(allowed.error());
  const Guess guess = process_->guess;
  make_assumed_parent(path);
  const bool is_masked = kind != File::Kind::kLink && !find_file(path);
  auto file = process_->files->create(path, kind, container().credentials, process_->stamp());
  // Only a missing directory can be the fault of a guess.
  if (file || file.error() != kNoSuchFile || process_->files->mount_of(path).is_read_only) process_->guess = guess;
  if (file && is_masked) (*file)->mode = ((*file)->mode | 0666) & ~scope_.umask;
  if (file && kind == File::Kind::kFolder) remember_path(container(), path);
  return file;
}

FileResult<void> Shell::make_folders(std::string_view given) {
  const std::string path = absolute(given) + "/";
  const Guess guess = process_->guess;
  for (auto end = path.find('/', 1); end != std::string::npos; end = path.find('/', end + 1)) {
    const std::string folder = path.substr(0, end);
    if (has_folder(folder) || (end + 1 < path.size() && is_assumed(folder))) continue;
    process_->guess = guess;
    if (auto made = create(folder, File::Kind::kFolder); !made) return std::unexpected(made.error());
  }
  return {};
}

FileResult<void> Shell::remove_file(std::string_view given) {
  const std::string path = absolute(given);
  if (const auto allowed = check_removal(*this, path, name_); !allowed) return allowed;
  const bool is_only_assumed = !find_file(path, false) && is_assumed(path);
  remember_path(container(), path);
  return is_only_assumed ? FileResult<void>() : process_->files->remove(path, container().credentials);
}

}  // namespace kubeloop::kubelet_sim
