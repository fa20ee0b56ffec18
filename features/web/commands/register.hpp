// Adds `ui`, `run --ui` and `run --report html` to the command line.
#pragma once
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

void register_web_commands(CommandFeatures& features);

}  // namespace kubeloop::cli
