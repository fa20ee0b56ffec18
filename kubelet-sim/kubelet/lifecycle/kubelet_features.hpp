// What differs between the kubelets of the releases, read once from the feature gates. Pure.
#pragma once
#include <string>
#include <vector>

#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::kubelet_sim {

struct KubeletFeatures {
  bool reports_pod_resources = false;  // status.resources and status.allocatedResources of pods
  bool resizes_init_containers = false;
  bool defers_infeasible_resizes = false;  // the API server refuses nearly all of them
  bool keeps_last_state = false;           // of a container, also after the container before has been removed
  std::vector<std::string> declared;       // status.declaredFeatures of its node, sorted
};

// Lives as long as the process.
const KubeletFeatures& kubelet_features(KubernetesRelease release);

}  // namespace kubeloop::kubelet_sim
