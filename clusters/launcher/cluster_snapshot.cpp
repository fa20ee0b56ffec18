// Opens the store of a cluster for a snapshot, and stops and starts the daemons around that.
#include "clusters/launcher/cluster_snapshot.hpp"

#include <fmt/format.h>
#include <signal.h>

#include <boost/asio/this_coro.hpp>
#include <exception>
#include <filesystem>

#include "apiserver/storage/etcd/etcd_store.hpp"
#include "apiserver/storage/sqlite_head.hpp"
#include "apiserver/storage/sqlite_state.hpp"
#include "apiserver/storage/sqlite_store.hpp"
#include "apiserver/system/newer_fields.hpp"
#include "apiserver/system/snapshot.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/restore_journal.hpp"
#include "clusters/launcher/snapshot_files.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "kubelet-sim/runtime/release_mark.hpp"
#include "kubelet-sim/runtime/saved_records.hpp"
#include "libs/api/flags/given_flags.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using apiserver::EncryptionConfiguration;
using apiserver::SnapshotSummary;

Result<EncryptionConfiguration> encryption_of(const ClusterRecord& record) {
  const std::string path = daemon_flag(record, "apiserver", "encryption-provider-config");
  if (path.empty()) return EncryptionConfiguration();
  const auto text = read_user_file(path);
  if (!text) return failure(text.error());
  return apiserver::parse_encryption_configuration(*text, path);
}

Result<std::unique_ptr<apiserver::Store>> open_store_of(const Env& env, const ClusterRecord& record,
                                                        const EncryptionConfiguration& keys) {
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
  Env own = env.child("store");
  own.release = release_of(record);  // whose schema reads and writes the values
  return apiserver::make_etcd_store(std::move(own), std::move(*client), std::move(options));
}

// Calls `use` with the cluster's store, and closes that again.
template <class Use>
std::invoke_result_t<Use, apiserver::Store&> with_store(const Env& env, ClusterRecord record, Use use) {
  const auto keys = encryption_of(record);
  const auto store = keys ? open_store_of(env, record, *keys) : failure(keys.error());
  if (!store) co_return failure(store.error());
  auto result = co_await use(**store);
  if (auto* shared = (*store)->shared()) co_await shared->stop();
  co_return result;
}

awaitable<Result<void>> check_store_is_empty(const Env& env, const ClusterRecord& record) {
  return with_store(env, record, [&env](apiserver::Store& store) { return apiserver::check_empty(env, store); });
}

// with_store() for reading, also while an API server has the database open, which only one process can.
template <class Use>
std::invoke_result_t<Use, apiserver::Store&> with_readable_store(const Env& env, ClusterDirectory directory,
                                                                 ClusterRecord record, Use use) {
  if (record.plane.has_etcd || living_daemons(record).empty()) co_return co_await with_store(env, record, use);
  const std::string copy = directory.file("credentials/database-copy");  // a private folder that `down` removes
  std::error_code ignored;
  fs::create_directories(copy, ignored);
  const auto copied = apiserver::copy_open_database(std::exchange(record.data_dir, copy), copy);
  typename std::invoke_result_t<Use, apiserver::Store&>::value_type result;
  if (copied) result = co_await with_store(env, record, use);
  fs::remove_all(copy, ignored);
  if (!copied) co_return failure(copied.error());
  co_return result;
}

// Takes the mark out of the files of the snapshot.
KubernetesRelease take_release_of(apiserver::SnapshotContents& snapshot) {
  if (!snapshot.files) return {};
  const auto mark = snapshot.files->extract(kubelet_sim::kReleaseMark);
  return mark ? nearest_release(mark.mapped()) : KubernetesRelease();
}

Result<void> check_snapshot_release(const ClusterRecord& record, const apiserver::SnapshotContents& snapshot,
                                    KubernetesRelease saved_with) {
  if (saved_with <= release_of(record)) return {};
  std::vector<api::ObjectPtr> objects;
  objects.reserve(snapshot.objects.size());
  for (const auto& write : snapshot.objects) objects.push_back(write.object);
  auto fits =
      apiserver::check_objects_fit(objects, release_of(record), daemon_flag(record, "apiserver", "feature-gates"));
  if (!fits) {
    fits.error().message() +=
        fmt::format("; first run `kubeloop up --name {} --kubernetes-version {}`", record.name, saved_with.text());
  }
  return fits;
}

awaitable<Result<ClusterRecord>> record_with_data(const SnapshotJob& job) {
  const auto undone = co_await undo_unfinished_restore(job.env, job.directory, job.progress);
  auto record = undone ? job.directory.read() : failure(undone.error());
  if (record && record->store == "memory") {
    co_return failure(409, "Conflict",
                      "cluster \"" + record->name + "\" has --store memory; snapshots need sqlite or etcd");
  }
  co_return record;
}

awaitable<Result<void>> start_for_snapshot(const SnapshotJob& job, bool is_only_etcd) {
  UpOptions options;
  options.bin_dir = job.bin_dir;
  options.starts_only_etcd = options.dies_with_parent = is_only_etcd;
  options.may_be_broken = job.may_be_broken;
  const auto record = co_await start_cluster(job.env, job.context, job.directory, options, job.progress);
  if (!record) co_return failure(record.error());
  co_return Result<void>();
}

awaitable<void> stop_for_snapshot(const SnapshotJob& job) {
  const auto record = job.directory.read();
  if (record) co_await stop_daemons(job.env, *record);
}

awaitable<Result<apiserver::PackedObjects>> pack_cluster(const SnapshotJob& job, ClusterRecord record,
                                                         EncryptionConfiguration keys) {
  const bool is_stopped = living_daemons(record).empty();
  Result<void> opened;
  if (is_stopped && record.plane.has_etcd) opened = co_await start_for_snapshot(job, true);
  if (opened) job.progress("Saving the objects");
  const auto pack = [&](apiserver::Store& store) { return apiserver::pack_objects(job.env, store, keys); };
  Result<apiserver::PackedObjects> packed;
  if (opened) packed = co_await with_readable_store(job.env, job.directory, record, std::cref(pack));
  if (is_stopped) co_await stop_for_snapshot(job);
  if (!opened) co_return failure(opened.error());
  co_return packed;
}

// Replaces the data of a stopped cluster.
class Restorer {
 public:
  Restorer(const SnapshotJob& job, ClusterRecord record, apiserver::SnapshotContents snapshot)
      : job_(job),
        record_(std::move(record)),
        objects_(std::move(snapshot.objects)),
        has_files_(snapshot.files.has_value()),
        files_(std::move(snapshot.files).value_or(apiserver::SnapshotFiles())),
        journal_(record_.data_dir) {}

  Result<void> check() const { return check_snapshot_files(record_, files_); }

  awaitable<Result<std::size_t>> run() {
    job_.progress("Restoring the objects");
    if (has_foreign_etcd(record_)) {
      auto is_empty = co_await check_store_is_empty(job_.env, record_);
      if (!is_empty && is_empty.error().code() == 409)
        is_empty.error().message() += "; after `kubeloop stop`, `etcdctl del --prefix` removes them";
      if (!is_empty) co_return failure(is_empty.error());
    }
    store_entries_ =
        record_.plane.has_etcd ? etcd_member_names(record_.plane) : replaced_store_entries(record_, files_);
    auto entries = store_entries_;
    entries.emplace_back(kubelet_sim::kRecordsFolder);
    if (record_.is_kubeadm) entries.emplace_back("../pki");
    auto done = journal_.open(entries);
    if (done && has_files_) done = restore_snapshot_files(job_.directory, record_, files_);
    if (done) done = co_await replace_objects();
    co_await stop_for_snapshot(job_);
    if (done) done = journal_.commit();
    if (done) co_return count_;
    const bool is_open = journal_.is_open();
    const auto undone = co_await undo_unfinished_restore(job_.env, job_.directory, nullptr);
    if (is_open)
      done.error().message() += "; " + (undone ? "the cluster keeps its previous data" : undone.error().message());
    co_return failure(done.error());
  }

 private:
  Result<void> remove_store() const {
    std::error_code error;
    for (const auto& entry : store_entries_) {
      if (!error) fs::remove_all(fs::path(record_.data_dir) / entry, error);
    }
    return error ? failure(500, "InternalError", record_.data_dir + ": " + error.message()) : Result<void>();
  }

  // At least the last one that clients have seen. For a database that is damaged or gone, it is the time in
  // milliseconds, which no counting reaches.
  apiserver::Revision last_revision() const {
    const std::string store = store_in_use(record_);
    apiserver::DiskContents contents;
    if (apiserver::has_database(store) && apiserver::SqliteDisk::open(store, {}, contents)) return contents.current;
    const auto now = static_cast<apiserver::Revision>(job_.env.clock.wall().time_since_epoch() / 1ms);
    return std::max(now, apiserver::SqliteHead(store, "").read());
  }

  // The members keep their data directories, because etcd cannot begin at a given revision.
  awaitable<Result<void>> empty_own_etcd() {
    auto done = co_await start_for_snapshot(job_, true);
    if (done) done = co_await erase_etcd_keys(job_.env, record_.etcd);
    if (done) done = co_await probe_etcd_writes(job_.env, record_.etcd);
    if (done || done.error().reason() == "AddressInUse" || done.error().reason() == kEnded) co_return done;
    if (to_lower(done.error().message()).contains("no space left")) co_return done;
    job_.progress("etcd does not work with its old data, so resource versions start over: restart your clients");
    co_await stop_for_snapshot(job_);
    done = remove_store();
    if (done) done = co_await start_for_snapshot(job_, true);
    co_return done;
  }

  awaitable<Result<void>> replace_objects() {
    Result<void> emptied;
    if (!record_.plane.has_etcd) {
      const apiserver::Revision above = last_revision() + 1;
      emptied = remove_store();
      if (emptied && record_.is_kubeadm) {
        const auto count = restore_kubeadm_store(record_, files_, above);
        count_ = count.value_or(0);
        co_return count ? Result<void>() : failure(count.error());
      }
      if (emptied) emptied = apiserver::write_database(record_.data_dir, {}, above);
    } else if (!has_foreign_etcd(record_)) {
      emptied = co_await empty_own_etcd();
    }
    if (!emptied) co_return emptied;
    const auto fill = [this](apiserver::Store& store) {
      return apiserver::restore_objects(job_.env, store, std::move(objects_));
    };
    const auto summary = co_await with_store(job_.env, record_, std::cref(fill));
    if (!summary) co_return failure(summary.error());
    count_ = summary->objects;
    co_return Result<void>();
  }

  const SnapshotJob& job_;
  ClusterRecord record_;
  std::vector<apiserver::Write> objects_;
  bool has_files_;  // a snapshot of format 1 leaves the files of nodes and volumes alone
  apiserver::SnapshotFiles files_;
  RestoreJournal journal_;
  std::vector<std::string> store_entries_;
  std::size_t count_ = 0;
};

// The snapshot of a kubeadm cluster may have brought another certificate authority.
Result<void> publish_credentials(const ClusterDirectory& directory, const ClusterRecord& record) {
  const auto config = admin_kubeconfig(directory, server_url(record), false);
  if (!config) return failure(config.error());
  auto files = record.kubeconfig_files;
  files.push_back(directory.file("kubeconfig"));
  for (const auto& file : files) {
    if (first_defined_context({file}, {context_of(record.name)}).empty()) continue;
    if (auto added = add_to_kubeconfig({file}, *config, false); !added) return failure(added.error());
  }
  return write_component_configs(directory, server_url(record), false);
}

}  // namespace

bool has_foreign_etcd(const ClusterRecord& record) {
  return record.plane.has_etcd && record.plane.etcd_members == 0;
}

std::string daemon_flag(const ClusterRecord& record, const std::string& daemon, const std::string& flag) {
  const auto given = record.flags.find(daemon);
  if (given == record.flags.end()) return "";
  return api::last_value(api::split_flags(given->second), flag);
}

awaitable<Result<std::vector<api::ObjectPtr>>> read_cluster_objects(const Env& env, ClusterDirectory directory,
                                                                    ClusterRecord record) {
  const auto read = [&env](apiserver::Store& store) { return apiserver::read_objects(env, store); };
  co_return co_await with_readable_store(env, directory, record, std::cref(read));
}

awaitable<Result<void>> undo_unfinished_restore(const Env& env, ClusterDirectory directory, Progress progress) {
  const auto record = directory.exists() ? directory.read() : failure(Status());
  if (!record || !RestoreJournal(record->data_dir).is_open()) co_return Result<void>();
  if (progress) progress("Undoing a `snapshot restore` that was interrupted");
  co_await stop_daemons(env, *record);
  if (has_foreign_etcd(*record)) {
    auto is_empty = co_await check_store_is_empty(env, *record);
    if (!is_empty && is_empty.error().code() == 409) {
      is_empty.error().message() =
          "an unfinished `snapshot restore` has left objects in etcd; remove them with `etcdctl del --prefix`";
    }
    if (!is_empty) co_return is_empty;
  }
  co_return RestoreJournal(record->data_dir).undo();
}

awaitable<Result<std::size_t>> save_cluster(SnapshotJob job) {
  const auto record = co_await record_with_data(job);
  const auto keys = record ? encryption_of(*record) : failure(record.error());
  if (!keys) co_return failure(keys.error());
  apiserver::SnapshotFiles files;
  Result<apiserver::PackedObjects> packed;
  if (record->is_kubeadm) {
    job.progress("Saving the objects");
    const auto count = add_kubeadm_files(job.directory, *record, files);
    if (!count) co_return count;
    packed->summary.objects = *count;
  } else {
    packed = co_await pack_cluster(job, *record, *keys);
    if (!packed) co_return failure(packed.error());
  }
  // After the objects, so that the volume of a Job that has completed has its output.
  job.progress("Saving the files of nodes and volumes");
  auto done = co_await save_disks(job.env, job.context, job.directory, *record);
  if (done) done = add_disk_files(*record, files);
  if (release_of(*record) != KubernetesRelease()) files[kubelet_sim::kReleaseMark] = release_of(*record).version();
  if (done) done = apiserver::write_snapshot(job.file, packed->bytes, files, *keys);
  if (!done) co_return failure(done.error());
  co_return packed->summary.objects;
}

awaitable<Result<std::size_t>> restore_cluster(SnapshotJob job) {
  const auto record = co_await record_with_data(job);
  const auto keys = record ? encryption_of(*record) : failure(record.error());
  if (!keys) co_return failure(keys.error());
  job.progress("Checking " + job.file);
  auto snapshot = apiserver::read_snapshot(job.file, *keys);
  if (!snapshot) co_return failure(snapshot.error());
  const KubernetesRelease saved_with = take_release_of(*snapshot);
  if (auto fits = check_snapshot_release(*record, *snapshot, saved_with); !fits) co_return failure(fits.error());
  Restorer restorer(job, *record, std::move(*snapshot));
  if (auto fits = restorer.check(); !fits) co_return failure(fits.error());
  // If the restore fails, the cluster goes on with these files.
  const auto saved = co_await save_disks_before_stop(job.env, job.context, job.directory, *record);
  if (!saved) co_return failure(saved.error());

  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  const bool has_run = !living_daemons(*record).empty();
  if (has_run) job.progress("Stopping cluster \"" + record->name + "\"");
  co_await stop_for_snapshot(job);
  auto count = co_await restorer.run();
  if (!count) job.progress = [](const std::string&) {};  // so that the step that has failed stays the last
  Result<void> started = count && record->is_kubeadm ? publish_credentials(job.directory, *record) : Result<void>();
  if (started && count && record->is_kubeadm) started = kubelet_sim::set_release_of_data(record->data_dir, saved_with);
  if (started && has_run) started = co_await start_for_snapshot(job, false);
  if (started || !count) co_return count;
  started.error().message().insert(0, "the snapshot is restored, but the cluster is not ready: ");
  co_return failure(started.error());
}

awaitable<Result<void>> move_into_etcd(const Env& env, std::string folder, ClusterRecord record) {
  ClusterRecord source;
  source.store = "sqlite";
  source.data_dir = folder;
  const std::string file = folder + "/snapshot", begun = folder + "/begun";
  Result<void> done;
  if (path_exists(begun) && !has_foreign_etcd(record)) done = co_await erase_etcd_keys(env, record.etcd);
  if (done) done = co_await check_store_is_empty(env, record);
  if (done) done = write_file(begun, "");
  const auto save = [&](apiserver::Store& store) { return apiserver::save_snapshot(env, store, file, {}); };
  const auto fill = [&](apiserver::Store& store) { return apiserver::restore_snapshot(env, store, file, {}); };
  Result<SnapshotSummary> moved = done ? Result<SnapshotSummary>() : failure(done.error());
  if (moved) moved = co_await with_store(env, source, std::cref(save));
  if (moved) moved = co_await with_store(env, record, std::cref(fill));
  if (!moved && path_exists(begun)) co_return failure(moved.error());  // the next `up` tries again
  done = rename_durably(folder, folder + ".done");
  std::error_code ignored;
  fs::remove_all(folder + ".done", ignored);
  co_return moved ? done : failure(moved.error());
}

}  // namespace kubeloop::simulator
