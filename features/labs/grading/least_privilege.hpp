// Parses and decides the check `canOnly`: RBAC gives a subject nothing but the listed permissions, and those that the
// cluster's default bindings gave it at the start. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/lab.hpp"
#include "libs/api/resource.hpp"

namespace kubeloop::lab {

// `fields` are those of the mapping at `pointer`.
PrivilegeCheck parse_privilege_check(simulator::Source& source, simulator::Fields& fields, const std::string& pointer);

// Roles, ClusterRoles, and the bindings of both.
const std::vector<api::Resource>& rbac_kinds();
// The record of a lab's start may lack these objects, because the API server creates them when it starts.
const simulator::ClusterView& default_rbac_objects(KubernetesRelease release = kNewestRelease);
// Null if it does not exist.
const nlohmann::json* role_of_binding(const nlohmann::json& binding, const simulator::ClusterView& view);

// Names the first excess permission and its binding; "" if there is none. Both views have the rbac_kinds().
std::string privilege_problem(const PrivilegeCheck& check, const simulator::ClusterView& start,
                              const simulator::ClusterView& now);

}  // namespace kubeloop::lab
