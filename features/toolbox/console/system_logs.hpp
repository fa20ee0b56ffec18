// /var/log/syslog of a node: its journal and the lines of /var/log/kern.log, as rsyslog would collect them.
#pragma once
#include "features/toolbox/console/machine.hpp"

namespace kubeloop::kubelet_sim {

// The file is written only from the moment at which somebody opens it, and is not saved.
void add_system_log(File& root, Machine& machine, WallTime booted_at);

}  // namespace kubeloop::kubelet_sim
