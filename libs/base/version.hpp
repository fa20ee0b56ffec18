// The version of kubeloop itself, and that of the Kubernetes that it reproduces. cmake/version.cmake defines the
// former.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop {

// What `kubeloop --version` and the API server's /version say.
inline constexpr const char* kKubernetesVersion = "v1.35.0+kubeloop";

std::string_view release_version();  // "0.1.0"
// The abbreviated commit of the sources, with "-dirty" if they had changes; "unknown" if they did not come from git.
std::string_view release_commit();

// "kubeloop 0.1.0 (commit 74e0bea, Kubernetes v1.35.0+kubeloop)"
inline std::string version_line() {
  return "kubeloop " + std::string(release_version()) + " (commit " + std::string(release_commit()) + ", Kubernetes " +
         kKubernetesVersion + ")";
}

}  // namespace kubeloop
