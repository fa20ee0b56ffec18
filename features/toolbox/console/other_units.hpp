// The services of a node beside kubelet and containerd: any unit file with ExecStart. Its command runs as a process of
// the node, and what that prints goes to the journal. Of the other settings, only Type=oneshot, RemainAfterExit,
// Restart and RestartSec count.
#pragma once
#include "features/toolbox/console/machine.hpp"

namespace kubeloop::kubelet_sim {

// Of all that have a unit file or still run, sorted. The built-in ones are among them.
Words service_names(Machine& machine);
// Loads its unit when it is asked for the first time. Null if there is none.
SystemService* find_service(Machine& machine, const std::string& name);
bool is_masked(FileSystem& files, const std::string& name);
std::string enabling_link(const std::string& name);

// Both work for all services. The process begins with the next turn of the event loop.
void start_service(Machine& machine, SystemService& service);
void stop_service(Machine& machine, SystemService& service);
// When the machine boots.
void start_enabled_units(Machine& machine);

}  // namespace kubeloop::kubelet_sim
