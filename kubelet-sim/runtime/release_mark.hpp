// The release of Kubernetes that a cluster's data belongs to. It is a file in the data directory, which outlives the
// cluster with `up --data-dir`. Data of the default release has no such file.
#pragma once
#include <string>

#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr const char* kReleaseMark = "kubernetes-version";

KubernetesRelease release_of_data(const std::string& directory);
// Writes nothing if the data has that release already.
Result<void> set_release_of_data(const std::string& directory, KubernetesRelease release);

}  // namespace kubeloop::kubelet_sim
