// Reads from the API server and the nodes what the constraint `keepHealthy` needs, and lets health.hpp decide. It
// changes nothing in the cluster.
#pragma once
#include <string>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/lab_cluster.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::lab {

// What is broken; "" if nothing is. An error is that of a request. The arguments must outlive the call.
awaitable<Result<std::string>> read_health_problem(LabCluster& cluster, client::ApiClient& client,
                                                   const HealthCheck& check, const simulator::ClusterView& start);

// Notes on each protected node what is well there. Call it when the lab's scripts have run.
awaitable<void> record_node_health(LabCluster& cluster);

}  // namespace kubeloop::lab
