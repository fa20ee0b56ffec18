// The watcher of a cluster's owner, and the file that names both.
#include "kubeloop/cluster/owner.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <functional>
#include <sstream>
#include <string>
#include <tuple>
#include <utility>

#include "clusters/launcher/cluster_up.hpp"
#include "kubeloop/command_runtime.hpp"
#include "libs/base/host_pipe.hpp"
#include "libs/base/process_lookup.hpp"

namespace kubeloop::cli {
namespace {

using simulator::ClusterRecord;

constexpr const char* kOwnerFile = "owner";  // ClusterDirectory::remove() removes it
constexpr Duration kOwnerPoll = std::chrono::milliseconds(100);
constexpr int kDeletionAttempts = 600;  // another command may hold the cluster's lock for a while
constexpr int kLockedExitCode = 7;

struct OwnerWatch {
  simulator::ClusterDirectory directory;
  ProcessId owner;
  ProcessId starter;  // the `up` that creates the cluster
};

// The file ends with the directory that it was written in, so that a copy of the cluster has no owner.
std::optional<Ownership> read_owner(const simulator::ClusterDirectory& directory) {
  std::istringstream words(read_file(directory.file(kOwnerFile)).value_or(""));
  Ownership read;
  words >> read.owner.pid >> read.owner.start_time >> read.watcher.pid >> read.watcher.start_time;
  if (!words) return std::nullopt;
  std::string written_in;
  std::getline(words >> std::ws, written_in, '\0');
  std::error_code missing;
  const bool is_copy = !written_in.empty() && !std::filesystem::equivalent(written_in, directory.path(), missing);
  return is_copy ? std::nullopt : std::optional(read);
}

bool has_process_ended(const ProcessId& process) {
  return state_of(process) == ProcessState::kGone;
}

bool is_watched_by_us(const simulator::ClusterDirectory& directory) {
  const auto ownership = read_owner(directory);
  return ownership && ownership->watcher == find_process(getpid());
}

// Stops the daemons when the owner has ended, and returns then, or when nothing is left to delete.
awaitable<int> wait_for_owner(const OwnerWatch* watch, ClusterRecord* record, const Env& env,
                              boost::asio::io_context&) {
  for (;;) {
    const bool is_starting = !has_process_ended(watch->starter);
    const bool is_orphaned = has_process_ended(watch->owner);
    const bool is_ours = is_watched_by_us(watch->directory);
    if (is_ours) *record = watch->directory.read().value_or(*record);
    if (!is_starting && (is_orphaned || (!is_ours && simulator::living_daemons(*record).empty()))) break;
    if (is_orphaned) {
      send_signal(watch->starter, SIGTERM);
      co_await wait_until_gone(env, watch->starter, kOwnerPoll * kDeletionAttempts);
    } else {
      co_await sleep_for(env, kOwnerPoll);
    }
  }
  // `down` may come too late: a test's clean-up can remove the directory, with its list of daemons, at any moment.
  co_await simulator::stop_daemons(env, *record);
  co_return 0;
}

// An `up` that was killed early leaves a directory without a cluster, which `down` does not know.
void remove_unused_directory(const simulator::ClusterDirectory& directory) {
  if (directory.exists()) return;
  const auto lock = simulator::DirectoryLock::acquire(directory);
  if (lock && !directory.exists()) std::ignore = directory.remove(ClusterRecord());
}

[[noreturn]] void become_owner_watcher(const OwnerWatch& watch) {
  setsid();
  // Whoever reads the output of `up` waits until all its writers have closed it.
  const int null = open("/dev/null", O_RDWR);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) dup2(null, stream);
  close_range(STDERR_FILENO + 1, ~0U, 0);
  ClusterRecord record;
  // SIGTERM also ends the waiting: a cluster without its watcher would stay for ever.
  run_real(std::bind_front(wait_for_owner, &watch, &record));
  const DownCommand down{.name = watch.directory.name()};
  for (int attempt = 0; attempt < kDeletionAttempts && is_watched_by_us(watch.directory); ++attempt) {
    if (run_down(down) != kLockedExitCode) break;
    usleep(std::chrono::duration_cast<std::chrono::microseconds>(kOwnerPoll).count());
  }
  remove_unused_directory(watch.directory);
  _exit(0);
}

}  // namespace

Result<std::optional<Ownership>> start_owner_watcher(const UpCommand& command) {
  if (command.owner_pid == 0) return std::nullopt;
  const auto owner = find_process(command.owner_pid);
  if (!owner) return failure(400, "BadRequest", fmt::format("--owner-pid: there is no process {}", command.owner_pid));
  auto directory = simulator::ClusterDirectory::of(command.name);
  if (!directory) return failure(directory.error());
  const OwnerWatch watch{std::move(*directory), *owner, find_process(getpid()).value_or(ProcessId())};
  HostPipe detached;
  const pid_t pid = detached.open() ? fork() : -1;
  if (pid == 0) become_owner_watcher(watch);
  if (pid < 0) return failure(500, "InternalError", std::string("fork: ") + std::strerror(errno));
  detached.close_end(1);
  char nothing = 0;
  std::ignore = read(detached.ends[0], &nothing, 1);  // returns once the watcher has left our process group
  return Ownership{*owner, find_process(pid).value_or(ProcessId())};
}

Result<void> record_owner(const simulator::ClusterDirectory& directory, const std::optional<Ownership>& ownership) {
  const std::string path = directory.file(kOwnerFile);
  if (!directory.exists()) {
    std::remove(path.c_str());
  } else if (ownership && read_owner(directory).value_or(Ownership()).owner != ownership->owner) {
    return failure(409, "Conflict",
                   fmt::format("cluster \"{0}\" exists, and --owner-pid would delete it; choose another --name, or "
                               "run kubeloop down --name {0} first",
                               directory.name()));
  }
  if (!ownership) return {};
  const auto& [owner, watcher] = *ownership;
  send_signal(other_owner_watcher(directory), SIGKILL);  // of an earlier `up` with the same owner
  const std::string text = fmt::format("{} {} {} {}\n{}", owner.pid, owner.start_time, watcher.pid, watcher.start_time,
                                       std::filesystem::absolute(directory.path()).string());
  return write_file(path, text, 0600, Durability::kNone);
}

ProcessId other_owner_watcher(const simulator::ClusterDirectory& directory) {
  return is_watched_by_us(directory) ? ProcessId() : read_owner(directory).value_or(Ownership()).watcher;
}

}  // namespace kubeloop::cli
