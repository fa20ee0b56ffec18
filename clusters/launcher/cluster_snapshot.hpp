// Saves the objects of a cluster in a file, and replaces those of a cluster by a file's, whichever stores they have.
// The file is encrypted and decrypted as the cluster's own --encryption-provider-config says. The caller must hold the
// lock of the cluster's directory.
#pragma once
#include <boost/asio/io_context.hpp>

#include <string>

#include "clusters/launcher/cluster_up.hpp"

namespace kubeloop::simulator {

// In the data folder: what the store had before the last restore.
inline constexpr const char* kReplacedFolder = "before-restore";

struct SnapshotJob {
  const Env& env;
  boost::asio::io_context& context;
  ClusterDirectory directory;
  std::string bin_dir;  // the directory of the program kubeloop
  std::string file;
  Progress progress;
};

// Both return the number of objects. 409 for a cluster with --store memory.

// The cluster may run or be stopped, and is the same afterwards.
awaitable<Result<std::size_t>> save_cluster(SnapshotJob job);
// Stops the cluster, and starts it again if it has run. Changes nothing unless the whole file can be read, and puts the
// previous data back after any other error. An etcd that somebody else runs must have no objects (409).
awaitable<Result<std::size_t>> restore_cluster(SnapshotJob job);

// Copies the objects of the SQLite database in `folder` into an empty etcd, and removes the folder.
awaitable<Result<void>> move_into_etcd(const Env& env, std::string folder, ClusterRecord record);

}  // namespace kubeloop::simulator
