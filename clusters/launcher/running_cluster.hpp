// Changes to a cluster that exists: more nodes, and a new address for those who have stored the old one. The caller
// must hold the lock of the cluster's directory.
#pragma once
#include <boost/asio/io_context.hpp>

#include <string>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::simulator {

// Adds plain nodes until there are `count`, and records that. A kubelet-sim that runs starts them at once, and its
// other nodes are not disturbed. `record` must outlive the call.
awaitable<Result<void>> grow_cluster(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                     ClusterRecord& record, int count);

// Puts the present address of the API server into every kubeconfig that has the cluster's context: the user's, and that
// of a lab. Changes nothing else in them.
Result<void> publish_address(const ClusterDirectory& directory, const ClusterRecord& record);

}  // namespace kubeloop::simulator
