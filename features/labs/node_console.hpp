// Runs a lab's commands on its nodes, as `kubeloop ssh` does: through kubelet-sim, without the API server. They run in
// the simulated shell, as root, and reach nothing of the host.
#pragma once
#include <string>

#include "features/labs/lab_cluster.hpp"

namespace kubeloop::lab {

// The script has no input. Errors: those of LabCluster::run_on_node().
awaitable<Result<simulator::CommandEnd>> run_in_console(LabCluster& cluster, std::string node, std::string script,
                                                        Duration within);

// For each node of nodes/, by their names: copies its files there, and runs its script. Then records what
// constraints protect there. An error names the file.
awaitable<Result<void>> prepare_nodes(LabCluster& cluster);

}  // namespace kubeloop::lab
