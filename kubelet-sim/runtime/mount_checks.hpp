// Finds the mounts with which a container cannot start: a directory on a file, a file on a directory, or a volume that
// hides the command. Only what is certain counts, and the files of the image need not be made for it.
#pragma once
#include <string>

#include "libs/api/views/pod.hpp"
#include "libs/os/kernel/container.hpp"

namespace kubeloop::kubelet_sim {

// Both return the words of runc, or "". `inside` must have its mounts.
std::string mount_error(const api::Pod& pod, const api::Container& spec, const Container& inside);
std::string hidden_program_error(const Container& inside, const std::string& program);

}  // namespace kubeloop::kubelet_sim
