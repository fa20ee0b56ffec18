// A kube-scheduler in an ordinary pod of a kubeadm cluster. It is the real daemon, confined like that of a static pod,
// and acts with the permissions of the pod's service account.
#pragma once
#include <optional>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// Nothing, without any effect, for other programs and where no daemon can be started.
std::optional<int> play_pod_scheduler(Shell& shell, const Words& line);

}  // namespace kubeloop::kubelet_sim
