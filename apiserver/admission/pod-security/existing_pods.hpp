// Tells who relabels a namespace which of its pods the new standard would refuse. They keep running. Source:
// k8s.io/pod-security-admission/admission (EvaluatePodsInNamespace).
#pragma once
#include "apiserver/admission/options.hpp"
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver::pod_security {

// The warnings, of which each names the pods that fail for the same reasons. Lets other requests run meanwhile.
awaitable<std::vector<std::string>> check_existing_pods(HubPtr hub, std::string namespace_, Standard standard);

}  // namespace kubeloop::apiserver::pod_security
