// Adds all features to the core's tables. A `main` function calls this first; a second call changes nothing.
#pragma once

namespace kubeloop {

void register_features();
// The same, and their commands. The playground has none.
void register_features_and_commands();

}  // namespace kubeloop
