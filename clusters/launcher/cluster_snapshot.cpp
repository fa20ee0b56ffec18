// Opens the store of a cluster for a snapshot, and stops and starts the daemons around that.
#include "clusters/launcher/cluster_snapshot.hpp"

#include <signal.h>
#include <unistd.h>

#include <boost/asio/this_coro.hpp>
#include <exception>
#include <filesystem>

#include "apiserver/storage/etcd/etcd_store.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "apiserver/storage/sqlite_store.hpp"
#include "apiserver/system/snapshot.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using apiserver::EncryptionConfiguration;
using apiserver::SnapshotSummary;

// save_snapshot or restore_snapshot.
using Transfer = awaitable<Result<SnapshotSummary>> (*)(const Env&, apiserver::Store&, std::string,
                                                        EncryptionConfiguration);

Result<EncryptionConfiguration> encryption_of(ClusterRecord record) {
  constexpr std::string_view kFlag = "--encryption-provider-config=";
  for (const auto& flag : record.flags["apiserver"]) {
    if (!flag.starts_with(kFlag)) continue;
    const std::string path = flag.substr(kFlag.size());
    const auto text = read_user_file(path);
    if (!text) return failure(text.error());
    return apiserver::parse_encryption_configuration(*text, path);
  }
  return EncryptionConfiguration();
}

Result<std::unique_ptr<apiserver::Store>> open_store_of(const Env& env, const ClusterRecord& record,
                                                        const EncryptionConfiguration& keys) {
  if (record.store == "memory") return std::make_unique<apiserver::MemoryStore>(env);
  if (record.store == "sqlite") {
    apiserver::SqliteStoreOptions options;
    options.directory = record.data_dir;
    options.encryption = keys;
    auto store = apiserver::SqliteStore::open(env.executor, options);
    if (!store) return failure(store.error());
    return std::move(*store);
  }
  auto client = connect_to_etcd(env, record.etcd);
  if (!client) return failure(client.error());
  apiserver::EtcdStoreOptions options;
  if (!record.etcd.prefix.empty()) options.prefix = record.etcd.prefix;
  options.encryption = keys;
  return apiserver::make_etcd_store(env.child("store"), std::move(*client), std::move(options));
}

awaitable<Result<std::size_t>> transfer_objects(const Env& env, ClusterRecord record, Transfer transfer,
                                                std::string file) {
  const auto keys = encryption_of(record);
  if (!keys) co_return failure(keys.error());
  const auto store = open_store_of(env, record, *keys);
  if (!store) co_return failure(store.error());
  const auto summary = co_await transfer(env, **store, std::move(file), *keys);
  if (auto* shared = (*store)->shared()) co_await shared->stop();
  if (!summary) co_return failure(summary.error());
  co_return summary->objects;
}

// The files and folders in the data folder that make up the store.
std::vector<std::string> store_entries(const ClusterRecord& record) {
  if (record.plane.has_etcd) return etcd_member_names(record.plane);
  return {"head", "kubeloop.db", "kubeloop.db-wal"};
}

// Whatever `to` has of these entries is removed.
Result<void> move_entries(const ClusterRecord& record, const fs::path& from, const fs::path& to) {
  std::error_code error;
  fs::create_directories(to, error);
  for (const auto& name : store_entries(record)) {
    if (!error) fs::remove_all(to / name, error);
    if (!error && fs::exists(from / name, error)) fs::rename(from / name, to / name, error);
  }
  if (error) return failure(500, "InternalError", to.string() + ": " + error.message());
  return {};
}

// Only one process can open the database. So the API server pauses while the files are copied, and the copy is what a
// crash at that moment would have left.
Result<void> copy_database(const ClusterRecord& record, const ProcessId& hub, const fs::path& to) {
  constexpr int kMostPolls = 10'000;
  constexpr useconds_t kPollMicroseconds = 1000;
  std::error_code error;
  fs::remove_all(to, error);
  fs::create_directories(to, error);
  const bool pauses = state_of(hub) == ProcessState::kRunning && send_signal(hub, SIGSTOP);
  for (int poll = 0; state_of(hub) == ProcessState::kRunning; ++poll) {
    if (poll == kMostPolls) {
      error = std::make_error_code(std::errc::timed_out);
      break;
    }
    usleep(kPollMicroseconds);
  }
  for (const auto& name : store_entries(record)) {
    const fs::path from = fs::path(record.data_dir) / name;
    if (!error && fs::exists(from, error)) fs::copy_file(from, to / name, error);
  }
  if (pauses) send_signal(hub, SIGCONT);
  if (error) return failure(500, "InternalError", to.string() + ": " + error.message());
  return {};
}

Result<ClusterRecord> record_with_data(const ClusterDirectory& directory) {
  auto record = directory.read();
  if (record && record->is_kubeadm) {
    return failure(409, "Conflict",
                   "cluster \"" + record->name + "\" has --kubeadm; use etcdctl and etcdutl on its node controlplane");
  }
  if (record && record->store == "memory") {
    return failure(409, "Conflict",
                   "cluster \"" + record->name + "\" has --store memory; snapshots need sqlite or etcd");
  }
  return record;
}

awaitable<Result<void>> start_for_snapshot(const SnapshotJob& job, bool is_only_etcd) {
  UpOptions options;
  options.bin_dir = job.bin_dir;
  options.starts_only_etcd = is_only_etcd;
  const auto record = co_await start_cluster(job.env, job.context, job.directory, options, job.progress);
  if (!record) co_return failure(record.error());
  co_return Result<void>();
}

awaitable<void> stop_for_snapshot(const SnapshotJob& job) {
  const auto record = job.directory.read();
  if (record) co_await stop_daemons(job.env, *record);
}

// Starts etcd for this, and stops it again. The cluster must be stopped.
awaitable<Result<std::size_t>> transfer_while_stopped(const SnapshotJob& job, ClusterRecord record, Transfer transfer,
                                                      std::string step) {
  Result<std::size_t> count;
  try {
    Result<void> started;
    if (record.plane.has_etcd) started = co_await start_for_snapshot(job, true);
    if (!started) co_return failure(started.error());
    job.progress(step);
    count = co_await transfer_objects(job.env, record, transfer, job.file);
  } catch (const boost::system::system_error&) {
    count = failure(500, "Interrupted", "interrupted");
  }
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  co_await stop_for_snapshot(job);
  co_return count;
}

}  // namespace

awaitable<Result<std::size_t>> save_cluster(SnapshotJob job) {
  auto record = record_with_data(job.directory);
  if (!record) co_return failure(record.error());
  const std::string step = "Saving the objects";
  if (living_daemons(*record).empty()) {
    co_return co_await transfer_while_stopped(job, *record, apiserver::save_snapshot, step);
  }
  job.progress(step);
  if (record->plane.has_etcd) co_return co_await transfer_objects(job.env, *record, apiserver::save_snapshot, job.file);
  const std::string copy = job.directory.file("credentials/database-copy");  // a private folder that `down` removes
  Result<std::size_t> count;
  if (auto copied = copy_database(*record, record->daemons["apiserver"].process, copy); copied) {
    record->data_dir = copy;
    count = co_await transfer_objects(job.env, *record, apiserver::save_snapshot, job.file);
  } else {
    count = failure(copied.error());
  }
  std::error_code ignored;
  fs::remove_all(copy, ignored);
  co_return count;
}

awaitable<Result<std::size_t>> restore_cluster(SnapshotJob job) {
  const auto record = record_with_data(job.directory);
  if (!record) co_return failure(record.error());
  job.progress("Checking " + job.file);
  ClusterRecord trial = *record;
  trial.store = "memory";
  auto count = co_await transfer_objects(job.env, trial, apiserver::restore_snapshot, job.file);
  if (!count) co_return count;

  // From here on an interruption could leave the cluster with a part of its objects.
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  const bool has_run = !living_daemons(*record).empty();
  if (has_run) job.progress("Stopping cluster \"" + record->name + "\"");
  co_await stop_for_snapshot(job);
  const bool is_foreign = record->plane.has_etcd && record->plane.etcd_members == 0;
  const fs::path replaced = fs::path(record->data_dir) / kReplacedFolder;
  if (auto moved = is_foreign ? Result<void>() : move_entries(*record, record->data_dir, replaced); !moved) {
    co_return failure(moved.error());
  }
  count = co_await transfer_while_stopped(job, *record, apiserver::restore_snapshot, "Restoring the objects");
  if (!count && is_foreign && count.error().code == 409) {
    count.error().message += "; after `kubeloop stop`, `etcdctl del --prefix` removes them";
  } else if (!count && !is_foreign) {
    const auto returned = move_entries(*record, replaced, record->data_dir);
    if (!returned) co_return failure(returned.error());
    count.error().message += "; the cluster keeps its previous objects";
  }
  if (!count) job.progress = [](const std::string&) {};  // so that the step that has failed stays the last
  Result<void> started;
  if (has_run) started = co_await start_for_snapshot(job, false);
  if (count && !started) co_return failure(started.error());
  co_return count;
}

awaitable<Result<void>> move_into_etcd(const Env& env, std::string folder, ClusterRecord record) {
  ClusterRecord source;
  source.store = "sqlite";
  source.data_dir = folder;
  const std::string file = folder + "/snapshot";
  auto count = co_await transfer_objects(env, source, apiserver::save_snapshot, file);
  if (count) count = co_await transfer_objects(env, record, apiserver::restore_snapshot, file);
  std::error_code ignored;
  fs::remove_all(folder, ignored);
  if (!count) co_return failure(count.error());
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
