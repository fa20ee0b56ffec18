// Proposes node pools for the workloads that no node of a cluster can run. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <vector>

#include "features/manifests/provided/needs.hpp"

namespace kubeloop::simulator {

// Places the pods roughly as the scheduler would. A workload that finds no room gets a pool with its labels and
// extended resources, each node of which can hold the whole application. `all` are the manifests and what is present;
// both lists come from with_namespaces().
Needs missing_nodes(const std::vector<nlohmann::json>& manifests, const std::vector<nlohmann::json>& all,
                    const ClusterSpec& cluster);

// Raises the count and the capacity of `pool` to those of `other`.
void enlarge_pool(nlohmann::json& pool, const nlohmann::json& other);

}  // namespace kubeloop::simulator
