// Copies the directory of an attempt in both directions, so that an interruption never leaves half of a task in use.
#include "features/labs/commands/exam-machine/stored_tasks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "clusters/launcher/cluster_up.hpp"
#include "features/labs/commands/exam-machine/exam_machine.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/own_files.hpp"
#include "kubeloop/built_in_files.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

namespace fs = std::filesystem;
using TaskParts = std::vector<std::pair<fs::path, fs::path>>;  // what to copy, and where to

std::vector<fs::path> entries_in_task(const fs::path& path) {
  std::vector<fs::path> entries;
  std::error_code error;
  if (!fs::is_directory(fs::symlink_status(path, error))) return entries;
  for (const auto& entry : fs::directory_iterator(path, error)) entries.push_back(entry.path());
  return entries;
}

std::uintmax_t bytes_in_task(const fs::path& path) {
  std::error_code error;
  std::uintmax_t bytes = fs::is_regular_file(fs::symlink_status(path, error)) ? fs::file_size(path, error) : 0;
  if (error) return 0;
  for (const fs::path& entry : entries_in_task(path)) bytes += bytes_in_task(entry);
  return bytes;
}

// Follows no link, and leaves out pipes and sockets. Files keep their times, which decide which kubeconfig is newer.
Result<void> copy_task_part(const fs::path& from, const fs::path& to) {
  std::error_code error, missing;
  const auto status = fs::symlink_status(from, missing);
  if (fs::is_symlink(status)) fs::copy_symlink(from, to, error);
  if (fs::is_directory(status)) fs::create_directory(to, from, error);
  if (fs::is_regular_file(status) && fs::copy_file(from, to, fs::copy_options::overwrite_existing, error))
    fs::last_write_time(to, fs::last_write_time(from, missing), error);
  if (error) return failure(500, "InternalError", to.string() + ": " + error.message());
  for (const fs::path& entry : entries_in_task(from)) {
    if (auto copied = copy_task_part(entry, to / entry.filename()); !copied) return copied;
  }
  return {};
}

// Without the two files that say whether it is an attempt, and whether that has begun.
TaskParts parts_of_task(const fs::path& from, const fs::path& to) {
  TaskParts parts;
  for (const fs::path& entry : entries_in_task(from)) {
    const std::string name = entry.filename();
    if (name != "attempt.json" && name != "kubeconfig" && name != "lock" && name != lab::kKeptDirectory)
      parts.emplace_back(entry, to / name);
  }
  return parts;
}

Result<void> write_task_copy(const lab::Attempt& target, const TaskParts& parts, const fs::path& kubeconfig) {
  auto done = target.directory.create();
  if (done) done = target.save();
  for (const auto& [from, to] : parts) {
    if (done) done = copy_task_part(from, to);
  }
  if (done) done = sync_tree(target.directory.path());
  if (done) done = copy_task_part(kubeconfig, target.kubeconfig());
  return done && path_exists(kubeconfig) ? sync_path(target.kubeconfig()) : done;
}

// The end of the exam has left the learner's files in the working directory. Those that will come back go.
void remove_files_of_task(const fs::path& work, const fs::path& stored) {
  std::error_code ignored;
  for (const fs::path& entry : entries_in_task(work)) {
    const fs::path twin = stored / entry.filename();
    remove_files_of_task(entry, twin);
    const auto is_file = [&](const fs::path& path) { return fs::is_regular_file(fs::symlink_status(path, ignored)); };
    if (!is_file(entry) || !is_file(twin) || fs::file_size(entry, ignored) != fs::file_size(twin, ignored)) continue;
    if (const auto text = read_file(entry); text && read_file(twin) == *text) fs::remove(entry, ignored);
  }
}

// An upgrade removes the unpacked labs of the earlier version. The same lab of this one serves as well.
Result<std::string> lab_of_stored_task(const std::string& folder, const lab::TaskResult& task) {
  if (auto unpacked = unpack_built_in("labs"); !unpacked) return failure(unpacked.error());
  if (path_exists(folder)) return folder;
  std::string own = own_labs_folder() + "/" + task.id;
  if (lab::check_lab_id(task.id) && path_exists(own) && lab::digest_of_lab(own) == task.digest) return own;
  return failure(404, "NotFound", "the lab of this task is no longer in " + folder);
}

}  // namespace

awaitable<Result<void>> store_task(lab::Host host, lab::Attempt attempt, std::string directory) {
  const std::string name = attempt.directory.name();
  const std::string place = directory + "/" + name;
  lab::Attempt draft = attempt;
  draft.directory = simulator::ClusterDirectory::at(name, place + ".unfinished");
  std::error_code error;
  for (const std::string& path : {place, draft.directory.path()}) fs::remove_all(path, error);
  TaskParts parts;
  fs::path kubeconfig;
  if (attempt.has_begun()) {
    const auto record = attempt.directory.read();
    if (!record) co_return failure(record.error());
    co_await simulator::stop_daemons(host.env, *record);
    parts = parts_of_task(attempt.directory.path(), draft.directory.path());
    parts.emplace_back(home_of_exam_machine(), draft.directory.file(kReopenedHome));
    kubeconfig = attempt.kubeconfig();
  }
  std::uintmax_t bytes = bytes_in_task(directory);
  for (const auto& [from, to] : parts) bytes += bytes_in_task(from);
  if (bytes > kMaxStoredTaskMiB << 20U)
    co_return failure(413, "RequestEntityTooLarge", fmt::format("the tasks need more than {} MiB", kMaxStoredTaskMiB));
  auto stored = write_task_copy(draft, parts, kubeconfig);
  if (stored) stored = rename_durably(draft.directory.path(), place);
  if (!stored) fs::remove_all(draft.directory.path(), error);
  co_return stored;
}

awaitable<Result<lab::Attempt>> restore_task(lab::Host host, simulator::ClusterDirectory stored, lab::TaskResult task,
                                             std::int64_t review) {
  const std::string& cluster = stored.name();
  if (auto present = lab::load_attempt(cluster); present && present->is_reopened() && present->has_begun()) {
    if (present->progress.review == review) co_return present;
    co_return failure(409, "Conflict",
                      "the task with that number of another exam is reopened; `kubeloop lab stop` ends it");
  }
  if (!path_exists(stored.path())) {
    co_return failure(404, "NotFound",
                      fmt::format("only the tasks of the last {} exams are stored, and this one is not; `kubeloop lab "
                                  "start {}` starts its lab anew",
                                  kExamsWithStoredTasks, task.id));
  }
  auto progress = lab::load_progress(stored);
  const auto folder = progress ? lab_of_stored_task(progress->folder, task) : failure(progress.error());
  auto attempt = folder ? lab::plan_attempt(cluster, *folder, progress->seed) : failure(folder.error());
  if (!attempt) co_return attempt;
  if (!attempt->lab.is_release_fixed) attempt->lab.release = progress->release;
  progress->folder = attempt->progress.folder;
  progress->review = review;
  attempt->progress = std::move(*progress);
  auto done = co_await lab::end_attempt(host, cluster);  // what an interruption has left
  if (done) done = attempt->directory.create();
  const auto lock = done ? simulator::DirectoryLock::acquire(attempt->directory) : failure(done.error());
  if (!lock) co_return failure(lock.error());
  remove_files_of_task(attempt->work_folder(), stored.file(lab::kWorkDirectory));
  done = lab::set_own_files_aside(*attempt);
  const TaskParts parts = parts_of_task(stored.path(), attempt->directory.path());
  if (done) done = write_task_copy(*attempt, parts, stored.file("kubeconfig"));
  if (!done) co_return failure(done.error());
  co_return attempt;
}

}  // namespace kubeloop::cli
