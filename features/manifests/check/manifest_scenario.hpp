// Makes a scenario of one application's manifests, or of one cluster's applications.
#pragma once
#include "features/manifests/check/cluster_application.hpp"
#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/request.hpp"
#include "scenario-runner/language/finding_rules.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// The scenario applies and diagnoses each version. It is written to a file if the request asks for that. On failure,
// `findings` has the places in the manifests that are at fault.
Result<Scenario> scenario_of_manifests(const CheckRequest& request, std::vector<FileFinding>& findings);

// The same for the applications of one cluster, in their order. Each that is installed has one diagnosed `apply` step.
// One whose manifests cannot be read gets an error instead.
Result<Scenario> scenario_of_cluster(const CheckRequest& request, ProjectFile project,
                                     std::vector<ClusterApplication>& applications);

// The release that a check simulates. Fails if the options or the project file describe no valid cluster.
Result<KubernetesRelease> release_of_check(const CheckRequest& request, const ProjectFile& project);

}  // namespace kubeloop::simulator
