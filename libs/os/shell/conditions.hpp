// The [[ ... ]] of bash, whose words are neither split nor matched with files, and are expanded only if they matter.
#pragma once
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// 0 if it holds, 1 if not, 2 after an invalid regular expression.
int status_of_test(Shell& shell, const ShellNode& test);

}  // namespace kubeloop::kubelet_sim
