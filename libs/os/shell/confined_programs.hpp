// What a container's profiles say about a program as a whole, before it starts (kernel/confinement.hpp).
#pragma once
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// For the programs whose whole work is one system call on their operands, such as chmod: the error that it prints if a
// profile refuses that; otherwise "". Ends the process if seccomp says so.
std::string refusal_by_profiles(Shell& shell, const Words& line);

}  // namespace kubeloop::kubelet_sim
