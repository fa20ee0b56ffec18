// Adds `import`, `sched`, `whatif` and `capacity --dump` to the command line.
#pragma once
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

void register_scheduling_commands(CommandFeatures& features);

}  // namespace kubeloop::cli
