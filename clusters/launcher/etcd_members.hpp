// The etcd of a cluster: the certificates, ports and command lines of the members that `up` starts on loopback, and
// how to reach them, or those of an etcd that somebody else runs.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/etcd/client.hpp"

namespace kubeloop::simulator {

// The path of `etcd` on the PATH. The error names the package.
Result<std::string> find_etcd_program();

// For a new cluster: creates pki/etcd/ as kubeadm does, chooses the members' ports, and fills in `record.etcd`. A data
// folder that has been used before keeps its ports, and must have as many members (409).
Result<void> prepare_etcd_members(const ClusterDirectory& directory, ClusterRecord& record, WallTime now);

// How to start the member with this index, which counts from 0. Only `argv` and `port` are set.
Result<Daemon> etcd_member_daemon(const ClusterDirectory& directory, const ClusterRecord& record, int index);

// Errors: those of etcd::connect().
Result<std::unique_ptr<etcd::Client>> connect_to_etcd(const Env& env, const EtcdAccess& access);

// Removes all keys below the prefix.
awaitable<Result<void>> erase_etcd_keys(const Env& env, EtcdAccess access);

// What a line of etcd's log says, if it tells why etcd ends; otherwise "".
std::string etcd_failure_in(const std::string& line);

// Writes and deletes a key. That fails in an etcd that has reached its quota, although deletions work there.
awaitable<Result<void>> probe_etcd_writes(const Env& env, EtcdAccess access);

}  // namespace kubeloop::simulator
