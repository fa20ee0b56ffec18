// Reads the features of a release's kubelet from its gates.
#include "kubelet-sim/kubelet/lifecycle/kubelet_features.hpp"

#include "libs/api/flags/feature_gates.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Each has the name of its gate. Source: k8s.io/component-helpers/nodedeclaredfeatures.
constexpr const char* kDeclarableFeatures[] = {"ExtendWebSocketsToKubelet", "InPlacePodLevelResourcesVerticalScaling",
                                               "InPlacePodVerticalScalingInitContainers",
                                               "RestartAllContainersOnContainerExits"};

KubeletFeatures features_by_gates(const api::FeatureGates& gates) {
  KubeletFeatures features{.reports_pod_resources = gates.is_on("InPlacePodLevelResourcesVerticalScaling"),
                           .resizes_init_containers = gates.is_on("InPlacePodVerticalScalingInitContainers"),
                           .defers_infeasible_resizes = gates.is_on("PodResizeAdmission"),
                           .keeps_last_state = gates.is_on("RestartAllContainersOnContainerExits")};
  if (!gates.is_on("NodeDeclaredFeatures")) return features;
  for (const char* name : kDeclarableFeatures) {
    if (gates.is_on(name)) features.declared.emplace_back(name);
  }
  return features;
}

}  // namespace

const KubeletFeatures& kubelet_features(KubernetesRelease release) {
  static const auto kByRelease = [] {
    std::vector<KubeletFeatures> all;
    for (const auto one : kReleases) all.push_back(features_by_gates(api::FeatureGates(one)));
    return all;
  }();
  return kByRelease[release_index(release)];
}

}  // namespace kubeloop::kubelet_sim
