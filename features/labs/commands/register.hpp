// Adds `lab`, `exam` and `quiz`, and what the core's commands know of labs, to the command line.
#pragma once
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

void register_labs_commands(CommandFeatures& features);

}  // namespace kubeloop::cli
