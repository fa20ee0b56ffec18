// Lets a run record what its HTML page shows.
#pragma once

namespace kubeloop {

void register_web();

}  // namespace kubeloop
