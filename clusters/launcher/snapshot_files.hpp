// The files in a snapshot: the records of kubelet-sim, and for a kubeadm cluster also its certificate authority, on
// which the files of its nodes depend, and its store, whose encryption keys only those nodes have.
#pragma once
#include "apiserver/system/snapshot.hpp"
#include "clusters/launcher/cluster_directory.hpp"

namespace kubeloop::simulator {

// The directory of the SQLite database that is in use.
std::string store_in_use(const ClusterRecord& record);

// Returns the number of objects.
Result<std::size_t> add_kubeadm_files(const ClusterDirectory& directory, const ClusterRecord& record,
                                      apiserver::SnapshotFiles& files);
// An error if any is damaged.
Result<void> add_disk_files(const ClusterRecord& record, apiserver::SnapshotFiles& files);

// Refuses a snapshot that does not fit the cluster, or names a file that no snapshot has.
Result<void> check_snapshot_files(const ClusterRecord& record, const apiserver::SnapshotFiles& files);
// Of a SQLite store: the entries of the data directory that the snapshot replaces.
std::vector<std::string> replaced_store_entries(const ClusterRecord& record, const apiserver::SnapshotFiles& files);
// Writes all but the store.
Result<void> restore_snapshot_files(const ClusterDirectory& directory, const ClusterRecord& record,
                                    const apiserver::SnapshotFiles& files);
// The replaced entries must be gone. Returns the number of objects, whose revisions are all after `above`.
Result<std::size_t> restore_kubeadm_store(const ClusterRecord& record, const apiserver::SnapshotFiles& files,
                                          apiserver::Revision above);

}  // namespace kubeloop::simulator
