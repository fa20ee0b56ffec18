// Lets scenarios and clusters begin with an imported cluster, and lets a scenario name a scheduler program.
#pragma once

namespace kubeloop {

void register_scheduling();

}  // namespace kubeloop
