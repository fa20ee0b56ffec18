// Lets `kubeadm init`, `join` and `upgrade` be repeated after they were killed half way. A file on the node names the
// command line from the end of its preflight checks until it ends. After an interruption, it stays until a run
// succeeds, or until `kubeadm reset`.
#pragma once
#include "features/toolbox/kubeadm/kubeadm_run.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

inline constexpr const char* kUnfinishedRunFile = "/var/lib/misc/kubeloop-kubeadm";

// Whether an earlier run of the same command line was interrupted.
bool repeats_interrupted_run(const KubeadmRun& run);
// As KubeadmRun::run_phases(). The first phase must be the preflight checks. A repeated run leaves them out, because
// they would reject what the first run has made.
void run_repeatable_phases(KubeadmRun& run, std::vector<Phase> phases);

}  // namespace kubeloop::kubelet_sim::kubeadm
