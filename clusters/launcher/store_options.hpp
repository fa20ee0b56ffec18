// What a user may say about the store and the API servers of a cluster, and what follows from that. Pure, except that
// paths are made absolute.
#pragma once
#include <optional>
#include <string>

#include "clusters/launcher/cluster_directory.hpp"

namespace kubeloop::simulator {

// What is unset means SQLite and one API server for a new cluster, and the recorded value for an existing one.
struct StoreOptions {
  std::optional<std::string> store;  // sqlite, memory or etcd; each of the others implies etcd
  std::optional<int> etcd_members;
  std::optional<int> apiservers;
  EtcdAccess etcd;  // with servers: an etcd that somebody else runs

  bool wants_etcd() const;
};

// `given`, completed by what a scenario or a cluster file says.
StoreOptions with_control_plane(StoreOptions given, const ControlPlane& plane);
// Sets `store`, `plane` and `etcd` of a new cluster. 400 for options that do not go together.
Result<void> choose_store(const StoreOptions& options, ClusterRecord& record);
// What the cluster has instead of one of the options, such as "--apiservers 3"; "" if all of them fit.
std::string store_difference(const StoreOptions& options, const ClusterRecord& record);

}  // namespace kubeloop::simulator
