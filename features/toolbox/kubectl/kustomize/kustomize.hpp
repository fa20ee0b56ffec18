// Kustomize 5.7, as kubectl contains it. It reads only the files of the simulated shell, and needs no API server.
#pragma once
#include <string>

namespace kubeloop::kubelet_sim {
class Shell;
}

namespace kubeloop::kubelet_sim::kubectl::kustomize {

// The YAML that `kubectl kustomize DIRECTORY` prints. Warnings go to the shell's stderr. Gives up (flags.hpp) on a
// mistake in the files, on what is not simulated, and at the limits in resource.hpp. Unless `may_read_outside`, a
// kustomization can read only files in or below its own directory.
std::string build_directory(Shell& shell, const std::string& directory, bool may_read_outside = false);

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
