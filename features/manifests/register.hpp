// Lets the steps of a scenario install manifests as Helm, Flux or Argo CD would, and diagnose them.
#pragma once

namespace kubeloop {

void register_manifests();

}  // namespace kubeloop
