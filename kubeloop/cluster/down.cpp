// `kubeloop stop` ends the daemons of a cluster; `kubeloop down` also removes what `up` has created.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <csignal>
#include <filesystem>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/restore_journal.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "kubeloop/cluster/owner.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

struct LockedCluster {
  ClusterDirectory directory;
  DirectoryLock lock;
  ClusterRecord record;
};

Result<LockedCluster> lock_cluster(const std::string& name) {
  if (auto known = read_cluster(name); !known) return failure(known.error());
  const ClusterDirectory directory = *ClusterDirectory::of(name);
  auto lock = DirectoryLock::acquire(directory);
  if (!lock) return failure(lock.error());
  auto record = directory.read();  // an `up` may have started daemons until it released the lock
  if (!record) return failure(record.error());
  return LockedCluster{directory, std::move(*lock), std::move(*record)};
}

// Tries for two seconds, because another program may be changing the files.
awaitable<Result<void>> remove_context(const Env& env, DownCommand command, ClusterRecord record) {
  constexpr int kAttempts = 40;
  auto files = record.kubeconfig_files;
  // A copy of a cluster has added no context. One of its name belongs to the original.
  if (!command.kubeconfig.empty() && !files.empty()) files.assign(1, command.kubeconfig);
  // With several files in $KUBECONFIG, the previous context may be defined in one that `up` did not change.
  auto searched = kubeconfig_files(command.kubeconfig).value_or(files);
  searched.insert(searched.end(), files.begin(), files.end());
  const std::string next = first_defined_context(searched, record.previous_contexts);
  for (int attempt = 1;; ++attempt) {
    auto removed = remove_from_kubeconfig(files, context_of(command.name), next);
    if (removed || removed.error().code() != 409 || attempt == kAttempts) co_return removed;
    co_await sleep_for(env, std::chrono::milliseconds(50));
  }
}

// "" if there is none, or the files cannot be read.
std::string current_context_in(const std::string& kubeconfig) {
  const auto files = kubeconfig_files(kubeconfig);
  return files ? check_kubeconfig(*files).value_or("") : "";
}

awaitable<int> down(const Env& env, DownCommand command, Terminal& terminal) {
  if (const auto directory = ClusterDirectory::of(command.name); directory && directory->has_leftovers()) {
    const auto lock = DirectoryLock::acquire(*directory);
    if (lock && directory->has_leftovers() && directory->remove(ClusterRecord())) co_return 0;
  }
  const auto cluster = lock_cluster(command.name);
  if (!cluster && cluster.error().code() == 404) {
    const auto others = cluster_names();
    std::string text = "there is no cluster \"" + command.name + "\" to delete";
    if (!others.empty()) text += fmt::format("; --name selects another: {}", fmt::join(others, ", "));
    if (!command.ignores_not_found) co_return terminal.fail(Status(404, "NotFound", text));
    if (!others.empty()) terminal.line("note: " + text);
    co_return 0;
  }
  if (!cluster) co_return terminal.fail(cluster.error());
  const ClusterRecord& record = cluster->record;
  const std::string old_context = current_context_in(command.kubeconfig);
  terminal.begin("Deleting cluster \"" + command.name + "\"");
  co_await stop_daemons(env, record);
  auto forgotten = co_await remove_context(env, command, record);
  if (!forgotten) co_return terminal.fail(forgotten.error());
  const ProcessId watcher = other_owner_watcher(cluster->directory);
  auto removed = cluster->directory.remove(record);
  if (!removed) co_return terminal.fail(removed.error());
  if (send_signal(watcher, SIGKILL)) co_await wait_until_gone(env, watcher, kKillLimit);
  terminal.done();
  if (std::error_code ignored; !command.kubeconfig.empty() && !std::filesystem::exists(command.kubeconfig, ignored))
    terminal.line(fmt::format("note: {} does not exist; `kubectl config delete-context {}` removes the context",
                              command.kubeconfig, context_of(command.name)));
  if (const std::string context = current_context_in(command.kubeconfig); context != old_context)
    terminal.line(context.empty() ? "There is no current context now"
                                  : "The current context is now \"" + context + "\"");
  if (is_lab_cluster(command.name))
    terminal.line("This cluster belonged to a lab or an exam task, which starts from the beginning when you open it");
  if (record.plane.has_etcd && record.plane.etcd_members == 0) terminal.line("the keys in etcd are kept");
  if (!record.is_data_ours && path_exists(record.data_dir))
    terminal.line("the data in " + record.data_dir + " is kept");
  co_return 0;
}

// Goes on after an error, and returns the last one. Labs hold a learner's work, so they have commands of their own.
awaitable<int> down_all(const Env& env, DownCommand command, Terminal& terminal) {
  const auto names = cluster_names();
  if (names.empty()) terminal.line("There is no cluster.");
  int code = 0;
  for (const auto& name : names) {
    if (is_lab_cluster(name)) {
      const char* ends = is_exam_cluster(name) ? "exam finish" : "lab stop --all";
      terminal.line(fmt::format("skipping {}; use `kubeloop {}` to delete it", name, ends));
      continue;
    }
    command.name = name;
    const int result = co_await down(env, command, terminal);
    if (result != 0) code = result;
  }
  co_return code;
}

awaitable<int> stop_cluster(const Env& env, boost::asio::io_context& context, StopCommand command, Terminal& terminal) {
  const auto cluster = lock_cluster(command.name);
  if (!cluster) co_return terminal.fail(cluster.error());
  if (cluster->record.store == "memory") {
    terminal.error(
        fmt::format("cluster \"{0}\" has --store memory, so a stop would lose its objects; kubeloop down "
                    "--name {0} deletes it",
                    command.name));
    co_return 1;
  }
  terminal.begin("Stopping cluster \"" + command.name + "\"");
  const ClusterRecord& record = cluster->record;
  const bool has_kubelets = is_daemon_alive(record, "kubelet-sim");
  auto saved = co_await save_disks_before_stop(env, context, cluster->directory, record);
  if (!saved && !command.is_forced) {
    saved.error().message() += "\nThe cluster keeps running, so nothing is lost. Remove the cause, or add --force.";
    co_return terminal.fail(saved.error());
  }
  co_await stop_daemons(env, record);
  std::string problem = RestoreJournal(record.data_dir).is_open() ? "" : find_disk_problem(record);
  if (problem.empty() && has_kubelets && !are_disks_closed(record))
    problem =
        "kubelet-sim exited before it had saved its files; see " + cluster->directory.file("logs/kubelet-sim.log");
  if (!problem.empty()) co_return terminal.fail(Status(500, "InternalError", "the cluster is stopped, but " + problem));
  if (!has_kubelets && !are_disks_closed(record))
    terminal.line("warning: kubelet-sim had crashed, so its last second of changes to files may be lost");
  terminal.line("Its data is kept. To resume it: kubeloop up --name " + command.name);
  co_return 0;
}

}  // namespace

int run_down(const DownCommand& command) {
  Terminal terminal;
  return run_real([&](const Env& env, boost::asio::io_context&) {
    return command.is_for_all ? down_all(env, command, terminal) : down(env, command, terminal);
  });
}

int run_stop(const StopCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, boost::asio::io_context& context) { return stop_cluster(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
