// Their names are disks/RECORD, pki/FILE, and kubeadm/ followed by store, store-number or workers. The store keeps its
// number, because the data directory of etcd on the control-plane node names it.
#include "clusters/launcher/snapshot_files.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "apiserver/system/store_tool.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "kubelet-sim/runtime/daemon_files.hpp"
#include "kubelet-sim/runtime/saved_records.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::SnapshotFiles;

constexpr const char* kKubeadmStore = "kubeadm/store";
constexpr const char* kKubeadmStoreNumber = "kubeadm/store-number";
constexpr const char* kKubeadmWorkers = "kubeadm/workers";

int number_in_snapshot(const SnapshotFiles& files, const char* name) {
  return files.contains(name) ? leading_number(files.at(name), 0) : 0;
}

bool is_pki_file(const std::string& name) {
  const bool is_plain = name.find_first_not_of("abcdefghijklmnopqrstuvwxyz.-") == std::string::npos;
  return is_plain && (name.ends_with(".crt") || name.ends_with(".key"));
}

Result<std::size_t> count_rows(const std::string& store) {
  const auto status = apiserver::use_store_tool("", {"status"}, store);
  if (!status) return failure(status.error());
  return leading_number(split(*status, ' ').at(2), std::size_t{0});
}

}  // namespace

std::string store_in_use(const ClusterRecord& record) {
  return kubelet_sim::store_directory(record.data_dir,
                                      record.is_kubeadm ? kubelet_sim::newest_store_in(record.data_dir) : 1);
}

Result<std::size_t> add_kubeadm_files(const ClusterDirectory& directory, const ClusterRecord& record,
                                      SnapshotFiles& files) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(directory.file("pki"), error)) {
    if (!is_pki_file(entry.path().filename())) continue;
    auto text = read_file(entry.path());
    if (!text) return failure(text.error());
    files["pki/" + entry.path().filename().string()] = std::move(*text);
  }
  if (error) return failure(500, "InternalError", directory.file("pki") + ": " + error.message());
  files[kKubeadmWorkers] = std::to_string(record.nodes);
  files[kKubeadmStoreNumber] = std::to_string(kubelet_sim::newest_store_in(record.data_dir));
  auto store = apiserver::use_store_tool(store_in_use(record), {"save"}, "");
  return store ? count_rows(files[kKubeadmStore] = std::move(*store)) : failure(store.error());
}

Result<void> add_disk_files(const ClusterRecord& record, SnapshotFiles& files) {
  auto records = kubelet_sim::read_records(disks_directory(record));
  if (!records) return failure(records.error());
  if (!records->damaged.empty())
    return failure(500, "InternalError", kubelet_sim::damage_message(disks_directory(record), records->damaged));
  for (auto& [name, content] : records->sound) {
    if (name == kubelet_sim::kIndexRecord) content.erase("records");  // they may have come and gone meanwhile
    files["disks/" + name] = kubelet_sim::record_bytes(content);
  }
  return {};
}

Result<void> check_snapshot_files(const ClusterRecord& record, const SnapshotFiles& files) {
  if (files.contains(kKubeadmStore) != record.is_kubeadm) {
    return failure(409, "Conflict",
                   fmt::format("the snapshot is of a cluster {} --kubeadm, and fits only such a cluster",
                               record.is_kubeadm ? "without" : "with"));
  }
  for (const auto& [name, content] : files) {
    const std::string rest = name.substr(name.find('/') + 1);
    const bool is_of_kubeadm = name.starts_with("kubeadm/") || (name.starts_with("pki/") && is_pki_file(rest));
    if (is_of_kubeadm ? record.is_kubeadm : name.starts_with("disks/") && kubelet_sim::is_record_name(rest)) continue;
    return failure(400, "BadRequest", "the snapshot has an unknown file: " + printable_line(name));
  }
  if (!record.is_kubeadm) return {};
  const int store = number_in_snapshot(files, kKubeadmStoreNumber);
  if (store < 1 || store > kubelet_sim::kMaxStores) return failure(400, "BadRequest", "the snapshot names no store");
  const int workers = number_in_snapshot(files, kKubeadmWorkers);
  if (workers <= record.nodes) return {};
  return failure(409, "Conflict",
                 fmt::format("the snapshot has {0} workers; first run `kubeloop up --name {1} --nodes {0}`", workers,
                             record.name));
}

std::vector<std::string> replaced_store_entries(const ClusterRecord& record, const SnapshotFiles& files) {
  const int saved = record.is_kubeadm ? number_in_snapshot(files, kKubeadmStoreNumber) : 1;
  const int newest = record.is_kubeadm ? kubelet_sim::newest_store_in(record.data_dir) : 1;
  std::vector<std::string> entries;
  // SQLite has a rollback journal while it creates a database, and would apply one that is left to the old database.
  if (saved == 1) entries = {"head", "kubeloop.db", "kubeloop.db-wal", "kubeloop.db-journal", "repaired.db"};
  for (int store = std::max(2, std::min(saved, newest + 1)); store <= std::max(saved, newest); ++store)
    entries.push_back(fmt::format("stores/{}", store));
  return entries;
}

Result<void> restore_snapshot_files(const ClusterDirectory& directory, const ClusterRecord& record,
                                    const SnapshotFiles& files) {
  std::error_code error;
  std::filesystem::remove_all(disks_directory(record), error);
  if (!error) std::filesystem::create_directories(disks_directory(record), error);
  if (error) return failure(500, "InternalError", disks_directory(record) + ": " + error.message());
  for (const auto& [name, content] : files) {
    if (name.starts_with("kubeadm/")) continue;
    const std::filesystem::path root = name.starts_with("pki/") ? directory.path() : record.data_dir;
    if (auto written = write_file(root / name, content, 0600, Durability::kNone); !written) return written;
  }
  if (!find_disk_problem(record).empty()) return failure(400, "BadRequest", "the files in the snapshot cannot be read");
  return {};
}

Result<std::size_t> restore_kubeadm_store(const ClusterRecord& record, const SnapshotFiles& files,
                                          apiserver::Revision above) {
  std::error_code error;
  for (int store = 2; store <= number_in_snapshot(files, kKubeadmStoreNumber) && !error; ++store)
    std::filesystem::create_directories(kubelet_sim::store_directory(record.data_dir, store), error);
  if (error) return failure(500, "InternalError", record.data_dir + ": " + error.message());
  const std::string& store = files.at(kKubeadmStore);
  const auto restored = apiserver::use_store_tool(store_in_use(record), {"restore", std::to_string(above)}, store);
  return restored ? count_rows(store) : failure(restored.error());
}

}  // namespace kubeloop::simulator
