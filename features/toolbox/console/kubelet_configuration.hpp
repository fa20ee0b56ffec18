// Merges the kubelet's configuration file, its drop-in files and its flags. Errors are in the words of the kubelet.
#pragma once
#include "features/toolbox/console/kubelet_settings.hpp"

namespace kubeloop::kubelet_sim {

// Only those of the command line.
std::expected<KubeletFlags, std::string> given_kubelet_flags(const Words& command, Words& notes);
// The flags, and what the files say about the flags that are not given. Sets `configuration`, and adds notes about
// settings without effect.
std::expected<KubeletFlags, std::string> read_kubelet_flags(FileSystem& files, const Words& command,
                                                            KubernetesRelease release, KubeletSetup& setup);

// As a JSON merge patch for /configz.
std::string server_configuration(const KubeletSetup& setup);

}  // namespace kubeloop::kubelet_sim
