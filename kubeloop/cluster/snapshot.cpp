// `kubeloop snapshot`: saves the objects of a cluster in a file, or replaces them by those of a file.
#include "kubeloop/cluster/snapshot.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "clusters/launcher/cluster_snapshot.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/restore_journal.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/options.hpp"
#include "kubeloop/results/named_paths.hpp"
#include "kubeloop/results/result_file.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

bool may_have_unsaved_files(ClusterRecord record) {
  return state_of(record.daemons["kubelet-sim"].process) != ProcessState::kRunning && !are_disks_closed(record);
}

// The files of the cluster are the inputs of its snapshot.
Result<void> check_snapshot_path(const SnapshotCommand& command, const ClusterRecord& record) {
  for (const std::string& path : {ClusterDirectory::of(command.name)->path(), record.data_dir, record.etcd.ca_file,
                                  record.etcd.certificate_file, record.etcd.key_file})
    note_named_path(path);
  for (const auto& [daemon, flags] : record.flags) {
    for (const std::string& flag : flags) note_named_path(flag.substr(flag.find('=') + 1));
  }
  return check_result_file(command.file, ResultKind::kSnapshot);
}

awaitable<int> snapshot(const Env& env, boost::asio::io_context& context, SnapshotCommand command, bool is_restore,
                        Terminal& terminal) {
  const auto record = read_cluster(command.name);
  if (!record) co_return terminal.fail(record.error());
  if (const auto checked = is_restore ? Result<void>() : check_snapshot_path(command, *record); !checked)
    co_return terminal.fail(checked.error());
  const ClusterDirectory directory = *ClusterDirectory::of(command.name);
  const auto lock = DirectoryLock::acquire(directory);
  if (!lock) co_return terminal.fail(lock.error());
  if (is_lab_cluster(command.name))
    terminal.line("warning: a snapshot has no history, so a lab that checks its history has no grade after a restore");
  if (const auto problem = is_restore ? "" : find_disk_problem(*record); !problem.empty())
    terminal.line("warning: " + problem);
  const Progress progress = [&terminal](const std::string& text) { terminal.begin(text); };
  const SnapshotJob job = {env, context, directory, program_folder(), command.file, progress,
                           is_lab_cluster(command.name)};
  auto work = is_restore ? restore_cluster(job) : save_cluster(job);
  const auto count = co_await std::move(work);
  if (!count) co_return terminal.fail(count.error());
  terminal.done();
  if (!is_restore && may_have_unsaved_files(*record))
    terminal.line("warning: kubelet-sim has crashed or is frozen, so the snapshot may lack its last changes to files");
  if (command.output == "json") {
    print_json({{"name", command.name}, {"file", command.file}, {"objects", *count}});
  } else {
    print_text(fmt::format("{} objects are {} {}\n", *count, is_restore ? "restored from" : "saved in", command.file));
  }
  const bool has_own_data = !record->plane.has_etcd || record->plane.etcd_members > 0;
  if (is_restore && has_own_data) terminal.line("the previous data is in " + record->data_dir + "/" + kReplacedFolder);
  co_return 0;
}

int run_snapshot(const SnapshotCommand& command, bool is_restore) {
  Terminal terminal;
  return run_real([&](const Env& env, boost::asio::io_context& context) {
    return snapshot(env, context, command, is_restore, terminal);
  });
}

}  // namespace

void define_snapshot(CommandLine& line, SnapshotCommand& command) {
  auto both = line.add_command("snapshot", "save a cluster's objects, node files and volumes, or restore them");
  both.set_examples("kubeloop snapshot save monday.snapshot\nkubeloop snapshot restore monday.snapshot");
  auto save = both.add_command("save", "save a snapshot of a running or stopped cluster");
  save.set_examples("kubeloop snapshot save monday.snapshot");
  auto restore = both.add_command("restore", "replace a cluster's objects and files with those of a snapshot");
  restore.set_examples("kubeloop snapshot restore monday.snapshot --name two");
  for (auto* verb : {&save, &restore}) {
    verb->add("FILE", command.file, "the snapshot").required();
    verb->add("--name", command.name, "name of the cluster (default: the current lab, or kubeloop)").named("NAME");
    add_output_option(*verb, command.output);
  }
}

int run_snapshot_save(const SnapshotCommand& command) {
  return run_snapshot(command, false);
}

int run_snapshot_restore(const SnapshotCommand& command) {
  return run_snapshot(command, true);
}

}  // namespace kubeloop::cli
