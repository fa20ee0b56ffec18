// What a cluster needs when it has several API servers: a balancer at the port that the kubeconfigs name, and a
// connection to each server for those who read all flow logs.
#pragma once
#include "clusters/flow/merged_flow.hpp"
#include "clusters/launcher/cluster_up.hpp"

namespace kubeloop::simulator {

// The command line of the daemon kBalancer. The API servers must have their ports in `record`.
std::vector<std::string> balancer_argv(const ClusterDirectory& directory, const ClusterRecord& record,
                                       const UpOptions& options);

// Whether the recorded command line of the balancer has the present ports of all API servers.
bool knows_all_hubs(const ClusterRecord& record);

// Connects to each API server itself, as the administrator.
Result<std::vector<NamedHub>> connect_to_apiservers(const Env& env, boost::asio::io_context& context,
                                                    const ClusterDirectory& directory, const ClusterRecord& record);
// The same for the user's cluster of this name. 404 when there is none.
Result<std::vector<NamedHub>> connect_to_apiservers(const Env& env, boost::asio::io_context& context,
                                                    const std::string& name);

}  // namespace kubeloop::simulator
