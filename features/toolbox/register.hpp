// Adds the toolbox to the core's tables. A `main` function calls one of these first; a second call changes nothing.
#pragma once

namespace kubeloop {

// All of it: the programs, kubeadm clusters in real and virtual time, and the step `kubectl`.
void register_toolbox();
// Only what kubelet-sim needs: the programs, and the machines of nodes. It links neither clusters/ nor apiserver/.
void register_toolbox_programs();

}  // namespace kubeloop
