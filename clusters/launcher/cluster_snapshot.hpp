// Saves the objects of a cluster and the files of its nodes and volumes in a snapshot, and replaces them by those of a
// snapshot, whichever stores the two clusters have.
// The file is encrypted and decrypted as the cluster's own --encryption-provider-config says. The caller must hold the
// lock of the cluster's directory.
#pragma once
#include <boost/asio/io_context.hpp>

#include <string>

#include "clusters/launcher/cluster_up.hpp"
#include "libs/api/object.hpp"

namespace kubeloop::simulator {

struct SnapshotJob {
  const Env& env;
  boost::asio::io_context& context;
  ClusterDirectory directory;
  std::string bin_dir;  // the directory of the program kubeloop
  std::string file;
  Progress progress;
  bool may_be_broken = false;  // see UpOptions
};

// Both return the number of objects. 409 for a cluster with --store memory.

// The cluster may run or be stopped, and is the same afterwards.
awaitable<Result<std::size_t>> save_cluster(SnapshotJob job);
// Stops the cluster, and starts it again if it has run. It is all or nothing (restore_journal.hpp), and resource
// versions continue above the old ones. An etcd that somebody else runs must have no objects (409). The cluster keeps
// its release of Kubernetes, which must not lose fields of the snapshot (409); a kubeadm cluster takes the snapshot's.
awaitable<Result<std::size_t>> restore_cluster(SnapshotJob job);
// Puts the previous data back if a restore was interrupted. Every command that uses the data calls this first.
awaitable<Result<void>> undo_unfinished_restore(const Env& env, ClusterDirectory directory, Progress progress);

// The cluster may run or be stopped, but its etcd must run.
awaitable<Result<std::vector<api::ObjectPtr>>> read_cluster_objects(const Env& env, ClusterDirectory directory,
                                                                    ClusterRecord record);
bool has_foreign_etcd(const ClusterRecord& record);
// The value of a flag, such as "feature-gates", that the user has given to a daemon; "" if there is none.
std::string daemon_flag(const ClusterRecord& record, const std::string& daemon, const std::string& flag);

// Copies the objects of the SQLite database in `folder` into the etcd of a new cluster, and removes the folder.
awaitable<Result<void>> move_into_etcd(const Env& env, std::string folder, ClusterRecord record);

}  // namespace kubeloop::simulator
