// Gives the shell of a lab what candidates have in the exams: `k`, completion, and `ssh NODE`.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::cli {

// Writes the scripts k, ssh and scp into `directory`, which is to come first in PATH. Unlike aliases, they also work in
// any shell, in scripts and under `watch`. Their ssh reaches only the nodes of the lab that $KUBECONFIG names.
Result<void> write_exam_programs(const std::string& directory);

// Lines for bash's startup file that make Tab complete k, kubectl, kubeloop and the nodes of ssh.
std::string_view exam_completion_script();

}  // namespace kubeloop::cli
