// Adds `envtest`, `fault` and `run --fault-each-write` to the command line.
#pragma once
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

void register_operators_commands(CommandFeatures& features);

}  // namespace kubeloop::cli
