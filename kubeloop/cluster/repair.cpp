// `kubeloop repair`: recovers what can still be read of a cluster's database, cluster.json and node files.
#include <fmt/format.h>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "apiserver/storage/sqlite_repair.hpp"
#include "clusters/launcher/cluster_snapshot.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/snapshot_files.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

struct Repairs {
  apiserver::RepairReport database;
  bool has_read_database = false;
  std::vector<std::string> mended;      // without a loss
  std::vector<std::string> lost_files;  // of nodes and volumes
};

Result<void> repair_store(const std::string& store, Repairs& repairs, Terminal& terminal) {
  terminal.begin("Reading " + store);
  auto report = apiserver::repair_database(store);
  if (!report && report.error().code() == 409)
    report.error().message() += "; stop the cluster first with `kubeloop stop`";
  if (!report) return failure(report.error());
  repairs.database = std::move(*report);
  repairs.has_read_database = true;
  return {};
}

awaitable<Result<void>> repair_cluster(const Env& env, boost::asio::io_context& context, std::string name,
                                       Repairs& repairs, Terminal& terminal) {
  auto record = read_cluster(name);
  if (!record && record.error().reason() != kDamagedRecord) co_return failure(record.error());
  const ClusterDirectory directory = *ClusterDirectory::of(name);
  const auto lock = DirectoryLock::acquire(directory);
  if (!lock) co_return failure(lock.error());
  auto done = record ? Result<void>() : directory.restore_record();
  if (done && !record) repairs.mended.emplace_back("cluster.json is restored from its copy");
  const Progress progress = [&terminal](const std::string& text) { terminal.begin(text); };
  if (done) done = co_await undo_unfinished_restore(env, directory, progress);
  record = done ? directory.read() : failure(done.error());
  if (!record) co_return failure(record.error());
  if (!is_daemon_alive(*record, "kubelet-sim")) {
    auto losses = repair_disks(directory, *record);
    if (!losses) co_return failure(losses.error());
    repairs.lost_files = std::move(*losses);
  } else if (!find_disk_problem(*record).empty()) {
    done = co_await save_disks(env, context, directory, *record);
    const std::string problem = done ? find_disk_problem(*record) : done.error().message();
    if (!problem.empty()) co_return failure(500, "InternalError", "stop the cluster first: " + problem);
    repairs.mended.emplace_back("the running kubelets have saved the damaged files of nodes and volumes again");
  }
  const bool has_helped = !repairs.mended.empty() || !repairs.lost_files.empty();
  if (has_helped && (record->store != "sqlite" || is_daemon_alive(*record, "apiserver"))) co_return Result<void>();
  if (record->plane.has_etcd) {
    co_return failure(
        500, "InternalError",
        "cluster \"" + name + "\" has --store etcd, and `repair` is for SQLite; see `kubeloop help etcd`");
  }
  done = repair_store(store_in_use(*record), repairs, terminal);
  if (!done || repairs.database.losses.empty()) co_return done;
  // If a PersistentVolume is among the losses, kubelet-sim will delete its files.
  std::error_code absent;
  std::filesystem::copy(disks_directory(*record), repairs.database.originals + "/disks", absent);
  co_return note_losses(directory, {"the database was damaged"});
}

awaitable<int> repair(const Env& env, boost::asio::io_context& context, RepairCommand command, Terminal& terminal) {
  Repairs repairs;
  auto done = command.data_dir.empty() ? Result<void>() : repair_store(command.data_dir, repairs, terminal);
  if (command.data_dir.empty()) done = co_await repair_cluster(env, context, command.name, repairs, terminal);
  done ? terminal.done() : terminal.failed();
  const auto& database = repairs.database;
  auto losses = repairs.lost_files;
  losses.insert(losses.end(), database.losses.begin(), database.losses.end());
  const bool was_damaged = database.was_damaged || !losses.empty() || !repairs.mended.empty();
  if (command.output == "json") {
    if (!done) co_return terminal.fail(done.error());
    print_json({{"damaged", was_damaged},
                {"objects", database.objects},
                {"losses", losses},
                {"originals", database.originals}});
    co_return 0;
  }
  for (const auto& line : repairs.mended) print_text(line + "\n");
  for (const auto& line : losses) print_text(line + "\n");
  if (!done) co_return terminal.fail(done.error());
  if (database.was_damaged) {
    fmt::print("{} objects are kept; the damaged files are in {}\n", database.objects, database.originals);
  } else if (repairs.has_read_database) {
    fmt::print("{}: {} objects\n", was_damaged ? "the database is intact" : "nothing is damaged", database.objects);
  }
  if (was_damaged && command.data_dir.empty())
    terminal.line("kubeloop up --name " + command.name + " starts the cluster again");
  co_return 0;
}

}  // namespace

int run_repair(const RepairCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, boost::asio::io_context& context) { return repair(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
