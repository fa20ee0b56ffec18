// The directory of one cluster of real daemons: ${KUBELOOP_HOME:-${XDG_STATE_HOME:-~/.local/state}/kubeloop}/NAME, mode
// 0700, with cluster.json (a ClusterRecord), lock, pki/, credentials/, logs/ and data/. Callers that change it must
// hold its lock. Also lists the user's clusters.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "clusters/launcher/process.hpp"
#include "clusters/spec/control_plane.hpp"
#include "libs/base/kubernetes_release.hpp"
#include "libs/base/result.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {

struct Daemon {
  ProcessId process;
  std::string identity;  // of this process in leader election
  std::vector<std::string> argv;
  int port = 0;  // of the API, or of the health endpoint
};

// How the API servers reach etcd: the values of their flags.
struct EtcdAccess {
  std::vector<std::string> servers;
  std::string ca_file;
  std::string certificate_file;
  std::string key_file;
  std::string prefix;  // "": /registry

  bool operator==(const EtcdAccess&) const = default;
};

// The contents of cluster.json.
struct ClusterRecord {
  std::string name;
  std::string version;
  std::string store;  // sqlite, memory or etcd
  ControlPlane plane;
  EtcdAccess etcd;
  std::string data_dir;
  bool is_data_ours = true;  // false: the user has given --data-dir, so it is never removed
  bool is_insecure = false;
  // kubelet-sim starts the other daemons, as static pods of a node that `nodes` does not count. read() knows them too.
  bool is_kubeadm = false;
  int port = 0;  // that the kubeconfigs name
  int nodes = 3;
  // True when machines.json in the directory defines the nodes, instead of `nodes`.
  bool has_machines = false;
  std::map<std::string, std::vector<std::string>> flags;  // extra flags, by daemon
  std::set<std::string> off;                              // daemons that run only after an explicit start
  std::vector<std::string> kubeconfig_files;              // the user's files into which `up` wrote our context
  // The contexts that were current before `up` switched to ours, the latest first. `down` restores the first that
  // exists.
  std::vector<std::string> previous_contexts;
  std::map<std::string, Daemon> daemons;  // see daemon_names() in cluster_up.hpp
};

inline KubernetesRelease release_of(const ClusterRecord& record) {
  return nearest_release(record.version);
}

inline int all_nodes(const ClusterRecord& record) {
  return record.nodes + (record.is_kubeadm ? 1 : 0);
}

// Exists until the first `up` has succeeded, and again during `down`. Without cluster.json, it means that all else in
// the directory is left over from one of these.
inline constexpr const char* kUnfinishedMark = "unfinished";
// A line for each loss of the files of nodes and volumes.
inline constexpr const char* kLossFile = "lost.txt";
inline constexpr const char* kDamagedRecord = "DamagedRecord";  // the reason of an error

class ClusterDirectory {
 public:
  // The directory need not exist. 400 when the name is not a DNS label.
  static Result<ClusterDirectory> of(const std::string& name);
  static ClusterDirectory at(std::string name, std::string path);

  const std::string& name() const { return name_; }
  const std::string& path() const { return path_; }
  std::string file(const std::string& relative) const { return path_ + "/" + relative; }
  bool exists() const;  // true when there is a cluster.json
  Result<void> create() const;

  // 404 when there is no such cluster; 500, naming the file, when it is damaged or has a different format.
  Result<ClusterRecord> read() const;
  Result<void> write(const ClusterRecord& record) const;  // atomic
  // Removes all files that `up` created. Keeps the data when the user has given its directory.
  Result<void> remove(const ClusterRecord& record) const;
  // Makes the directory of a new cluster durable, and removes kUnfinishedMark.
  Result<void> mark_finished() const;
  bool has_leftovers() const;  // see kUnfinishedMark
  void remove_leftovers() const;
  // Replaces a damaged cluster.json by its copy.
  Result<void> restore_record() const;

 private:
  void remove_settings() const;

  std::string name_, path_;
};

// The record of the user's cluster with this name. Errors: those of ClusterDirectory::of() and read().
Result<ClusterRecord> read_cluster(const std::string& name);
// The folder of all clusters of this user.
std::string clusters_root();
// The names of this user's clusters, sorted.
std::vector<std::string> cluster_names();

// An exclusive lock, held while the object lives. Fails with reason AddressInUse when another process holds it.
class DirectoryLock {
 public:
  static Result<DirectoryLock> acquire(const ClusterDirectory& directory);
  DirectoryLock(DirectoryLock&& other) noexcept : fd_(other.fd_) { other.fd_ = -1; }
  DirectoryLock(const DirectoryLock&) = delete;
  ~DirectoryLock();

 private:
  explicit DirectoryLock(int fd) : fd_(fd) {}
  int fd_;
};

using kubeloop::Durability, kubeloop::read_file, kubeloop::write_file;

}  // namespace kubeloop::simulator
