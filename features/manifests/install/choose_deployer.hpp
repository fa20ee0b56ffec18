// Decides whose rules hold when a version of an application is installed.
#pragma once
#include <optional>
#include <vector>

#include "features/manifests/request.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// The tool of --deployed-by, or else that of the project file; nothing if neither names one.
Result<std::optional<Deployer>> named_deployer(const CheckRequest& request, std::optional<Deployer> of_project);

// For a user who names none. A chart gets the Helm in PATH, which `has_called_helm` says, and output of Helm that was
// rendered elsewhere gets Helm 4. Other manifests get Argo CD or Flux if they have its annotations, and else kubectl.
Deployer likely_deployer(const ApplyStep& step, const CheckRequest& request, bool has_called_helm);

// The objects on which a client-side `kubectl apply` fails. They are warnings, since the user may mean another command.
std::vector<FileFinding> warnings_of_kubectl(const ApplyStep& step);

// Whether a chart sees an upgrade as one. Argo CD and kubectl get the output of `helm template`, always of revision 1.
bool keeps_revisions(const std::optional<Deployer>& named);

}  // namespace kubeloop::simulator
