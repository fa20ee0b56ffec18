// The phases, waves and hooks of a sync by Argo CD. Pure. Source: Argo CD, gitops-engine/pkg/sync.
#pragma once
#include <vector>

#include "features/manifests/install/install_plan.hpp"

namespace kubeloop::simulator {

// Also for a hook that no sync runs, such as a test of Helm.
bool is_argo_hook(const nlohmann::json& manifest);

// `objects` are in the order of install_phase(). The actions of `pruning` come at the end of the phase Sync.
std::vector<InstallAction> plan_argo_sync(const std::vector<StepObject>& objects,
                                          const std::vector<InstallAction>& pruning);

}  // namespace kubeloop::simulator
