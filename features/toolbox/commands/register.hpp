// Adds `ssh` and the upgrade of a kubeadm cluster to the command line.
#pragma once
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

void register_toolbox_commands(CommandFeatures& features);

}  // namespace kubeloop::cli
