// Adds the check of manifests by `run` to the command line.
#pragma once
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

void register_manifests_commands(CommandFeatures& features);

}  // namespace kubeloop::cli
