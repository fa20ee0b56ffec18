// Makes a scenario of one application's manifests.
#pragma once
#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/request.hpp"
#include "scenario-runner/language/finding_rules.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// The scenario applies and diagnoses each version. It is written to a file if the request asks for that. On failure,
// `findings` has the places in the manifests that are at fault.
Result<Scenario> scenario_of_manifests(const CheckRequest& request, std::vector<FileFinding>& findings);

// The same for an application of a repository, whose name is the request's one file.
Result<Scenario> scenario_of_application(const CheckRequest& request, ProjectFile project, const Manifests& manifests,
                                         std::vector<FileFinding>& findings);

// The release that a check simulates. Fails if the options or the project file describe no valid cluster.
Result<KubernetesRelease> release_of_check(const CheckRequest& request, const ProjectFile& project);

}  // namespace kubeloop::simulator
