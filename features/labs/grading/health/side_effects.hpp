// Decides `keepHealthy: {strict: true}`: finds damage that leaves all pods running, such as a deleted RoleBinding or a
// container that has become privileged. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/lab.hpp"
#include "libs/api/resource.hpp"

namespace kubeloop::lab {

// The kinds whose objects must keep their settings.
const std::vector<api::Resource>& configuration_kinds();

// A sentence for each. Both views have those kinds, and the workloads.
std::vector<std::string> side_effects(const HealthCheck& check, const simulator::ClusterView& start,
                                      const simulator::ClusterView& now);

}  // namespace kubeloop::lab
